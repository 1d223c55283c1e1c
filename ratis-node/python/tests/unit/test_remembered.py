"""How a run numbers its equal calls. The test kit stands in for the cluster."""

import unittest

from ftqueue import Lease, Pushed, PushedCall, commands, testing
from ftqueue._connection._forms import finished
from ftqueue._worker._remembered import RememberedCalls, call_of
from ftqueue._worker._run import run_of

PUSH = commands.push("q", "a", ids=True)


def push_with(calls, call, execute):
    async def send(command):
        return execute(command)

    return finished(calls.push(call, PUSH, send))


class RememberedTest(unittest.TestCase):
    def test_a_later_run_skips_as_many_equal_calls_as_were_stored_since_the_last_checkpoint(self):
        def store(command):
            stored.append(command)
            return Pushed(True, 1, (str(len(stored)),))

        def handle(item):
            def push():
                return push_with(run_of(item).calls, call_of("q", b"a", {"delay": item.deliveries}), store).ids[0]

            item.step("first", push)
            ids.append([push() for _ in range(1 + item.deliveries)])

        stored, ids = [], []
        with self.assertLogs("ftqueue", "INFO") as logged:
            testing.call(handle, "", twice=True)
        self.assertEqual((ids, len(stored)), ([["2", "3"], ["2", "3", "4"]], 4))
        self.assertIn("has skipped 2 of its pushes", logged.output[0])

    def test_a_call_that_a_checkpoint_may_have_preceded_is_not_numbered_again(self):
        def store(command):
            digests.append(command.encoded)
            meanwhile()
            return PushedCall(Pushed(True, 1), False, True)

        def both():
            calls.checkpoint_begins("in flight")
            calls.checkpoint_is_stored("in flight")

        calls, digests, meanwhile = RememberedCalls(Lease(1, 1, 1), None), [], both
        push_with(calls, b"a", store)
        meanwhile = int
        calls.checkpoint_begins("slow")
        push_with(calls, b"a", store)
        calls.checkpoint_is_stored("slow")
        self.assertRaises(ZeroDivisionError, push_with, calls, b"a", lambda command: digests.append(command.encoded) or 1 / 0)
        push_with(calls, b"a", store)
        both()
        push_with(calls, b"a", store)
        self.assertEqual([digests.index(each) for each in digests], [0, 1, 2, 2, 0])
