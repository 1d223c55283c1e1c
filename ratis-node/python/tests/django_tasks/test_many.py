"""Batches, many tasks at once and the further options of a push, on a real node. DjangoIT starts it and the databases."""

from contextlib import nullcontext, suppress

from asgiref.sync import async_to_sync
from django.db import connections, transaction
from django.tasks import task

from ftqueue.django import after_batch, enqueue_many, once, using
from tests import eventually
from tests.django_tasks import test_backend
from tests.django_tasks.test_backend import WithQueues, sql, work

setUpModule = test_backend.setUpModule

ran = []


@task(backend="plain")
def note(value):
    ran.append(value)


@task(backend="plain")
def fans_out():
    once("fill", fill)


def fill(backend="plain", members=nullcontext):
    with after_batch(note.using(backend=backend), "last") as batch, members():
        enqueue_many(using(note, batch=batch).using(backend=backend), [[1], [2], [3]])
    return batch


async def fill_async():
    with after_batch(note, "last") as batch:
        for value in (1, 2, 3):
            await using(note, batch=batch).aenqueue(value)


def row_count():
    return sum(sql("SELECT count(*) FROM ftq_outbox", alias)[0][0] for alias in connections)


class ManyTest(WithQueues):
    def setUp(self):
        super().setUp()
        self.client.create("default")
        ran.clear()

    def assert_follows_its_members(self):
        eventually(lambda: work("--backend", "plain", "--until-empty") or "last" in ran)
        self.assertEqual((sorted(ran[:-1]), ran[-1]), ([1, 2, 3], "last"))
        ran.clear()

    def test_a_batch_is_filled_in_each_place(self):
        places = {"outside": fill, "once": fans_out.enqueue}
        places["always rows"] = lambda: fill("postgresql")
        places["no rows"] = transaction.atomic(lambda: fill("default"))
        places["async"] = async_to_sync(fill_async)
        for alias in connections:
            places[f"in {alias}"] = transaction.atomic(alias)(fill)
            places[f"members in {alias}"] = lambda alias=alias: fill(members=lambda: transaction.atomic(alias))
        for name, place in places.items():
            with self.subTest(name):
                place()
                self.assert_follows_its_members()

    def test_rows_trickle_into_a_queue_that_is_smaller_than_they(self):
        self.client.configure("default", max_items=2)
        transaction.atomic(fill)()
        self.assert_follows_its_members()

    def test_without_the_outbox_a_batch_that_has_lost_members_stays_open(self):
        self.client.configure("default", max_items=2)
        with self.assertLogs("ftqueue", "ERROR") as logged:
            batch = transaction.atomic(fill)("default")
        self.assertEqual(self.client.batches.show(batch).state, "open")
        self.assertIn("stays open", logged.output[-1])

    def test_a_rollback_drops_the_whole_batch(self):
        with suppress(KeyError), transaction.atomic():
            fill()
            raise KeyError
        self.assertEqual((row_count(), self.client.size("default")), (0, 0))

    def test_a_batch_with_rows_in_two_databases_is_not_closed(self):
        with self.assertRaisesRegex(RuntimeError, "one database"), transaction.atomic("sqlite"):
            fill(members=transaction.atomic)

    def test_many_calls_are_few_pushes_with_their_own_ids(self):
        results = enqueue_many(note, [["x" * 400_000], {"value": "y" * 400_000}, ["z" * 400_000], [4]])
        jobs = [self.client.status("default", each.id) for each in results]
        self.assertEqual([job.body.count(b"y") > 100 for job in jobs], [False, True, False, False])
        with transaction.atomic():
            self.assertEqual(len({each.id for each in enqueue_many(note, ([n] for n in range(10_001)))}), 10_001)
        self.assertEqual(row_count(), 10_001)

    def test_a_wrong_call_stores_none(self):
        self.assertRaisesRegex(TypeError, "too many", enqueue_many, note, [[1], [1, 2]])
        self.assertRaisesRegex(TypeError, "a tuple of arguments", enqueue_many, note, ["text"])
        self.assertRaisesRegex(ValueError, "share one unique key", enqueue_many, using(note, unique="k"), [[1], [2]])
        self.assertEqual((enqueue_many(note, []), self.client.size("default")), ([], 0))

    def test_the_options_reach_the_cluster_directly_and_as_rows(self):
        for place in (nullcontext, transaction.atomic):
            with self.subTest(place.__name__):
                first = using(note, unique=place.__name__, until="done").enqueue("first")
                (running,) = self.client.take("default", lease=60)
                with place():
                    using(note, unique=place.__name__, until="done").enqueue("duplicate")
                    for value in ("old", "new"):
                        using(note, unique="r", replace=True, ttl=3600).enqueue(value)
                eventually(lambda: work("--queue", "urgent", "--until-empty") or not row_count())
                (job,) = (each for each in self.client.items("default") if each.id != first.id)
                self.assertTrue(b"new" in job.body and job.expires_at)
                self.client.ack(running)
                self.client.purge("default")
