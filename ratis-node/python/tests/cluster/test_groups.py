"""Fair queues, through the blocking and the asyncio client."""

import asyncio
import runpy
from datetime import timedelta

import ftqueue
from ftqueue import RejectedError
from tests import LIMIT, REPOSITORY
from tests.cluster.nodes import WithNodes


class FairQueueTest(WithNodes):
    def setUp(self):
        self.client = self.connect()

    def test_tenants_take_turns_within_their_limits(self):
        client, jobs = self.client, self.queue()
        client.configure(jobs, fair=True, group_max_leased=2, group_max_items=4)
        client.push(jobs, "a1", "a2", "a3", "a4", group="ann")
        self.assertRaisesRegex(RejectedError, "^LIMIT_EXCEEDED: group 'ann'", client.push, jobs, "a5", group="ann")
        client.push(jobs, "b1", group="bob")
        self.assertEqual([item.text for item in client.take(jobs, 9)], ["a1", "b1", "a2"])
        listed = [(each.group, each.ready, each.leased, each.held_by) for each in client.groups(jobs)]
        self.assertEqual(listed, [("ann", 2, 2, "max_leased"), ("bob", 0, 1, None)])
        self.assertEqual(client.details(jobs).groups, 2)
        self.assertRaisesRegex(RejectedError, "^QUEUE_NOT_EMPTY", client.configure, jobs, fair=False)
        client.set_group(jobs, "ann", max_leased=0)
        self.assertEqual([item.text for item in client.take(jobs, 9)], ["a3", "a4"])

    def test_results_that_exceed_the_limit_of_their_group_do_not_block_the_worker(self):
        jobs, results = self.queue("big", "good"), self.queue()
        self.client.configure(results, fair=True, group_max_items=2)

        def handler(item):
            for group in ("ann", "ann", "ann" if item.text == "big" else "bob"):
                item.push(results, item.text, group=group)

        self.start_worker(jobs, handler)
        self.assertEqual(self.client.pop(results, 9, wait=LIMIT), [b"good"] * 3)

    def test_one_tenant_is_paused_listed_retried_moved_and_purged(self):
        client, jobs, parked = self.client, self.queue(), self.queue()
        client.configure(jobs, fair=True)
        client.push(jobs, *map(str, range(600)), group="t1")
        client.push(jobs, "t1", "other", group="t12")
        for item in client.take(jobs, 2):
            client.reject(item)
        self.assertEqual([client.pause_group(jobs, "t1") for _ in range(2)], [True, False])
        self.assertEqual([(each.held_by, each.overridden) for each in client.groups(jobs)], [("paused", False), (None, False)])
        self.assertEqual([item.text for item in client.take(jobs, 9)], ["other"])
        self.assertEqual([item.group for item in client.items(jobs, group="t1")], ["t1"] * 600)
        self.assertEqual(client.retry_group(jobs, "t1"), 1)
        self.assertEqual(client.move_group(jobs, "t1", to=parked), 600)
        client.push(jobs, *["later"] * 300, group="t1", delay=3600)
        self.assertEqual(client.purge_group(jobs, "t1"), 300)
        self.assertTrue(client.resume_group(jobs, "t1"))
        self.assertEqual([(item.group, item.state) for item in client.items(jobs)], [("t12", "leased"), ("t12", "dead")])
        self.assertEqual([client.retry_group(f"{jobs}.dead", group) for group in ("t1", "t12")], [0, 1])
        self.assertEqual([item.state for item in client.items(jobs)], ["leased", "ready"])

    def test_the_error_of_a_death_says_whether_the_group_waits(self):
        def reject(item):
            raise ftqueue.PermanentFailureError("no such account")

        for settings, waits in (({"skip_dead": False}, True), ({"skip_dead": True}, False), ({"fair": True}, False)):
            with self.subTest(settings):
                jobs = self.queue()
                self.client.configure(jobs, **settings)
                self.client.push(jobs, "a", group="ann")
                with self.assertLogs("ftqueue", "ERROR") as logged:
                    self.client.work(jobs, reject, until_empty=True)
                (dead,) = self.client.items(jobs)
                note = f"its group 'ann' now waits for it: run 'ftq queue retry {jobs} {dead.id}'"
                self.assertEqual([note in line for line in logged.output], [waits])

    def test_a_worker_that_ends_at_paused_groups_says_so(self):
        jobs = self.queue()
        self.client.configure(jobs, fair=True)
        self.client.push(jobs, "a", group="t1")
        self.client.pause_group(jobs, "t1")
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work(jobs, self.fail, until_empty=True)
        self.assertEqual(["is in a paused group" in line for line in logged.output], [True])

    def test_tasks_that_a_task_enqueues_keep_its_tenant(self):
        jobs, seen = self.queue(), []
        self.client.configure(jobs, fair=True, keep_done=60)
        tasks = ftqueue.Tasks(timeout=LIMIT)
        self.addCleanup(tasks.close)

        @tasks.task(queue=jobs, name="step")
        def step(name):
            seen.append(name)
            if name == "first":
                with step.after_batch(jobs, "follow-up") as batch:
                    step.using(batch=batch).enqueue("member")
                step.using(group="bob").enqueue("own")

        step.using(group="ann").enqueue("first")
        tasks.work(count=4, same_group=True)
        groups = [item.group for item in self.client.items(jobs, state="done")]
        expected = {"first": "ann", "member": "ann", "follow-up": "ann", "own": "bob"}
        self.assertEqual(dict(zip(seen, groups, strict=True)), expected)

    def test_in_the_example_a_quiet_tenant_overtakes_the_flood_only_in_a_fair_queue(self):
        example = runpy.run_path(str(REPOSITORY / "conf/python/tenants.py"))
        plain, fair = (example["measure"](self.client, fair, flood=80, rounds=1) for fair in (False, True))
        places = [[job[0] for job in jobs].index("bob") for jobs in (plain, fair)]
        self.assertGreater(places[0], 40)
        self.assertLess(places[1], 40)
        self.assertEqual(example["page"](plain, fair).count("<circle"), 2 * 83)

    def test_overrides_with_asyncio(self):
        jobs = self.queue()

        async def run():
            async with ftqueue.connect_async() as client:
                await client.configure(jobs, fair=True)
                await client.set_group(jobs, "é", rate=3, per=60, priority=1)
                (group,) = await client.groups(jobs, group="é")
                self.assertEqual((group.rate, group.per, group.priority, group.overridden), (3, timedelta(minutes=1), 1, True))
                self.assertEqual([await client.unset_group(jobs, "é") for _ in range(2)], [True, False])
                await client.push(jobs, *["a"] * 300, group="é")
                self.assertEqual(await client.purge_group(jobs, "é"), 300)
                self.assertEqual(await client.groups(jobs), [])

        asyncio.run(run())
