"""One client, from a node of release 0.2.0 through level 2 on this version to the newest level."""

from pathlib import Path
from queue import SimpleQueue

from ftqueue import PermanentFailureError, RejectedError, WorkerFaultError
from tests import LIMIT
from tests.cluster.nodes import WithNodes, ftq


class UpgradeTest(WithNodes):
    def test_a_worker_uses_what_the_level_allows(self):
        self.client = self.connect()
        jobs, results, seen = self.queue(), self.queue(), SimpleQueue()

        def handler(item):
            seen.put(item)
            if item.text == "never":
                raise PermanentFailureError("never")
            if item.text == "retry" and item.deliveries == 1:
                raise OSError("once")
            item.push(results, item.body)

        def broken(item):
            raise WorkerFaultError("no disk")

        def work_at_level_2():
            self.assertRaisesRegex(RejectedError, "NOT_YET", self.client.push, jobs, "a", attributes={"a": "b"})
            self.client.push(jobs, "never", "retry", delay=0.01)
            self.assertEqual(self.client.pop(results, wait=LIMIT), [b"retry"])
            items = [seen.get(timeout=LIMIT) for _ in range(3)]
            self.assertEqual(
                [(item.deliveries, item.queue, item.failure) for item in items], [(n, jobs, None) for n in (1, 1, 2)]
            )
            self.assertEqual(self.client.pop(jobs + ".dead"), [b"never"])

        ended, stop = self.start_worker(jobs, handler, backoff=(0.01, 0.01))
        work_at_level_2()
        ftq("local", "stop")
        ftq("local", "start", "--dir", Path.home() / "cluster")
        work_at_level_2()
        second = self.queue("a", "b")
        self.assertRaises(WorkerFaultError, self.client.work, second, broken)
        self.assertEqual(self.client.take(second)[0].deliveries, 2)
        ftq("cluster", "upgrade")
        self.client.push(jobs, "new", attributes={"a": "b"})
        item = seen.get(timeout=LIMIT)
        self.assertEqual((item.attributes, item.deliveries), ({"a": "b"}, 1))
        stop.set()
        self.assertIsNone(ended.result(LIMIT))
