"""A waiting worker leaves its take with the leader."""

import queue
from unittest import mock

from ftqueue import commands
from ftqueue._wire import _codec
from ftqueue._worker._held_takes import TakeSession
from tests import LIMIT, eventually
from tests.cluster.nodes import WithNodes, listed


class HeldTakesTest(WithNodes):
    def setUp(self):
        self.client, self.own = self.connect(), self.connect()
        self.jobs, self.handled = self.queue(), queue.Queue()
        self.dispatcher = self.own._engine().dispatcher

    def spy(self, owner, name):
        patch = mock.patch.object(owner, name, autospec=True, side_effect=getattr(owner, name))
        self.addCleanup(patch.stop)
        return patch.start()

    def start(self, parallel=4):
        self.worker, self.stop = self.start_worker(self.jobs, self.handled.put, self.own, parallel=parallel, lease=3600)
        self.run_job()

    def run_job(self, body="job"):
        """Returns when the node has the worker's next take."""
        self.client.push(self.jobs, body)
        self.assertEqual(self.handled.get(timeout=LIMIT).deliveries, 1)
        eventually(lambda: self.dispatcher._holds and not listed(self.jobs))
        self.own.size(self.jobs)

    def test_for_a_lone_job_the_worker_sends_no_take(self):
        submits, opcode = self.spy(_codec, "submit"), commands.take(self.jobs).encoded[:1]

        def sends_none():
            submits.reset_mock()
            for body in "small", "x" * 16_300, "small":
                self.run_job(body)
            return not any(call.args[5].startswith(opcode) for call in submits.call_args_list)

        for parallel in 1, 4:
            self.start(parallel)
            # A client begins at any node, and only the leader submits held takes.
            eventually(sends_none)
            self.stop.set()
            self.worker.result(LIMIT)

    def test_a_job_whose_answer_is_lost_does_not_wait_for_its_lease(self):
        self.start()
        self.dispatcher._holds.clear()
        self.run_job()

    def test_a_job_that_crosses_the_stop_goes_back_and_the_session_is_closed(self):
        self.start()
        requests = self.spy(TakeSession, "request")
        for correlation in list(self.dispatcher._holds):
            self.dispatcher._holds[correlation] = lambda answer: self.stop.set()
        self.client.push(self.jobs, "late")
        self.stop.set()
        self.worker.result(LIMIT)
        # It has either run before the stop, or is untouched.
        self.assertEqual([item.deliveries for item in (*self.handled.queue, *self.client.take(self.jobs, 9))], [1])
        self.assertEqual(requests.call_args.args[1], _codec.CLOSE)

    def test_the_worker_goes_on_after_its_session_was_closed(self):
        requests = self.spy(TakeSession, "request")
        self.start()
        session = requests.call_args.args[0]
        self.own._engine().post(lambda: session.send(session.request(_codec.CLOSE)))
        self.own.size(self.jobs)
        self.client.push(self.jobs, "after")
        self.assertEqual(self.handled.get(timeout=LIMIT).text, "after")
