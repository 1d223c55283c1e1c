"""No push vanishes: each place from which a framework lets a program push, in each kind of run. Each cell counts its jobs."""

import os
from collections import Counter
from itertools import product
from typing import NamedTuple

from ftqueue import WorkerFaultError, testing

SUCCEEDS, ROLLS_BACK, FAILS_LATER = "succeeds", "rolls back", "fails after the commit"
KILLED = "is killed after the commit"


class Cell(NamedTuple):
    """`call` is "item" for a push through the item. `first_run` says how the job's first run ends."""

    place: str
    call: str
    autocommit: bool
    once: bool
    first_run: str

    def jobs(self):
        """Without once, the retry commits a second transaction, and enqueues its task again."""
        return 2 if self.call != "item" and not self.once and self.first_run == FAILS_LATER else 1


def cells(places, calls, autocommit):
    return [Cell(*each) for each in product(places, calls, [autocommit], (False, True), (SUCCEEDS, ROLLS_BACK, FAILS_LATER))]


class PushTable:
    """For a subclass of `Cases`. The body of each pushed job names its cell."""

    def run_cells(self, table, transact, **options):
        """Runs a job for each cell. `transact(item, cell, end)` runs its transaction, and calls `end` last inside it."""

        def handler(item):
            cell = table[int(item.text)]

            def fail_if(first_run):
                if cell.first_run == first_run and item.deliveries == 1:
                    raise OSError("on purpose")

            transact(item, cell, lambda: fail_if(ROLLS_BACK))
            fail_if(FAILS_LATER)
            if cell.first_run == KILLED and item.deliveries == 1:
                os._exit(1)

        ids = self.client.push(self.queue, *map(str, range(len(table))), ids=True).ids
        runs = sum(1 if cell.first_run == SUCCEEDS else 2 for cell in table)
        self.client.work(self.queue, handler, count=runs, backoff=(0.001, 0.001), **options)
        ends = [self.client.status(self.queue, each) for each in ids]
        self.assertEqual([(table[int(each.body)], each.failure) for each in ends if each.state != "done"], [])

    def assert_counts(self, table, further_bodies=()):
        counts = Counter(map(int, [*(each.body for each in self.client.items("next")), *further_bodies]))
        wrong = [f"{cell} has {counts[number]} jobs" for number, cell in enumerate(table) if counts[number] != cell.jobs()]
        self.assertFalse(wrong, "\n" + "\n".join(wrong))

    def assert_refused(self, cause, transact):
        """For the cells of once with the wrong autocommit."""
        with self.assertRaisesRegex(WorkerFaultError, cause):
            testing.call(transact, "")
