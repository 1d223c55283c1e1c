"""The cases of `run-rules.txt` and `secrets.txt`, which Java's worker follows too."""

import os
import unittest
from pathlib import Path
from unittest import mock

from ftqueue import Lease, PermanentFailureError, Reason, RejectedError, commands
from ftqueue._connection._failures import describe, portable
from ftqueue._worker import _causes
from ftqueue._worker._rules import Cause, Deliveries, Phase, Wait, decide, limit_millis, most_jobs

CASES = Path(__file__).parents[3] / "client/src/test/resources"


def rows(columns, table="run-rules.txt"):
    lines = [line.split("|") for line in (CASES / table).read_text().splitlines() if not line.startswith("#")]
    return [[cell.strip() for cell in line] for line in lines if len(line) == columns]


def decision(cause, worker, counted=1, uncounted=0, backoff=2000, waited=0, run=0, asked=None, excused=False, futile=False):
    job = Deliveries(counted, uncounted, lambda count: count * backoff, asked, excused)
    action, delay = decide(Cause[cause], Phase[worker], job, Wait(waited, run, futile))
    return f"{action.name} {delay}"


class RulesTest(unittest.TestCase):
    def test_each_case_gets_its_decision(self):
        self.assertEqual({row[0] for row in rows(4)}, set(Cause.__members__))
        for cause, worker, words, expected in rows(4):
            state = {name: int(value or 1) for name, _, value in (word.partition("=") for word in words.split())}
            self.assertEqual(decision(cause, worker, **state), expected, (cause, worker, words))

    def test_expired_leases_limit_the_jobs_of_the_process(self):
        self.assertTrue(rows(5))
        for slots, expired, last, *expected in rows(5):
            most = most_jobs(int(slots), int(expired), last == "yes")
            self.assertEqual([str(most), str(limit_millis(int(expired))) if most else ""], expected, (slots, expired, last))

    def test_a_failure_has_no_secret_also_after_it_has_left_its_process(self):
        self.assertTrue(rows(3, "secrets.txt"))
        for variable, text, stored in rows(3, "secrets.txt"):
            with mock.patch.dict(os.environ, [variable.replace("\\n", "\n").split("=", 1)], clear=True):
                raised = PermanentFailureError(text)
                self.assertEqual((describe(raised), describe(portable(raised))), (stored, stored), variable)

    def test_each_refusal_gets_its_cause(self):
        self.assertTrue(rows(3))
        for reason, *expected in rows(3):
            error, request = RejectedError(Reason[reason], "no"), commands.ack(Lease(1, 1, 1))
            self.assertEqual(
                [_causes.of_refusal(error, request, [], checkpoint).name for checkpoint in (False, True)], expected, reason
            )
