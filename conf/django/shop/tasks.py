"""The worker imports the module `tasks` of each app."""

from django.db.models import F
from django.tasks import task

from ftqueue.django import once

from .models import Account, Order, Receipt


@task
def send_receipt(number):
    # A job runs again if its worker dies before the acknowledgement, so this must be safe to repeat.
    Receipt.objects.get_or_create(order=Order.objects.get(number=number))


@task
def credit(cents):
    # An addition is not safe to repeat. With once, it commits in only one run of the job.
    once("credit", lambda: Account.objects.update(balance=F("balance") + cents))
