"""ftqueue.opentelemetry with the real SDK, on real nodes and databases. DjangoIT starts those."""

import asyncio
import json
import logging
import os
from contextlib import contextmanager, suppress

from django.db import connections, transaction
from opentelemetry import baggage, context, trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

import ftqueue.opentelemetry
from ftqueue._wire import _push_hooks
from ftqueue.django import using
from tests import LIMIT, eventually, start_python
from tests.django_tasks import test_backend
from tests.django_tasks.tasks import add, flaky

setUpModule = test_backend.setUpModule

IN_PROCESSES = """
import ftqueue.opentelemetry
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider, export

ftqueue.opentelemetry.instrument()
provider = TracerProvider()
provider.add_span_processor(export.BatchSpanProcessor(export.ConsoleSpanExporter(), schedule_delay_millis=3_600_000))
trace.set_tracer_provider(provider)
ftqueue.connect().work("default", lambda item: None, processes=1, count=1)
"""


def current():
    return trace.get_current_span().get_span_context()


class TracesTest(test_backend.WithQueues):
    def setUp(self):
        super().setUp()
        self.client.create("default")
        self.exporter, provider = InMemorySpanExporter(), TracerProvider()
        provider.add_span_processor(SimpleSpanProcessor(self.exporter))
        self.tracer = provider.get_tracer("test")
        for _ in range(2):
            ftqueue.opentelemetry.instrument(provider)
        self.addCleanup(ftqueue.opentelemetry.uninstrument)

    @contextmanager
    def request(self):
        token = context.attach(baggage.set_baggage("tenant", "acme"))
        with self.tracer.start_as_current_span("request") as span:
            yield span
        context.detach(token)

    def attempts(self):
        return [each for each in self.exporter.get_finished_spans() if each.kind is trace.SpanKind.CONSUMER]

    def paths(self):
        """Returns the names from the root to each attempt."""
        spans = {each.context.span_id: each for each in self.exporter.get_finished_spans()}

        def path(span):
            return f"{path(spans[span.parent.span_id])} > {span.name}" if span.parent else span.name

        return [path(each) for each in self.attempts()]

    def test_a_trace_goes_through_pushes_transactions_and_results(self):
        with self.request():
            self.client.push("default", "parent")
            with self.client.transaction() as steps:
                steps.push("default", "x")
        self.client.work("default", lambda item: item.push("default", "x") if item.body == b"parent" else None, count=3)
        first = "request > default push > default process"
        self.assertEqual(self.paths(), [first, "request > default process", f"{first} > default process"])

    def test_an_async_job_has_its_producers_trace_and_never_that_of_the_worker(self):
        async def main():
            async with ftqueue.connect_async() as client:
                with self.request():
                    await client.push("default", "x")
                with self.tracer.start_as_current_span("worker"):
                    await client.work("default", lambda item: asyncio.sleep(0), count=2)

        self.client.submit(ftqueue.commands.push("default", "x", attributes={"traceparent": "garbage"})).result()
        asyncio.run(main())
        self.assertEqual(self.paths(), ["default process", "request > default push > default process"])

    def test_plain_and_async_tasks_run_in_their_spans_with_the_baggage(self):
        tasks, seen = ftqueue.Tasks(), []
        self.addCleanup(tasks.close)
        inner = tasks.task(name="inner")(lambda: seen.append((current(), baggage.get_baggage("tenant"))))

        @tasks.task(name="outer")
        async def outer():
            inner()
            await inner.enqueue_async()

        with self.request():
            outer.enqueue()
        tasks.work(count=2)
        self.assertEqual(self.paths()[1], "request > default push > outer process > default push > inner process")
        self.assertEqual(seen, [(each.context, "acme") for each in self.attempts()])

    def test_each_failed_attempt_has_a_span_with_its_error_and_its_log_line(self):
        logged, listener = [], logging.Handler()
        listener.emit = lambda record: "ZeroDivision" in record.getMessage() and logged.append((record.levelname, current()))
        logging.getLogger("ftqueue").addHandler(listener)
        self.addCleanup(logging.getLogger("ftqueue").removeHandler, listener)
        self.client.configure("default", max_deliveries=2)
        self.client.push("default", "x")
        self.client.work("default", lambda item: 1 / 0, count=2, backoff=(0.001, 0.001))
        first, second = self.attempts()
        self.assertCountEqual(logged, [("WARNING", first.context), ("ERROR", second.context)])
        self.assertEqual((first.parent, first.status.description), (second.parent, "ZeroDivisionError: division by zero"))

    def test_a_handler_process_exports_its_spans_before_it_ends(self):
        with self.request() as span:
            self.client.push("default", "x")
        out, err = start_python(IN_PROCESSES).communicate(timeout=LIMIT)
        self.assertIn(f"{span.context.trace_id:032x}", out, err)

    def test_a_django_task_has_the_span_of_its_enqueue_also_after_a_later_commit(self):
        with transaction.atomic(), self.request():
            flaky.enqueue(2)
        eventually(lambda: test_backend.work() or len(self.attempts()) == 2)
        self.assertEqual(self.paths(), [f"request > {flaky.module_path} process"] * 2)
        self.assertEqual([each.attributes.get("error.type") for each in self.attempts()], ["JSONDecodeError", None])

    def test_trace_and_attributes_pass_through_the_outbox(self):
        with self.request():
            for backend in ("postgresql", "mysql"):
                using(add.using(backend=backend), attributes={"user": "ü\0"}).enqueue(1)
        with connections["mysql"].cursor() as cursor:
            cursor.execute("SELECT attributes FROM ftq_outbox")
            self.assertCountEqual(json.loads(cursor.fetchone()[0]), ["user", "traceparent", "baggage"])
            cursor.execute("DELETE FROM ftq_outbox")
        with test_backend.running(os.environ["FTQ"], "outbox", "relay", "--database", os.environ["POSTGRES_URL"]):
            eventually(self.bodies)
        self.assertEqual(next(self.client.items("default")).attributes["user"], "ü\0")
        test_backend.work()
        self.assertEqual(self.paths(), [f"request > default push > {add.module_path} process"])

    def test_tracing_breaks_no_push_at_a_limit_and_replaces_no_attribute(self):
        given = [{str(number): "" for number in range(16)}, {"traceparent": "mine"}]
        with self.assertLogs("ftqueue", "WARNING"):
            for attributes in given:
                self.client.push("default", "x", attributes=attributes)
        self.assertEqual([item.attributes for item in self.client.items("default")], given)
        self.client.create("many")
        self.client.work("default", lambda item: [item.push("many", "x") for _ in range(2_000)], count=1)
        self.assertEqual(sum("traceparent" in item.attributes for item in self.client.items("many")), 2_000)

    def test_a_hook_adds_attributes_and_cannot_hide_a_failed_push(self):
        @ftqueue.around_push
        def hook(push):
            push.attributes["to"] = push.queue
            with suppress(ftqueue.RejectedError):
                yield

        self.addCleanup(_push_hooks.hooks.pop, hook)
        ftqueue.opentelemetry.uninstrument()
        add.enqueue(1)
        self.assertEqual(next(self.client.items("default")).attributes, {"to": "default"})
        self.assertRaises(ftqueue.RejectedError, self.client.push, "missing", "x")
        self.assertRaisesRegex(TypeError, "one yield", ftqueue.around_push, print)
