"""The Python application of DeploymentIT: billing.py QUEUE VERSION HOLD_FILE DATABASE.

Its handlers are written in the usual ways, also the careless ones. Each job stores ten steps and pushes one receipt.
While the hold file exists, jobs wait halfway.
"""

import asyncio
import contextlib
import json
import sys
import time
from pathlib import Path

import click
import psycopg2

import ftqueue

QUEUE, VERSION, HOLD, DATABASE = sys.argv[1:]
STEP = "INSERT INTO steps VALUES (%s, %s, %s, %s) ON CONFLICT DO NOTHING"


@contextlib.contextmanager
def transaction():
    with contextlib.closing(psycopg2.connect(DATABASE)) as connection, connection, connection.cursor() as cursor:
        yield cursor


def is_held(step):
    held = step == 6 and Path(HOLD).exists()
    if held:
        Path(f"{HOLD}.{QUEUE}").touch()
    return held


@click.command()
@click.argument("item_id")
@click.argument("job", type=int)
def bill(item_id, job):
    with transaction() as cursor:
        cursor.execute("INSERT INTO seen VALUES (%s) ON CONFLICT DO NOTHING", [item_id])
        for step in range(1, 11) if cursor.rowcount else []:
            while is_held(step):
                time.sleep(0.05)
            cursor.execute(STEP, [QUEUE, job, step, None])


def calls_a_click_command(item):
    """Never looks for an interrupt. The first version lacks the module for mail."""
    invoice = json.loads(item.body)
    if invoice["channel"] == "MAIL" and VERSION == "1":
        raise ModuleNotFoundError("No module named 'mail'")
    item.push("receipts", f"{QUEUE} {invoice['job']}")
    bill([str(item.id), str(invoice["job"])], standalone_mode=False)


async def swallows_its_cancellation(item):
    job = int(item.body)
    item.push("receipts", f"{QUEUE} {job}")
    with contextlib.suppress(asyncio.CancelledError):
        for step in range(1, 11):
            while is_held(step):  # noqa: ASYNC110
                await asyncio.sleep(0.05)
            with transaction() as cursor:
                cursor.execute(STEP, [QUEUE, job, step, True])


def exits_for_job_0(item):
    with transaction() as cursor:
        cursor.execute("INSERT INTO runs VALUES (%s, %s)", [QUEUE, int(item.body)])
    if item.body == b"0":
        sys.exit("no such customer")


async def work_in_tasks():
    async with ftqueue.connect_async() as client:
        await client.work(QUEUE, swallows_its_cancellation, parallel=2, lease=5, grace=1)


if QUEUE == "python-tasks":
    asyncio.run(work_in_tasks())
else:
    with ftqueue.connect() as client:
        if QUEUE == "python-bad":
            client.work(QUEUE, exits_for_job_0, backoff=(1, 1), grace=1)
        else:
            client.work(QUEUE, calls_a_click_command, parallel=2, lease=5, grace=1)
