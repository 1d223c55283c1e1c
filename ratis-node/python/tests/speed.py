"""One process with 64 requests in flight: ftqueue beside pika on a RabbitMQ quorum queue. 'bench python' starts the servers.

Arguments: the port of RabbitMQ, pairs of measurements, items of each, pairs of warm-up. FTQ_CONNECT names the nodes of FTQueue.
Each measurement pushes items of 100 bytes one by one, or takes and acknowledges those that the one before has pushed.
pika sends one unconfirmed acknowledgement for each item; `work` acknowledges items that end together with one transaction.
"""

import asyncio
import os
import statistics
import sys
import time
from collections import deque

import pika

import ftqueue

RABBIT_PORT, PAIRS, ITEMS, WARM_UP_PAIRS = map(int, sys.argv[1:])
IN_FLIGHT = 64
ITEM = bytes(range(100))
QUEUE = "python"


class Stopwatch:
    """Measures items a second, and microseconds of this process's CPU time for each item."""

    def __init__(self):
        self.began, self.cpu = time.monotonic(), time.process_time()

    def figures(self):
        return ITEMS / (time.monotonic() - self.began), (time.process_time() - self.cpu) / ITEMS * 1e6


def push_blocking():
    with ftqueue.connect() as client:
        client.create(QUEUE)
        watch, futures = Stopwatch(), deque()
        for _ in range(ITEMS):
            if len(futures) == IN_FLIGHT:
                futures.popleft().result()
            futures.append(client.submit(ftqueue.commands.push(QUEUE, ITEM)))
        assert futures[-1].result().ready == ITEMS
        return watch.figures()


def work_blocking():
    with ftqueue.connect() as client:
        client.create(QUEUE)
        watch = Stopwatch()
        client.work(QUEUE, lambda item: None, parallel=IN_FLIGHT, count=ITEMS)
        return watch.figures()


async def push_async():
    async def push(numbers):
        for _ in numbers:
            await client.push(QUEUE, ITEM)

    async with ftqueue.connect_async() as client:
        await client.create(QUEUE)
        watch, numbers = Stopwatch(), iter(range(ITEMS))
        await asyncio.gather(*(push(numbers) for _ in range(IN_FLIGHT)))
        return watch.figures()


async def work_async():
    async def handle(item):
        pass

    async with ftqueue.connect_async() as client:
        await client.create(QUEUE)
        watch = Stopwatch()
        await client.work(QUEUE, handle, parallel=IN_FLIGHT, count=ITEMS)
        return watch.figures()


def with_pika(start):
    """Calls start(channel, done) on pika's own event loop, which is its fastest way. Returns the figures until done is called."""
    figures = []

    def declared(channel):
        watch = Stopwatch()
        start(channel, lambda: (figures.append(watch.figures()), connection.close()))

    def opened(channel):
        channel.queue_declare(QUEUE, durable=True, arguments={"x-queue-type": "quorum"}, callback=lambda _: declared(channel))

    connection = pika.SelectConnection(
        pika.ConnectionParameters("127.0.0.1", RABBIT_PORT),
        on_open_callback=lambda _: connection.channel(on_open_callback=opened),
        on_close_callback=lambda *_: connection.ioloop.stop(),
    )
    connection.ioloop.start()
    return figures[0]


def publish(channel, done):
    unconfirmed, numbers, persistent = set(), iter(range(1, ITEMS + 1)), pika.BasicProperties(delivery_mode=2)

    def fill(_=None):
        while len(unconfirmed) < IN_FLIGHT and (number := next(numbers, None)):
            unconfirmed.add(number)
            channel.basic_publish("", QUEUE, ITEM, persistent)
        if not unconfirmed:
            done()

    def confirmed(frame):
        assert isinstance(frame.method, pika.spec.Basic.Ack)
        last = frame.method.delivery_tag
        unconfirmed.difference_update([each for each in unconfirmed if each <= last] if frame.method.multiple else [last])
        fill()

    channel.confirm_delivery(confirmed, callback=fill)


def consume(channel, done):
    def delivered(_channel, method, _properties, _body):
        channel.basic_ack(method.delivery_tag)
        if method.delivery_tag == ITEMS:
            done()

    channel.basic_qos(prefetch_count=IN_FLIGHT, callback=lambda _: channel.basic_consume(QUEUE, delivered))


CLIENTS = {
    "pika": lambda: (with_pika(publish), with_pika(consume)),
    "ftqueue, blocking": lambda: (push_blocking(), work_blocking()),
    "ftqueue, asyncio": lambda: (asyncio.run(push_async()), asyncio.run(work_async())),
}


def spread(figures, form):
    return f"{statistics.median(figures):{form}} ({min(figures):{form}} to {max(figures):{form}})"


def main():
    rounds = []
    for number in range(-WARM_UP_PAIRS, PAIRS):
        rounds.append({name: CLIENTS[name]() for name in (CLIENTS if number % 2 else reversed(CLIENTS))})
        rates = {name: [round(rate) for rate, _ in both] for name, both in rounds[-1].items()}
        print(f"round {number + 1}, load {os.getloadavg()[0]:.1f}: {rates}", flush=True)
    del rounds[:WARM_UP_PAIRS]
    print(f"\nPython {sys.version.split()[0]}, pika {pika.__version__}, CRC32C of {ftqueue._wire._crc32c.crc32c.__module__}\n")
    print("| load | client | items a second | ratio to pika | CPU µs an item |\n|---|---|---:|---:|---:|")
    for column, load in enumerate(("push", "take and acknowledge")):
        for name in CLIENTS:
            rates, cpu = zip(*(each[name][column] for each in rounds), strict=True)
            ratios = [each[name][column][0] / each["pika"][column][0] for each in rounds]
            print(f"| {load} | {name} | {spread(rates, ',.0f')} | {spread(ratios, '.2f')} | {statistics.median(cpu):.0f} |")


main()
