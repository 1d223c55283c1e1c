"""Threads, event loops, fork and exit."""

import asyncio
import gc
import inspect
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue
from unittest import mock

import ftqueue
from ftqueue import commands
from tests import LIMIT, eventually, start_python
from tests.unit.fake import DROP, EXECUTE_AND_DROP, WithFakeNodes, once


class ProcessTest(WithFakeNodes):
    def setUp(self):
        self.fake = self.cluster()
        self.address = self.fake.nodes[0].address

    def run_program(self, program, address=None):
        with start_python(program, address or self.address) as process:
            output, errors = process.communicate(timeout=LIMIT)
        self.assertEqual((process.returncode, [line for line in errors.splitlines() if "fork" not in line]), (0, []))
        return output

    def test_threads_share_a_client_and_each_keeps_its_order(self):
        client = self.connect(*self.fake.nodes)
        self.fake.script = once(EXECUTE_AND_DROP, 100)
        with ThreadPoolExecutor(8) as threads:
            replies = list(threads.map(lambda name: [client.push("q", f"{name}{i}").ready for i in range(50)], "abcdefgh"))
        items = self.fake.items()
        for name, positions in zip("abcdefgh", replies, strict=True):
            self.assertEqual([items[position - 1] for position in sorted(positions)], [f"{name}{i}" for i in range(50)])
        self.assertEqual((len(items), self.fake.opened), (400, 1))

    def test_a_callback_that_would_block_the_client_gets_an_error_and_sends_nothing(self):
        client, errors, gate = self.connect(*self.fake.nodes), SimpleQueue(), threading.Event()

        def callback(future):
            try:
                client.push("q", "b")
            except RuntimeError as error:
                errors.put(error)

        self.fake.script = lambda attempt: None if gate.wait(LIMIT) else DROP
        client.submit(commands.push("q", "a")).add_done_callback(callback)
        gate.set()
        self.assertIn("use submit", str(errors.get(timeout=LIMIT)))
        client.close()
        self.assertEqual(self.fake.items(), ["a"])

    def test_a_callback_that_exits_leaves_the_client_usable(self):
        client, gate = self.connect(*self.fake.nodes), threading.Event()
        self.fake.script = lambda attempt: None if gate.wait(LIMIT) else DROP
        client.submit(commands.push("q", "a")).add_done_callback(sys.exit)
        later = client.submit(commands.push("q", "b"))
        gate.set()
        self.assertEqual(later.result(LIMIT).ready, 2)

    def test_the_session_is_closed_at_exit(self):
        self.run_program("client = ftqueue.connect(sys.argv[1]); client.submit(ftqueue.commands.push('q', 'a'))")
        self.run_program("import asyncio; client = ftqueue.connect_async(sys.argv[1]); asyncio.run(client.push('q', 'b'))")
        self.assertEqual((self.fake.items(), self.fake.opened, self.fake.sessions), (["a", "b"], 2, {}))

    def test_an_exit_handler_of_the_program_can_use_the_client(self):
        self.run_program("import atexit; c = ftqueue.connect(sys.argv[1]); atexit.register(c.push, 'q', 'b'); c.push('q', 'a')")
        self.assertEqual((self.fake.items(), self.fake.sessions), (["a", "b"], {}))

    def test_a_signal_handler_that_raises_during_a_call_leaves_the_client_usable(self):
        client = self.connect(*self.fake.nodes)
        with mock.patch.object(client._engine().loop, "call_soon_threadsafe", side_effect=SystemExit):
            self.assertRaises(SystemExit, client.size, "q")
        self.assertTrue(client.submit(commands.push("q", "a")).result(LIMIT).stored)

    def test_it_reconnects_by_host_name_at_exit(self):
        faults = [DROP]
        self.fake.script = lambda attempt: faults.pop() if faults and attempt.kind == ftqueue._wire._codec.CLOSE else None
        program = "client = ftqueue.connect(sys.argv[1], only_these=True); client.push('q', 'a')"
        self.run_program(program, self.address.replace("127.0.0.1", "localhost"))
        self.assertEqual((faults, self.fake.sessions), ([], {}))

    def test_a_forgotten_client_ends_its_thread_and_session(self):
        client = ftqueue.connect(self.address)
        client.push("q", "a")
        thread = client._engine().thread
        del client
        gc.collect()
        eventually(lambda: not thread.is_alive())
        self.assertEqual(self.fake.sessions, {})

    def test_a_forked_child_has_its_own_session_and_leaves_that_of_its_parent_alone(self):
        self.run_program("""
client = ftqueue.connect(sys.argv[1])
client.push("q", "parent")
for child in (lambda: client.push("q", "child"), client.close, lambda: None):
    if os.fork() == 0:
        child()
        sys.exit()
    assert os.wait()[1] == 0
client.push("q", "parent again")
""")
        self.assertEqual(self.fake.items(), ["parent", "child", "parent again"])
        self.assertEqual([each[2:4] for each in self.fake.commands()], [(1, 1), (2, 1), (1, 2)])
        self.assertEqual((self.fake.sessions, self.fake.nodes[0].hellos), ({}, 2))

    def test_children_of_multiprocessing_close_their_sessions_while_the_parent_is_busy(self):
        self.run_program("""
import multiprocessing
client = ftqueue.connect(sys.argv[1])
futures = [client.submit(ftqueue.commands.push("q", "parent")) for _ in range(500)]
children = [multiprocessing.get_context("fork").Process(target=client.push, args=["q", "child"]) for _ in range(4)]
[child.start() for child in children], [child.join() for child in children], [future.result() for future in futures]
""")
        self.assertEqual((sorted(self.fake.items()), self.fake.opened), (["child"] * 4 + ["parent"] * 500, 5))
        self.assertEqual(self.fake.sessions, {})

    def test_the_asyncio_client_has_the_same_names_and_parameters(self):
        for blocking, other in (
            (ftqueue.Batches, ftqueue.AsyncBatches),
            (ftqueue.Client, ftqueue.AsyncClient),
            (ftqueue.Transaction, ftqueue.AsyncTransaction),
        ):
            first, second = (
                {
                    name: callable(method) and inspect.signature(method).parameters
                    for name, method in inspect.getmembers(each)
                    if name[0] != "_"
                }
                for each in (blocking, other)
            )
            self.assertIn(*("parent", first["open"]) if blocking is ftqueue.Batches else ("attributes", first["push"]))
            self.assertEqual(first, second)

    def test_the_asyncio_client_keeps_order_through_faults_and_serves_one_loop_after_another(self):
        client = ftqueue.connect_async(self.address)
        self.fake.script = once(EXECUTE_AND_DROP, 30)

        async def push(first):
            replies = await asyncio.gather(*(client.push("q", str(i)) for i in range(first, first + 64)))
            return [reply.ready for reply in replies]

        self.assertEqual(asyncio.run(push(0)) + asyncio.run(push(64)), list(range(1, 129)))
        asyncio.run(client.close())
        self.assertEqual((self.fake.items(), self.fake.sessions), ([str(i) for i in range(128)], {}))
