"""The worker finds this module by its name."""

import asyncio
import json
import os

from django.db import connection
from django.tasks import task

from ftqueue import PermanentFailureError


@task
def add(a, b=0):
    return a + b


@task(queue_name="urgent")
async def add_async(a, b):
    await asyncio.sleep(0)
    return a + b


@task(takes_context=True)
def flaky(context, good_attempt):
    if not good_attempt:
        raise PermanentFailureError("never")
    if context.attempt < good_attempt:
        json.loads("{")
    return [context.attempt, context.task_result.id]


@task
def query(sql):
    with connection.cursor() as cursor:
        cursor.execute(sql)
        return [os.getpid(), *cursor.fetchone()]


@task(backend="immediate")
def elsewhere():
    return "ran"
