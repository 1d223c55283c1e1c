"""A site and its tasks. Sentry, httpx and SQLAlchemy are set up at import, as their own manuals show."""

import asyncio
import os
import signal

import httpx
import sentry_sdk
from fastapi import FastAPI
from sqlalchemy import Column, Integer, MetaData, Table, create_engine, literal, select
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine

from ftqueue import Tasks, current_item

QUEUE, RECEIVER, DATABASE = (os.environ[name] for name in ("QUEUE", "RECEIVER", "DATABASE"))

sentry_sdk.init(f"http://key@{RECEIVER}/1")
http = httpx.AsyncClient(base_url=f"http://{RECEIVER}", timeout=90)
engine, async_engine = create_engine(f"postgresql+psycopg2:{DATABASE}"), create_async_engine(f"postgresql+asyncpg:{DATABASE}")
sessions = async_sessionmaker(async_engine)
receipts = Table(QUEUE, MetaData(), Column("number", Integer))
receipts.metadata.create_all(engine)
app, tasks = FastAPI(), Tasks(keep_done=600)


@app.post("/orders/{number}")
async def order(number: int) -> str:
    return (await send_receipt.enqueue_async(number)).id


@tasks.around_process
async def lifespan():
    yield
    await http.aclose()
    await async_engine.dispose()


@tasks.task(queue=QUEUE)
async def send_receipt(number):
    (await http.post("/receipts", json=number)).raise_for_status()
    async with sessions.begin() as session:
        await session.execute(receipts.insert().values(number=number))
    return await asyncio.to_thread(echo, number)


def echo(number):
    """Uses the connection that the import has opened."""
    with engine.connect() as connection:
        return connection.scalar(select(literal(number)))


@tasks.task(queue=QUEUE, name="raises")
def raises(user):
    if user:
        sentry_sdk.set_user({"id": user})
    raise KeyError(user)


@tasks.task(queue=QUEUE, name="hangs", timeout=0.1)
async def hangs():
    await asyncio.sleep(1000)


@tasks.task(queue=QUEUE, name="crashes", max_deliveries=1)
def crashes():
    os.kill(os.getpid(), signal.SIGKILL)


@tasks.task(queue=QUEUE, name="cancelled")
async def cancelled():
    await current_item().step("a", cancelled.job(current_item().id).cancel_async)


@tasks.task(queue=QUEUE, name="stopped")
def stopped():
    holder = stopped.job(current_item().id).status().holder
    os.kill(int(holder.worker.rpartition(":")[2]), signal.SIGTERM)
    while True:
        current_item().checkpoint("a", 1)
