"""Compares the database with the counters of the queue."""

import time

from django.core.management import BaseCommand, CommandError
from django.db import connection
from django.tasks import default_task_backend
from shop.models import PRICE_CENTS, Account, Order, Receipt


def counts():
    with connection.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM ftq_outbox")
        (in_outbox,) = cursor.fetchone()
    client = default_task_backend.client
    queue = client.details(client.create("default"))
    waiting = in_outbox + queue.ready + queue.leased + queue.delayed
    return waiting, Order.objects.count(), queue.pushed, Receipt.objects.count()


class Command(BaseCommand):
    help = "Waits until no job is left, and checks that each order had two jobs, has one receipt, and was credited once."

    def add_arguments(self, parser):
        parser.add_argument("--wait", type=float, default=120, metavar="SECONDS", help="longest wait (default: 120)")

    def handle(self, *args, wait, **options):
        deadline = time.monotonic() + wait
        while counts()[0] and time.monotonic() < deadline:
            time.sleep(0.2)
        waiting, orders, jobs, receipts = counts()
        cents = Account.objects.get().balance
        self.stdout.write(f"{orders} orders, {jobs} jobs, {receipts} receipts, {cents} cents")
        if waiting:
            raise CommandError(f"{waiting} jobs still wait; check that the worker runs")
        if (jobs, receipts, cents) != (2 * orders, orders, orders * PRICE_CENTS):
            raise CommandError("these numbers differ from those of the orders; they fit only with a new queue and database")
