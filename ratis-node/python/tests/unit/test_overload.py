"""A dispatcher with more commands than its node answers, in virtual time."""

import unittest
from collections import Counter
from types import SimpleNamespace
from unittest import mock

from ftqueue import Reason, commands
from ftqueue._connection import _dispatcher, _session
from ftqueue._wire import _codec

WINDOW = _session.MAX_OUTSTANDING


class OverloadTest(unittest.TestCase):
    def setUp(self):
        self.now, self.ends = 0, Counter()
        loop = SimpleNamespace(time=lambda: self.now, call_later=lambda *_: None)
        with mock.patch.object(_dispatcher, "Route", return_value=mock.Mock(send=len)):
            self.dispatcher = _dispatcher.Dispatcher(mock.Mock(timeout=10, addresses=[]), loop)
        self.dispatcher._session.id = _codec.POSITION.pack(1, 0)

    def submit(self, count, kind=_codec.COMMAND):
        def ended(_, error):
            self.ends[type(error).__name__ if error else "applied"] += 1

        for _ in range(count):
            self.dispatcher.add(_session.Request(kind, commands.Command(b"x", bytes), ended))
        self.dispatcher.flush()

    def answer(self, after_seconds, status=_codec.APPLIED, reply=b""):
        """Answers all that is in flight, and returns how many that were."""
        self.now += after_seconds
        self.dispatcher._expire(self.now)
        correlations = list(self.dispatcher._in_flight)
        for correlation in correlations:
            self.dispatcher.answered(correlation, status, _codec.NO_POSITION, reply)
        self.dispatcher.send_all()
        return len(correlations)

    def test_at_four_times_the_capacity_the_rate_stays_and_no_outcome_is_unknown(self):
        for _ in range(20):
            self.submit(4 * WINDOW)
            self.answer(1)
        self.assertEqual((self.ends["applied"], set(self.ends)), (20 * WINDOW, {"applied", "RejectedError"}))

    def test_reads_that_time_out_without_a_connection_leave_nothing_behind(self):
        self.dispatcher._route.is_ready.return_value = False
        self.submit(100, _codec.READ)
        self.answer(11)
        self.assertEqual((sum(self.ends.values()), self.dispatcher._unsent_reads._order), (100, []))

    def test_reads_behind_commands_are_not_looked_at_for_each_answer(self):
        self.submit(4 * WINDOW)
        self.now += 0.01
        self.submit(500, _codec.READ)
        session = self.dispatcher._session
        with mock.patch.object(session, "earliest_deadline", wraps=session.earliest_deadline) as looks:
            self.dispatcher.send_all()
        self.assertEqual(looks.call_count, 1)
        self.assertEqual([self.answer(0.01) for _ in range(5)], [WINDOW] * 4 + [500])

    def test_a_backlog_from_a_long_pause_is_executed_whole(self):
        self.submit(10 * WINDOW)
        for seconds in [9] + [0.01] * 9:
            self.answer(seconds)
        self.assertEqual(self.ends, {"applied": 10 * WINDOW})

    def test_a_burst_that_begins_slowly_is_executed_whole(self):
        self.submit(20 * WINDOW)
        for seconds in [1.2] * 7 + [0.01] * 13:
            self.answer(seconds)
        self.assertEqual(self.ends, {"applied": 20 * WINDOW})

    def test_the_refusals_during_a_long_election_are_no_overload(self):
        for _ in range(7):
            self.submit(3 * WINDOW)
            self.answer(1.2, _codec.REJECTED, Reason.NO_LEADER.value.to_bytes(2, "big"))
        for _ in range(21):
            self.answer(0.01)
        self.assertEqual(self.ends, {"applied": 21 * WINDOW})

    def test_after_busy_few_commands_are_outstanding_and_then_more_again(self):
        self.submit(20 * WINDOW)
        self.answer(0, _codec.REJECTED, Reason.BUSY.value.to_bytes(2, "big"))
        sizes = [self.answer(0) for _ in range(20)]
        self.assertEqual((sizes[0], sizes[1], sizes[-1]), (WINDOW, 40, WINDOW))
