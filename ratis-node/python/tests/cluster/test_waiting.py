"""Finished jobs whose pushes wait, under access control. Java's `WaitingResultsTest` checks the same rules."""

from pathlib import Path

from ftqueue._connection._settings import resolve
from tests import LIMIT, eventually
from tests.cluster.nodes import WithNodes, ftq


class WaitingTest(WithNodes):
    """Runs on the cluster of `test_tls`. A job is a name, and the queues to which it pushes that name."""

    @classmethod
    def setUpClass(cls):
        ftq("access", "grant", "dan", "push,take", "py-*")
        cls.key = ftq("access", "key", "dan")

    def setUp(self):
        self.client, self.handled = self.connect(), []
        self.jobs, self.other, self.results = self.queue(), self.queue(), self.queue()
        self.secret = f"secret-{self.jobs}"
        self.client.create(self.secret)

    def start(self, *queues, repeats=1, **options):
        def forward(item):
            name, *targets = item.text.split()
            self.handled.append(name)
            for each in targets:
                item.push(int(each) if each.isdigit() else each, name * repeats)

        dan = self.connect(resolve().addresses[0], authority=Path.home() / "cluster/certs/admin.pem", access_key=self.key)
        return self.start_worker([self.jobs, self.other, *queues], forward, dan, lease=3600, **options)

    def run_healthy_job(self):
        """The first queue has priority, so this job shows that the worker takes nothing from it."""
        self.client.push(self.other, f"h {self.results}")
        self.assertTrue(self.client.pop(self.results, wait=LIMIT))

    def test_a_hundred_jobs_without_a_right_hold_back_only_their_queue_and_keep_their_order(self):
        self.client.push(self.jobs, *(f"{number} {self.secret}" for number in range(150)))
        with self.assertLogs("ftqueue", "ERROR") as logged:
            self.start()
            self.run_healthy_job()
            # One take may cross the last refusal.
            self.assertIn(waiting := len(self.handled) - 1, (100, 101))
            eventually(lambda: sum(f"ftq access grant dan push {self.secret}" in line for line in logged.output) == waiting)
            ftq("access", "grant", "dan", "push", self.secret)
            eventually(lambda: self.client.size(self.secret) == 150)
        self.assertEqual(sum("takes no more jobs" in line for line in logged.output), 1)
        self.assertEqual((list(map(int, self.client.pop(self.secret, 150))), len(self.handled)), (list(range(150)), 151))

    def test_large_results_reach_the_limit_in_bytes_and_a_stop_stores_their_cause(self):
        self.client.push(self.jobs, *[f"x {self.secret}"] * 30)
        ended, stop = self.start(repeats=1 << 20, grace=0.1)
        self.run_healthy_job()
        self.assertIn(len(self.handled) - 1, (16, 17))
        stop.set()
        ended.result(LIMIT)
        (item,) = self.client.take(self.jobs)
        self.assertEqual(item.deliveries, 1)
        self.assertIn("ftq access grant", item.failure.reason)

    def test_a_small_result_does_not_overtake_a_large_one_at_a_full_queue(self):
        full = self.queue("old")
        self.client.configure(full, max_items=2)
        self.client.push(self.jobs, f"large {full} {full}")
        self.client.push(self.other, f"small {full}")
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.start()
            eventually(lambda: sum("takes no more jobs" in line for line in logged.output) == 2)
        self.assertEqual([self.client.pop(full, wait=LIMIT)[0] for _ in range(4)], [b"old", b"large", b"large", b"small"])
        self.assertEqual(self.handled, ["large", "small"])

    def test_two_lines_do_not_wait_for_each_other(self):
        self.client.configure(self.results, max_items=2)
        self.client.configure(self.other, max_items=1)
        self.client.push(self.jobs, f"s {self.results} {self.results}")
        self.client.push(self.other, f"u {self.results}")
        self.client.push(self.results, f"t {self.other}")
        self.start(self.results, until_empty=True)[0].result(LIMIT)
        self.assertCountEqual(self.handled, "sssuutt")

    def test_oversized_pushes_by_id_block_no_line(self):
        target = self.client.create(self.results)
        self.client.configure(target, max_items=2)
        self.client.push(self.jobs, f"large {target} {target} {target}", f"small {target}")
        self.start(until_empty=True)[0].result(LIMIT)
        self.assertEqual(self.client.pop(target, 9), [b"small"])
