"""From enqueue to finished task: ftqueue's tasks beside Celery on RabbitMQ quorum queues. 'bench tasks' starts the servers.

Arguments: the port of RabbitMQ, rounds, tasks of each measurement, rounds of warm-up. FTQ_CONNECT names the nodes of FTQueue.
Two processes with 8 threads each enqueue one task at a time, and wait for its confirmation. One worker runs the tasks meanwhile.
A task appends a byte to a file. The workers import this file too.
"""

import multiprocessing
import os
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import celery

import ftqueue

PRODUCERS, THREADS = 2, 8
LONGEST_SECONDS = 120

CELERY = "celery --quiet -A task_speed:app worker --without-gossip --without-mingle --without-heartbeat -Q {} -n {} "
FTQUEUE = "ftqueue work task_speed:tasks --queue {} --name {} "
#: The name and the command of each worker, by its queue.
WORKERS = {
    "celery-processes": ("Celery, 8 processes", CELERY + "--pool prefork -c 8 --prefetch-multiplier 8"),
    "celery-solo": ("Celery, solo pool", CELERY + "--pool solo -c 1 --prefetch-multiplier 64"),
    "ftqueue-processes": ("`ftqueue`, 8 processes", FTQUEUE + "--processes 8"),
    "ftqueue-threads": ("`ftqueue`, 16 threads", FTQUEUE + "--parallel 16"),
}


def finish(path, order):
    file = os.open(path, os.O_WRONLY | os.O_APPEND)
    os.write(file, b".")
    os.close(file)


app = celery.Celery()
app.conf.update(
    broker_transport_options={"confirm_publish": True},
    task_acks_late=True,
    task_ignore_result=True,
    task_default_queue_type="quorum",
    task_create_missing_queue_type="quorum",
    worker_enable_remote_control=False,
)
of_celery = app.task(finish, name="finish")
tasks = ftqueue.Tasks()
of_ftqueue = {queue: tasks.task(queue=queue, name=queue)(finish) for queue in WORKERS if queue.startswith("ftqueue")}


def produce(queue, path, count):
    def enqueue(orders):
        for order in orders:
            if queue in of_ftqueue:
                of_ftqueue[queue].enqueue(path, order)
            else:
                of_celery.apply_async((path, order), queue=queue)

    with ThreadPoolExecutor(THREADS) as threads:
        list(threads.map(enqueue, [iter(range(count))] * THREADS))


def measure(producers, queue, count):
    """Returns tasks a second, from the first enqueue until the last task has run."""
    with tempfile.NamedTemporaryFile() as file:
        began = time.monotonic()
        producers.starmap(produce, [(queue, file.name, count // PRODUCERS)] * PRODUCERS, chunksize=1)
        while (done := os.path.getsize(file.name)) < count // PRODUCERS * PRODUCERS:
            if time.monotonic() > began + LONGEST_SECONDS:
                sys.exit(f"the worker of {queue} has finished only {done} of {count} tasks")
            time.sleep(0.005)
        return done / (time.monotonic() - began)


def require_quorum_queues():
    """RabbitMQ refuses to declare an existing queue with another type."""
    with app.connection() as connection:
        for queue in WORKERS.keys() - of_ftqueue.keys():
            connection.channel().queue_declare(queue, durable=True, auto_delete=False, arguments={"x-queue-type": "quorum"})


def spread(figures, form):
    return f"{statistics.median(figures):{form}} ({min(figures):{form}} to {max(figures):{form}})"


def main(port, repetitions, count, warm_up):
    os.environ["CELERY_BROKER_URL"] = f"amqp://127.0.0.1:{port}"
    rounds = []
    with ExitStack() as stack:
        for queue, (_, command) in WORKERS.items():
            words = [sys.executable, "-B", "-m", *command.format(queue, queue).split()]
            stack.callback(stack.enter_context(subprocess.Popen(words, cwd=Path(__file__).parent)).terminate)
        producers = stack.enter_context(multiprocessing.get_context("fork").Pool(PRODUCERS))
        for number in range(-warm_up, repetitions):
            rounds.append({queue: measure(producers, queue, count) for queue in (WORKERS if number % 2 else reversed(WORKERS))})
            rates = {queue: round(rate) for queue, rate in rounds[-1].items()}
            print(f"round {number + 1}, load {os.getloadavg()[0]:.1f}: {rates}", flush=True)
        require_quorum_queues()
        # The workers take several seconds to stop.
        report(rounds[warm_up:])


def report(rounds):
    best = max(WORKERS.keys() - of_ftqueue.keys(), key=lambda queue: statistics.median(each[queue] for each in rounds))
    print(f"\nPython {sys.version.split()[0]}, Celery {celery.__version__}\n")
    print("| worker | tasks a second | ratio to Celery's 8 processes | ratio to the faster Celery |\n|---|---:|---:|---:|")
    for queue, (name, _) in WORKERS.items():
        cells = [name, spread([each[queue] for each in rounds], ",.0f")]
        for other in ("celery-processes", best):
            cells.append("" if queue == other else spread([each[queue] / each[other] for each in rounds], ".2f"))
        print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
