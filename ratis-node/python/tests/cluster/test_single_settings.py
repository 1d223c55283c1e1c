"""One setting never changes another, and a worker tells what it changes."""

import threading
from concurrent.futures import ThreadPoolExecutor

from ftqueue._tasks._task_queues import TaskQueues
from tests.cluster.test_jobs import WithJobs


class SingleSettingsTest(WithJobs):
    def test_two_concurrent_changes_are_both_kept(self):
        other = self.connect()
        with ThreadPoolExecutor(1) as pool:
            for pair in range(1, 51):
                first = pool.submit(other.configure, self.jobs, max_deliveries=pair)
                self.client.configure(self.jobs, dead_letters=f"failed-{pair}")
                first.result()
                settings = self.client.details(self.jobs).settings
                self.assertEqual((settings.max_deliveries, settings.dead_letters), (pair, f"failed-{pair}"))

    def test_a_starting_worker_warns_once_that_it_shortens_keep_done(self):
        self.client.push(self.jobs, "a")
        self.client.work(self.jobs, lambda item: item.result("r"), count=1)
        queues = TaskQueues({}, 60)
        queues._clients[None] = self.client
        with self.assertLogs("ftqueue") as logged:
            queues.prepare([self.jobs, self.jobs], threading.Event())
        (line,) = logged.output
        self.assertRegex(line, "^WARNING.*keep_done from 1:00:00 to 0:01:00; .* results are dropped")
