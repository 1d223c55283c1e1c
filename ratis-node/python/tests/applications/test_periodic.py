"""Workers of two versions agree on the schedules. The tests run their rounds."""

from ftqueue._periodic import ABANDONED_AFTER_ROUNDS, Periodic, Schedules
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

    def test_a_schedule_that_the_cluster_has_lost_comes_back(self):
        worker = self.worker(report=1)
        self.client.remove_schedule(f"{self.queue}.report")
        self.assertEqual(self.rounds(worker), [{}, {"report": 1}])
