"""Each command is executed at most once and in order, and ends in one of three ways."""

import asyncio
import random
from functools import partial
from unittest import mock

import ftqueue
from ftqueue import FtqError, OutcomeUnknownError, Reason, RejectedError, UnavailableError, commands
from ftqueue._connection import _dispatcher, _session
from ftqueue._wire import _codec
from tests import LIMIT, eventually
from tests.unit.fake import DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, SAY_NOTHING, WithFakeNodes, once


def push_all(client, count):
    """Submits pushes without waiting between them, and returns the error of each, or None."""
    futures = [client.submit(commands.push("q", str(i))) for i in range(count)]
    return [future.exception(LIMIT) for future in futures]


def numbers(count):
    return [str(i) for i in range(count)]


class RequestTest(WithFakeNodes):
    def setUp(self):
        self.fake = self.cluster()
        self.client = self.connect(*self.fake.nodes)

    def impatient_client(self):
        """Returns a client with an open session and one executed command, whose later requests end after 0.3 seconds."""
        self.client.push("q", "first")
        self.client._engine().dispatcher._timeout = 0.3
        return self.client

    def with_usual_timeout(self):
        self.fake.script = lambda attempt: None
        self.client._engine().dispatcher._timeout = LIMIT

    def test_the_pause_grows_while_the_cluster_is_busy(self):
        client, attempts = self.impatient_client(), []
        self.fake.script = lambda attempt: attempts.append(attempt) or Reason.BUSY
        self.assertRaises(FtqError, client.push, "q", "refused")
        self.assertLess(len(attempts), 10)

    def test_a_command_behind_a_full_window_is_shed_only_after_one_was_late(self):
        session, errors = _session.Session(), []
        session.id = _codec.POSITION.pack(5, 0)
        for deadline in [1] * _session.MAX_OUTSTANDING + [2, 9]:
            session.unsent.append(
                _session.Request(_codec.COMMAND, commands.push("q", "a"), lambda _, error: errors.append(error))
            )
            session.unsent[-1].deadline = deadline
            session.next_to_send()
        session.shed_if_full(3)
        self.assertEqual(errors, [])
        session.outstanding[0].deadline = 0
        for request in session.outstanding:
            request.in_flight = True
        session.expire(0, _session.Refusal(Reason.NO_LEADER, ""))
        errors.clear()
        session.shed_if_full(3)
        self.assertEqual(([error.reason for error in errors], len(session.unsent)), ([Reason.BUSY], 1))

    def test_any_single_fault_leaves_each_command_executed_once_and_in_order(self):
        for fault in (DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, *(reason for reason in Reason if reason.retryable)):
            with self.subTest(fault):
                fake = self.cluster()
                fake.script = once(fault, 3)
                self.assertEqual(push_all(self.connect(*fake.nodes), 10), [None] * 10)
                self.assertEqual((fake.items(), fake.opened), (numbers(10), 1))

    def test_a_read_sees_the_commands_before_it_and_none_after_it(self):
        for fault in (None, Reason.BUSY, DROP):
            with self.subTest(fault):
                fake = self.cluster()
                faults = {_codec.READ: fault, _codec.COMMAND: fault}
                fake.script = lambda attempt, faults=faults: faults.pop(attempt.kind, None)
                client = self.connect(*fake.nodes)
                sent = [client.submit(each) for _ in range(5) for each in (commands.push("q", "a"), commands.size("q"))]
                client.submit(commands.push("q", "a"))
                self.assertEqual([*(each.result(LIMIT) for each in sent[1::2]), client.size("q")], [1, 2, 3, 4, 5, 6])

    def test_requests_after_an_unanswered_read_end_at_their_own_deadline(self):
        client = self.impatient_client()
        self.fake.script = lambda attempt: SAY_NOTHING
        sent = [client.submit(commands.size("q")) for _ in range(5000)]
        self.assertEqual({type(each.exception(LIMIT)) for each in sent}, {UnavailableError})
        self.with_usual_timeout()
        self.assertEqual(client.push("q", "second").ready, 2)

    def test_pops_and_takes_keep_their_place_among_concurrent_commands(self):
        async def main(address):
            async with ftqueue.connect_async(address) as client:
                calls = [client.pop("q"), client.push("q", "a"), client.take("q"), client.push("q", "b"), client.take("q", 0)]
                return await asyncio.gather(*calls, client.take("q"), client.purge("q"), return_exceptions=True)

        self.fake.reply_to = lambda command: bytes(8)
        self.assertIsInstance(asyncio.run(main(self.fake.nodes[0].address))[4], ValueError)
        self.assertEqual([each[0] for each in self.fake.executed], [0x04, 0x03, 0x12, 0x03, 0x12, 0x05])

    def test_at_most_256_commands_are_unacknowledged(self):
        self.assertEqual(push_all(self.client, 1000), [None] * 1000)
        self.assertLessEqual(max(each.number - each.acknowledged for each in self.fake.commands()), 256)

    def test_a_final_rejection_before_the_log_frees_its_number(self):
        self.fake.script = once(Reason.NO_SPACE, 3)
        errors = push_all(self.client, 6)
        self.assertEqual([error and error.reason for error in errors], [None, None, Reason.NO_SPACE, None, None, None])
        self.assertEqual((self.fake.items(), self.fake.opened), (["0", "1", "3", "4", "5"], 1))

    def test_a_rejection_after_a_lost_attempt_is_not_reported_as_one(self):
        client, faults = self.impatient_client(), [EXECUTE_AND_SAY_UNKNOWN]
        self.fake.script = lambda attempt: faults.pop() if faults else Reason.NO_SPACE
        self.assertRaises(OutcomeUnknownError, client.push, "q", "second")
        self.with_usual_timeout()

    def test_an_unknown_outcome_can_be_asked_for_and_later_commands_use_a_new_session(self):
        client = self.impatient_client()
        self.fake.script = lambda attempt: EXECUTE_AND_SAY_UNKNOWN
        with self.assertRaisesRegex(OutcomeUnknownError, r"request 1-0\.2 is unknown") as raised:
            client.push("q", "second")
        self.with_usual_timeout()
        client.push("q", "third")
        client.close()
        other = self.connect(*self.fake.nodes)
        self.assertEqual(other.ask(raised.exception.request_id, raised.exception.command).ready, 2)
        self.assertEqual((self.fake.items(), list(self.fake.sessions)), (["first", "second", "third"], [1]))

    def test_asking_in_a_session_that_is_gone_is_unknown(self):
        with self.assertRaises(OutcomeUnknownError) as raised:
            self.client.ask("77-0.1", commands.push("q", "a"))
        self.assertIs(raised.exception.reason, Reason.SESSION_EXPIRED)
        self.assertRaisesRegex(ValueError, "such as 5-0.2", self.client.ask, "77", commands.push("q", "a"))

    def test_a_command_that_was_only_refused_is_not_executed_and_its_number_is_used_again(self):
        client = self.impatient_client()
        self.fake.script = lambda attempt: Reason.BUSY
        # The timeout may fall on a moment at which an attempt is in flight; one long pause between attempts rules that out.
        with mock.patch.object(_dispatcher, "_RETRY_SECONDS", 1000), self.assertRaisesRegex(RejectedError, "BUSY"):
            client._engine().dispatcher._timeout = 1.5
            client.push("q", "refused")
        self.with_usual_timeout()
        client.push("q", "second")
        self.assertEqual((self.fake.items(), self.fake.opened), (["first", "second"], 1))

    def test_without_a_node_an_operation_is_unavailable(self):
        self.fake.nodes[0].stop()
        client = self.connect(*self.fake.nodes, timeout=0.2)
        self.assertRaisesRegex(UnavailableError, self.fake.nodes[0].address, client.push, "q", "a")
        self.assertRaises(UnavailableError, client.size, "q")

    def test_an_evicted_session_is_replaced_unless_an_attempt_was_lost(self):
        self.client.push("q", "first")
        self.fake.sessions.clear()
        self.assertEqual(push_all(self.client, 3), [None] * 3)
        self.assertEqual(self.fake.items(), ["first", "0", "1", "2"])
        self.fake.sessions.clear()
        self.fake.script = once(DROP, 4)
        self.assertRaisesRegex(OutcomeUnknownError, "SESSION_EXPIRED", self.client.push, "q", "lost")
        self.assertEqual(self.client.push("q", "last").ready, 5)

    def test_a_refused_session_refuses_the_commands_that_wait_for_it(self):
        self.fake.script = lambda attempt: Reason.LIMIT_EXCEEDED
        self.assertRaisesRegex(RejectedError, "LIMIT_EXCEEDED", self.client.push, "q", "a")

    def test_lost_answers_to_open_leak_a_bounded_number_of_sessions(self):
        self.fake.script = lambda attempt: EXECUTE_AND_SAY_UNKNOWN
        with mock.patch.object(_dispatcher, "_SESSIONS_AT_ONCE", 3):
            self.assertRaisesRegex(RejectedError, "too many sessions", self.connect(*self.fake.nodes, timeout=2).push, "q", "a")
        self.assertEqual(self.fake.opened, 3)

    def test_without_a_leader_only_an_answered_opening_counts_as_a_session(self):
        self.fake.leader = None
        self.fake.script = lambda attempt: DROP if len(self.fake.attempts) < 6 else None
        with mock.patch.object(_dispatcher, "_SESSIONS_AT_ONCE", 3), mock.patch.object(_dispatcher, "_SECONDS_PER_SESSION", 3600):
            self.assertEqual(self.client.push("q", "a").ready, 1)
            self.fake.script = lambda attempt: EXECUTE_AND_SAY_UNKNOWN
            self.assertRaisesRegex(RejectedError, "too many sessions", self.connect(*self.fake.nodes, timeout=2).push, "q", "a")
        self.assertEqual(self.fake.opened, 4)

    def test_an_idle_session_is_kept_alive(self):
        with mock.patch.object(_dispatcher, "_KEEP_ALIVE_SECONDS", 0.02):
            self.client.push("q", "a")
            eventually(lambda: any(each.kind == _codec.KEEP_ALIVE and each.session == 1 for each in self.fake.attempts))

    def test_a_call_that_the_level_lacks_is_sent_once_and_raises_the_rejection(self):
        self.fake.script = lambda attempt: Reason.NOT_YET if attempt.command else None
        for call in (partial(self.client.take, "q"), partial(self.client.configure, "q", max_deliveries=3)):
            self.assertRaisesRegex(RejectedError, "^NOT_YET: as the test says$", call)
        self.assertEqual([each.command[0] for each in self.fake.attempts if each.command], [0x12, 0x19])

    def test_a_reply_that_cannot_be_decoded_fails_only_its_operation(self):
        self.assertRaisesRegex(FtqError, "executed, but its reply", self.client.qPop, 1)
        self.assertEqual(self.client.push("q", "a").ready, 2)

    def test_close_waits_for_submitted_commands_and_refuses_later_ones(self):
        futures = [self.client.submit(commands.push("q", each)) for each in numbers(300)]
        self.client.close()
        self.assertEqual((futures[-1].result(0).ready, self.fake.sessions), (300, {}))
        self.assertRaisesRegex(UnavailableError, "closed", self.client.push, "q", "a")

    def test_close_ends_a_command_without_an_answer_as_unknown_and_keeps_its_session(self):
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.number else None
        future = self.client.submit(commands.push("q", "a"))
        eventually(self.fake.commands)
        with mock.patch("ftqueue._connection._engine._CLOSE_SECONDS", 0.1):
            self.client.close()
        self.assertIsInstance(future.exception(0), OutcomeUnknownError)
        self.assertEqual(list(self.fake.sessions), [1])

    def test_what_is_reported_is_true_under_random_faults(self):
        faults = [DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, Reason.BUSY, Reason.NO_LEADER, Reason.NO_SPACE, "evict"]
        for seed in range(12):
            fake, chance = self.cluster(2), random.Random(seed)

            def script(attempt, fake=fake, chance=chance):
                fault = chance.choice(faults) if attempt.number and chance.random() < 0.03 else None
                return fake.sessions.clear() if fault == "evict" else fault

            fake.script = script
            client = self.connect(*fake.nodes)
            errors = dict(zip(numbers(40), push_all(client, 40), strict=True))
            with self.subTest(seed=seed):
                self.assertEqual(len(set(fake.items())), len(fake.items()))
                known = [item for item in fake.items() if not isinstance(errors[item], OutcomeUnknownError)]
                self.assertEqual(known, [item for item, error in errors.items() if error is None])
