"""The key has the milliseconds of the wire, as in every other client, although `pushed_at` is made from a float."""

import random
import unittest

from ftqueue._wire import _replies
from ftqueue.items import Item, Lease


class IdempotencyKeyTest(unittest.TestCase):
    def test_every_time_until_the_year_2200_is_exact(self) -> None:
        for millis in [0, 1, *random.Random(1).sample(range(7_258_118_400_000), 10_000)]:
            item = Item(b"", Lease(3, 7, 1), "3-7.9f", "jobs", 1, {}, _replies._time(millis.to_bytes(8, "big")), None)
            self.assertEqual(item.idempotency_key, f"3-7.9f@{millis}")
