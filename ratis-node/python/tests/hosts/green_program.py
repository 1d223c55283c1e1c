"""`green_program.py LIBRARY before|after|late ADDRESS` uses clients in a patched program, and prints `ok`.

It patches before or after the import of ftqueue, or late: after a client was used. Every push to the queue `slow` waits for a
push to the queue `gate`.
"""

# ruff: noqa: E402

import sys

library, when, address = sys.argv[1:]
if when != "before":
    import ftqueue

    first = ftqueue.connect(address)
    if when == "late":
        first.push("q", "a")
if library == "gevent":
    from gevent import monkey, spawn

    monkey.patch_all()
else:
    from eventlet import hubs, monkey_patch, spawn

    monkey_patch()

import asyncio
import os
import signal
import threading
import time

import greenlet

import ftqueue

if when == "before":
    first = ftqueue.connect(address)
second = ftqueue.connect(address.replace("127.0.0.1", "localhost"), only_these=True)


def assert_no_trace_of_a_client():
    assert (asyncio._get_running_loop(), tuple(sys.get_asyncgen_hooks())) == (None, (None, None))


def result(spawned):
    return spawned.get() if library == "gevent" else spawned.wait()


def other_greenlets_run_during_a_call():
    waiting = spawn(first.push, "slow", "a")
    time.sleep(0.05)
    assert_no_trace_of_a_client()
    assert not waiting.dead
    second.push("gate", "a")
    assert result(waiting).stored
    assert all(result(each).stored for each in [spawn(client.push, "q", "a") for client in (first, second) * 50])


def a_callback_that_lets_others_run_shows_them_no_loop():
    inside, may_end, refused = threading.Event(), threading.Event(), []

    def callback(future):
        inside.set()
        may_end.wait()
        try:
            first.size("q")
        except RuntimeError:
            refused.append(asyncio.get_running_loop())

    first.submit(ftqueue.commands.push("q", "a")).add_done_callback(callback)
    inside.wait()
    assert_no_trace_of_a_client()
    second.push("q", "a")
    may_end.set()
    first.push("q", "a")
    assert (len(refused), greenlet.gettrace()) == (1, None)


def handlers_run_side_by_side_until_a_signal():
    together = threading.Barrier(3)

    def handle(item):
        assert_no_trace_of_a_client()
        if together.wait() == 0:
            os.kill(os.getpid(), signal.SIGTERM)
        while not item.interrupted:
            time.sleep(0.01)
        item.interrupted = False
        item.push("results", "a")

    first.work("q", handle, parallel=3, grace=0.01)


def an_async_client_works():
    async def main():
        loop = asyncio.get_running_loop()
        async with ftqueue.connect_async(address) as client:
            assert (await client.push("q", "a")).stored
            assert asyncio.get_running_loop() is loop

    asyncio.run(main())


def a_forked_child_leaves_the_connection_of_its_parent_alone():
    if not (child := os.fork()):
        if library == "eventlet":
            hubs.use_hub()  # As gunicorn does: the child would share the parent's epoll.
        first.push("q", "child")
        first.close()
        os._exit(0)
    assert all(first.push("q", "a").stored for _ in range(50))
    assert os.waitpid(child, 0)[1] == 0


for check in (
    other_greenlets_run_during_a_call,
    a_callback_that_lets_others_run_shows_them_no_loop,
    handlers_run_side_by_side_until_a_signal,
    an_async_client_works,
    a_forked_child_leaves_the_connection_of_its_parent_alone,
):
    print(check.__name__, file=sys.stderr, flush=True)
    check()
    assert_no_trace_of_a_client()
print("ok")
