"""Pages that enqueue between two queries. Each answers with the job's id, and with the identity of its process's client."""

import os

from asgiref.sync import sync_to_async
from django.db import connection, transaction
from django.http import JsonResponse
from django.urls import path

from tests.django_tasks.tasks import add


def answer(result):
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
    return JsonResponse({"id": result.id, "process": os.getpid(), "client": id(add.get_backend().client)})


def in_transaction(request, number):
    with transaction.atomic():
        result = add.enqueue(number)
    return answer(result)


async def awaiting(request, number):
    return await sync_to_async(answer)(await add.aenqueue(number))


urlpatterns = [path("sync/<int:number>", in_transaction), path("async/<int:number>", awaiting)]
