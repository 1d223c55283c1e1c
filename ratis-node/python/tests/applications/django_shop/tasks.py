"""Tasks that work on Django's ImmediateBackend, and some that fail. This needs Python 3.14."""

import asyncio
import functools
import os
import signal
import sys
import time
from typing import TYPE_CHECKING

from asgiref.sync import async_to_sync, sync_to_async
from django.core.cache import caches
from django.db import connection, models, transaction
from django.dispatch import receiver
from django.tasks import default_task_backend, task
from django.tasks.signals import task_finished
from django.utils import timezone

from ftqueue.django import current_item, limits

if TYPE_CHECKING:
    from decimal import Decimal

IMPORTED_BY = os.getpid()


class Order(models.Model):
    pass


@receiver(task_finished)
def print_end(task_result, **_):
    print(f"finished {task_result.task.name} {task_result.status}", flush=True)


def with_tenant(function):
    @functools.wraps(function)
    def call(*args):
        return function("acme", *args)

    return call


async def lifespan():
    global LOOP
    LOOP = asyncio.get_running_loop()
    yield
    print("the process ends")


def in_transaction(job):
    with transaction.atomic():
        yield


async def is_on_the_loop():
    return asyncio.get_running_loop() is LOOP


@task
def echo(value: Decimal, times=None):
    time.sleep(0.02)
    return value * times if times else value


@task
@with_tenant
def decorated(tenant, number):
    return [tenant, number]


@task
def not_json():
    return {7}


@task
def surroundings():
    zone = timezone.get_current_timezone_name()
    timezone.activate("Asia/Tokyo")
    cache = caches["default"]
    cache.jobs = getattr(cache, "jobs", 0) + 1
    return [zone, async_to_sync(is_on_the_loop)(), connection.in_atomic_block, os.getpid() == IMPORTED_BY, cache.jobs]


@task
async def async_surroundings():
    assert await is_on_the_loop()
    return await sync_to_async(surroundings.func)()


@limits(max_deliveries=3)
@task
def missing():
    raise Order.DoesNotExist("no order")


@task
@limits(max_deliveries=1, timeout=0.1)
async def hangs():
    await asyncio.sleep(1000)


@task
@limits(max_deliveries=1)
def crashes():
    os._exit(3)


@task
def exits():
    with transaction.atomic():
        sys.exit(0)


@task
def passes_on(queue):
    echo.using(queue_name=queue).enqueue(1)


@task
def saves():
    return current_item().step("a", lambda: (7,))


@task
async def saves_async():
    await current_item().checkpoint("a", 1)


@task
def cancels_itself():
    current_item().step("a", lambda: default_task_backend.cancel(current_item().id))


@task
async def cancels_itself_async():
    default_task_backend.cancel(current_item().id)
    current_item().progress(1)
    await asyncio.sleep(1000)


@task(takes_context=True)
async def outlasts_the_grace(context):
    os.kill(int(context.task_result.worker_ids[-1].rpartition(":")[2]), signal.SIGTERM)
    await asyncio.sleep(1000)


@task(takes_context=True)
async def stops_its_worker(context):
    async def save_until_stopped():
        while True:
            await item.checkpoint("a", 1)

    item = current_item()
    item.progress(1, 2)
    await sync_to_async(item.step)("blocking", list)
    os.kill(int(context.task_result.worker_ids[-1].rpartition(":")[2]), signal.SIGTERM)
    async with asyncio.TaskGroup() as group:
        group.create_task(save_until_stopped())
