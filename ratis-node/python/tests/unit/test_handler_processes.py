"""Handlers in processes: how they end, and that none is left."""

import multiprocessing
import os
import signal
import socket
import subprocess
import threading
import time
from unittest import mock

import ftqueue
from tests import LIMIT, eventually, start_python
from tests.clock import virtual_clock
from tests.unit.test_worker import ACK, GIVE_BACK, WithEndlessQueue

PUSH = 0x03
PROGRAM = """
def handle(item):
    print(os.getpid(), os.getppid(), flush=True)
    sys.stdin.readline()

ftqueue.connect(sys.argv[1]).work("q", handle, processes=1, count=1)
"""


def is_gone(pid):
    return subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True).stdout.strip()[:1] in (b"", b"Z")


class HandlerProcessesTest(WithEndlessQueue):
    def setUp(self):
        super().setUp()
        self.client = self.connect(*self.fake.nodes)

    def test_handlers_run_side_by_side_in_processes_that_end_with_the_work(self):
        together = multiprocessing.get_context("fork").Barrier(3)

        def handler(item):
            together.wait(LIMIT)
            item.push("q", str(os.getpid()))

        self.client.work("q", handler, processes=3, count=9)
        pids = [int(each[10:]) for each in self.executed(PUSH)]
        self.assertEqual((len(pids), len(set(pids) - {os.getpid()}), all(map(is_gone, set(pids)))), (9, 3, True))

    def test_a_process_that_dies_fails_its_item_and_is_replaced(self):
        class Unpicklable(Exception):
            pass

        def odd():
            raise Unpicklable(threading.Lock())

        ends = {
            b"exited with code 3": lambda: os._exit(3),
            b"was killed by signal 9": lambda: os.kill(os.getpid(), signal.SIGKILL),
            b"the supervisor of": lambda: (os.kill(os.getppid(), signal.SIGKILL), time.sleep(1000)),
            b"Unpicklable: <unlocked": odd,
        }
        with self.assertLogs("ftqueue") as logged:
            self.client.work("q", lambda item: [*ends.values(), int][item.body[0]](), processes=1, count=5)
        for reason, given_back in zip(ends, self.executed(GIVE_BACK), strict=True):
            self.assertIn(reason, given_back)
        self.assertIn("in odd", logged.output[-1])
        self.assertEqual(len(self.executed(ACK)), 1)

    def test_a_handler_that_holds_the_gil_is_killed_at_its_timeout_with_its_programs(self):
        ours, theirs = os.pipe()

        def handler(item):
            with subprocess.Popen(["sleep", "1000"], stdout=theirs):
                clock.advance(1)
                sum(range(10**15))

        with virtual_clock() as clock:
            self.client.work("q", handler, processes=1, timeout=0.2, count=2)
        os.close(theirs)
        with open(ours) as output:
            self.assertEqual(output.read(), "")
        self.assertEqual([b"timeout after 0.2 s" in each for each in self.executed(GIVE_BACK)], [True, True])

    def test_an_async_client_has_them_too_and_a_handler_may_use_a_client(self):
        self.work_async(lambda item: (self.client.push("q", "a"), item.push("q", bytes(500_000))), processes=1, count=1)
        self.assertEqual((len(self.executed(PUSH)), self.fake.sessions), (2, {}))

    def test_a_signal_to_all_processes_lets_the_handler_finish_and_a_killed_worker_leaves_none(self):
        for number, code in ((signal.SIGTERM, 0), (signal.SIGKILL, -9)):
            with start_python(PROGRAM, self.fake.nodes[0].address, stdin=subprocess.PIPE) as process:
                self.addCleanup(process.kill)
                pids = [int(each) for each in process.stdout.readline().split()]
                process.send_signal(number)
                if number == signal.SIGTERM:
                    for pid in pids:
                        os.kill(pid, number)
                    print(file=process.stdin, flush=True)
                self.assertEqual((process.wait(LIMIT), len(pids), len(self.executed(ACK))), (code, 2, 1))
                eventually(lambda pids=pids: time.sleep(0.1) or all(map(is_gone, pids)))

    def test_no_process_inherits_a_lock_that_a_thread_of_another_client_holds(self):
        lock, locked, resolve = threading.Lock(), threading.Event(), socket.getaddrinfo

        def hold():
            with lock:
                locked.set()
                time.sleep(0.3)

        def look_up(host, *others, **options):
            hold()
            return resolve("127.0.0.1", *others, **options)

        with (
            mock.patch("socket.getaddrinfo", look_up),
            mock.patch("ftqueue._connection._forks._PATIENCE_SECONDS", LIMIT),
            ftqueue.connect(self.fake.nodes[0].address.replace("127.0.0.1", "localhost")) as other,
        ):
            for begin in (lambda: other.submit(ftqueue.commands.purge("q")), lambda: other._engine().post(hold)):
                locked.clear()
                begin()
                self.assertTrue(locked.wait(LIMIT))
                self.client.work("q", lambda item: item.push("q", str(lock.locked())), processes=1, count=1)
        self.assertEqual([each[10:] for each in self.executed(PUSH)], [b"False", b"False"])

    def test_wrong_options_are_refused(self):
        async def handler(item):
            pass

        self.assertRaisesRegex(ValueError, "processes must be", self.client.work, "q", id, processes=0)
        self.assertRaisesRegex(ValueError, "either parallel", self.client.work, "q", id, processes=2, parallel=2)
        self.assertRaisesRegex(TypeError, "plain function", self.work_async, handler, processes=1)
