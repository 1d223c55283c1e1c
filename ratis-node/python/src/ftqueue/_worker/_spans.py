"""Where a tracer joins the worker. `ftqueue.opentelemetry` has the only one."""

from contextlib import AbstractContextManager, nullcontext

from ._run import Run


class Tracer:
    """Does nothing. Any thread may call it."""

    def attempt(self, run: Run) -> AbstractContextManager[None]:
        """Surrounds one call of a handler, in its thread or task, and sets `run.span_context`."""
        return nullcontext()

    def flush(self) -> None:
        """Exports the ended spans, since a handler process can end without its exit handlers. Blocks for a bounded time."""


tracer = Tracer()
