"""Prints the CPU time that this process needs to enqueue 1,000 tasks at once, with Tasks and with Django. Set FTQ_CONNECT."""

import statistics
import time
from collections.abc import Callable

import django
from django.conf import settings
from django.db import transaction
from django.tasks import task

from ftqueue import Tasks

COUNT, TURNS = 1_000, 41


def send(order: int, text: str) -> None:
    pass


def main() -> None:
    settings.configure(
        DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
        TASKS={"default": {"BACKEND": "ftqueue.django.Backend"}},
        INSTALLED_APPS=["ftqueue.django"],
    )
    django.setup()
    from django.core.management import call_command

    from ftqueue.django import enqueue_many

    call_command("migrate", verbosity=0)
    tasks = Tasks()
    plain, of_django, calls = tasks.task(send), task(send), [(order, "thank you") for order in range(COUNT)]
    tasks.client.create("default")

    def with_tasks() -> None:
        with tasks.client.transaction() as together:
            for order, text in calls:
                plain.enqueue_with(together, order, text)

    ways: dict[str, Callable[[], object]] = {
        "Tasks, in a transaction of the cluster": with_tasks,
        "Django, enqueue_many": lambda: enqueue_many(of_django, calls),
        "Django, enqueue_many in atomic()": transaction.atomic(lambda: enqueue_many(of_django, calls)),
        "Django, a loop in atomic()": transaction.atomic(lambda: [of_django.enqueue(*each) for each in calls]),
    }
    millis: dict[str, list[float]] = {name: [] for name in ways}
    for _ in range(TURNS):
        for name, way in ways.items():
            begun = time.process_time()
            way()
            millis[name].append(1_000 * (time.process_time() - begun))
        tasks.client.purge("default")
    for name, turns in millis.items():
        print(f"{name}: {statistics.median(turns):.1f} ms")


if __name__ == "__main__":
    main()
