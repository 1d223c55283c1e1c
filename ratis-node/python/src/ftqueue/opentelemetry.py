"""Continues traces from each push to the attempts of its job. Only this module needs the package opentelemetry-api."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import Context

from ._connection._failures import describe, stack_of
from ._wire import _push_hooks, _task_bodies
from ._worker import _spans
from ._worker._run import Run

try:
    from opentelemetry import context, propagate, trace
except ImportError as missing:
    raise ImportError("ftqueue.opentelemetry needs OpenTelemetry; run: pip install opentelemetry-sdk") from missing

__all__ = ["instrument", "uninstrument"]

_FLUSH_MILLIS = 2_000
_MOST_NAME_CHARACTERS = 200


def instrument(tracer_provider: trace.TracerProvider | None = None) -> None:
    """Traces all clients, workers and tasks of this process, with this provider (default: the global one, also if set later).

    Call it in producers and workers. A second call replaces the first.
    """
    uninstrument()
    _spans.tracer = tracer = _Tracer(tracer_provider)
    _push_hooks.around_push(tracer.push)


def uninstrument() -> None:
    """Undoes `instrument`, if that was called."""
    if isinstance(_spans.tracer, _Tracer):
        del _push_hooks.hooks[_spans.tracer.push]
    _spans.tracer = _spans.Tracer()


class _Tracer(_spans.Tracer):
    def __init__(self, provider: trace.TracerProvider | None) -> None:
        self._provider, self._tracer = provider, trace.get_tracer("ftqueue", tracer_provider=provider)

    def push(self, push: _push_hooks.OutgoingPush) -> Iterator[None]:
        if "traceparent" in push.attributes:
            yield
        elif push.deferred:
            # No span: nothing is sent now, and a job's many pushes fit one command only if their attributes are equal.
            propagate.inject(push.attributes)
            yield
        else:
            attributes = _attributes(push.queue, "send")
            span = self._tracer.start_span(f"{push.queue} push", kind=trace.SpanKind.PRODUCER, attributes=attributes)
            with _current(span, context.get_current()):
                propagate.inject(push.attributes)
                try:
                    yield
                except Exception as error:
                    _record(span, error)
                    raise

    @contextmanager
    def attempt(self, run: Run) -> Iterator[None]:
        item = run.item
        # From an empty context, so that a job without a trace does not join a span that surrounds the worker.
        parent = propagate.extract(item.attributes, context.Context())
        name = _task_bodies.task_of(item.body)[:_MOST_NAME_CHARACTERS] or item.queue
        attributes = _attributes(item.queue, "process") | {"messaging.message.id": item.id, "ftqueue.delivery": item.deliveries}
        span = self._tracer.start_span(f"{name} process", parent, trace.SpanKind.CONSUMER, attributes)
        with _current(span, parent):
            run.span_context = Context()
            run.span_context.run(context.attach, context.get_current())
            try:
                yield
            except BaseException as error:
                # A deployment or a cancellation is no error of the job.
                if not run.withdrawn:
                    _record(span, run.failure[0] if run.failure else error)
                raise

    def flush(self) -> None:
        # Only the SDK's provider has this method.
        if flush := getattr(self._provider or trace.get_tracer_provider(), "force_flush", None):
            with suppress(Exception):
                flush(_FLUSH_MILLIS)


@contextmanager
def _current(span: trace.Span, parent: context.Context) -> Iterator[None]:
    """Makes the span and the parent's baggage current for a block, and then ends the span."""
    token = context.attach(trace.set_span_in_context(span, parent))
    try:
        yield
    finally:
        context.detach(token)
        span.end()


def _attributes(queue: object, operation: str) -> dict[str, str | int]:
    return {"messaging.system": "ftqueue", "messaging.destination.name": str(queue), "messaging.operation.type": operation}


def _record(span: trace.Span, error: BaseException) -> None:
    """Unlike `record_exception`, this hides access keys."""
    kind, line = type(error).__qualname__, describe(error)
    span.set_status(trace.StatusCode.ERROR, line)
    span.set_attribute("error.type", kind)
    span.add_event("exception", {"exception.type": kind, "exception.message": line, "exception.stacktrace": stack_of(error)})
