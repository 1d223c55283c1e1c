"""Workers of two versions agree on the schedules. The tests run their rounds."""

import time

from ftqueue._tasks._periodic import ABANDONED_AFTER_ROUNDS, Periodic, Schedules
from tests import LIMIT, eventually
from tests.applications.project import WithProject


class PeriodicTest(WithProject):
    def worker(self, **hours):
        declared = [Periodic(f"{self.queue}.{name}", self.queue, b"", f"0 {hour} 1 1 *", "", 0) for name, hour in hours.items()]
        schedules = Schedules(self.client, [self.queue], declared)
        schedules.declare()
        return schedules

    def hours(self):
        return {each.name.partition(".")[2]: int(each.cron.split()[1]) for each in self.schedules()}

    def rounds(self, *workers):
        """Returns each state that the schedules go through, in more rounds than any decision takes."""
        states = [self.hours()]
        for worker in workers * (ABANDONED_AFTER_ROUNDS + 2):
            worker.run_round()
            if (now := self.hours()) != states[-1]:
                states.append(now)
        return states

    def test_an_old_worker_neither_reverts_nor_removes_and_its_own_schedule_goes_after_it(self):
        old, new = self.worker(changed=1, dropped=2), [self.worker(changed=3, added=4) for _ in range(2)]
        restarted, both = self.worker(changed=1, dropped=2), {"changed": 3, "dropped": 2, "added": 4}
        self.assertEqual(self.rounds(old, *new, restarted), [both])
        self.assertEqual(self.rounds(*new), [both, {"changed": 3, "added": 4}])

    def test_a_rollback_takes_effect_when_the_new_workers_are_gone(self):
        self.worker(changed=1)
        self.worker(changed=3, added=4)
        self.assertEqual(self.rounds(self.worker(changed=1)), [{"changed": 3, "added": 4}, {"changed": 1}])

    def test_only_declared_schedules_of_the_workers_queues_are_removed(self):
        self.client.add_schedule(f"{self.queue}.manual", self.queue, "", cron="0 5 1 1 *")
        self.worker(last=1)
        self.assertEqual(self.rounds(Schedules(self.client, ["other"], [])), [{"manual": 5, "last": 1}])
        self.assertEqual(self.rounds(self.worker())[-1], {"manual": 5})

    def test_confirmations_neither_move_nor_repeat_due_times_and_runs_do_not_pile_up(self):
        declared = [Periodic(f"{self.queue}.{every}", self.queue, b"", "", "", every) for every in (1, 366 * 86_400)]
        worker, due = Schedules(self.client, [self.queue], declared), []
        worker.declare()
        rare = self.schedules()[1]

        def after_a_round():
            worker.run_round()
            time.sleep(0.1)
            return self.schedules()[0].next_times[0]

        for _ in range(2):
            eventually(lambda: after_a_round() and self.client.size(self.queue))
            pushed = after_a_round()
            eventually(lambda pushed=pushed: (after_a_round() - pushed).total_seconds() >= 2)
            (waiting,) = self.client.take(self.queue, 10, lease=1000)
            due.append(waiting.attributes["scheduled_for"])
        self.assertLess(*due)
        self.assertEqual(self.schedules()[1].next_times, rare.next_times)

    def test_the_schedule_of_another_application_or_an_operator_is_not_taken_over(self):
        name, other = f"{self.queue}.cleanup", f"{self.queue}-other"
        self.client.create(other)
        self.client.add_schedule(name, other, "", cron="0 5 1 1 *")
        self.assertRaisesRegex(ValueError, "another job has this name", self.worker, cleanup=1)
        theirs = Schedules(self.client, [other], [Periodic(name, other, b"", "0 5 1 1 *", "", 0)])
        theirs.declare()
        with self.assertLogs("ftqueue", "ERROR"):
            ours = self.worker(cleanup=1)
        self.assertEqual(self.rounds(theirs, ours), [{}])
        self.assertEqual(self.rounds(ours), [{}, {"cleanup": 1}])

    def test_a_run_without_overlap_waits_for_the_previous_one_also_when_its_queue_becomes_fair(self):
        worker = Schedules(self.client, [self.queue], [Periodic(f"{self.queue}.a", self.queue, b"", "", "", 1, overlap=False)])
        worker.declare()
        for _ in ("ordered", "fair"):
            (running,) = self.client.take(self.queue, lease=1000, wait=LIMIT)
            eventually(lambda: len(list(self.client.items(self.queue))) == 2)
            self.assertEqual(self.client.take(self.queue), [])
            self.client.ack(running)
            self.client.configure(self.queue, fair=True)
            worker.run_round()

    def test_the_digest_of_a_definition_is_that_of_0_6_0(self):
        self.assertEqual(Periodic("report", "q", b"{}", "0 3 * * *", "", 0).digest, "f6cc879a2f")

    def test_a_reloading_worker_removes_at_once(self):
        self.worker(deleted=1)
        Schedules(self.client, [self.queue], [], overrule=True).declare()
        self.assertEqual(self.hours(), {})

    def test_a_pause_outlasts_restarts_new_versions_and_the_absence_of_its_workers(self):
        name = f"{self.queue}.report"
        self.worker(report=1)
        self.assertEqual([self.client.pause_schedule(name) for _ in range(2)], [True, False])
        self.assertEqual(self.rounds(self.worker(report=1)), [{"report": 1}])
        self.assertEqual(self.rounds(self.worker()), [{"report": 1}])
        self.assertEqual(self.rounds(self.worker(report=2)), [{"report": 2}])
        self.assertEqual([(each.paused, each.next_times) for each in self.schedules()], [(True, ())])
        self.assertTrue(self.client.resume_schedule(name))
        self.assertEqual(self.rounds(self.worker())[-1], {})

    def test_a_schedule_that_the_cluster_has_lost_comes_back(self):
        worker = self.worker(report=1)
        self.client.remove_schedule(f"{self.queue}.report")
        self.assertEqual(self.rounds(worker), [{}, {"report": 1}])
