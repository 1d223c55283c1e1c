"""The worker imports the module `tasks` of each app."""

from django.tasks import task

from .models import Order, Receipt


@task
def send_receipt(number):
    # A job runs again if its worker dies before the acknowledgement, so this must be safe to repeat.
    Receipt.objects.get_or_create(order=Order.objects.get(number=number))
