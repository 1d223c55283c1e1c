"""POST /orders/NUMBER places an order. The payment of every tenth is declined."""

from django.db import transaction
from django.http import HttpResponse
from django.urls import path
from django.views.decorators.http import require_POST

from .models import PRICE_CENTS, Order
from .tasks import credit, send_receipt


class DeclinedError(Exception):
    pass


def charge(order):
    if order.number % 10 == 0:
        raise DeclinedError


def place(number):
    with transaction.atomic():
        order, is_new = Order.objects.get_or_create(number=number)
        if is_new:
            send_receipt.enqueue(number)
            credit.enqueue(PRICE_CENTS)
            charge(order)


@require_POST
def order(request, number):
    try:
        place(number)
    except DeclinedError:
        return HttpResponse("declined\n", status=402)
    return HttpResponse("placed\n")


urlpatterns = [path("orders/<int:number>", order)]
