"""Passes the W3C trace context of an item on to its results, unless it would exceed a limit."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .. import commands
from ..commands import Command
from ._pushes import merged
from ._serials import MOST_STEPS


@dataclass(repr=False)
class _Traced(Command[Any]):
    plain: Command[Any] | None = None


def traced(of_item: Mapping[str, str], build: Callable[..., Command[Any]], /, *args: Any, **options: Any) -> Command[Any]:
    """Builds a push. It inherits the trace context from these attributes, unless it has its own."""
    plain, own = build(*args, **options), options.get("attributes") or {}
    if "traceparent" not in of_item or "traceparent" in own:
        return plain
    options["attributes"] = {**own, **{name: of_item[name] for name in ("traceparent", "tracestate") if name in of_item}}
    try:
        push = build(*args, **options)
    except ValueError:
        return plain
    return _Traced(push.encoded, push.decode, push.adds, plain, group=push.group)


def transaction(steps: Sequence[Command[Any]]) -> Command[list[Any]]:
    """As `commands.transaction`; with merged pushes and without inherited trace contexts if it is too large otherwise."""
    try:
        return commands.transaction(merged(steps, MOST_STEPS))
    except ValueError:
        return commands.transaction(merged(_untraced(steps), MOST_STEPS))


def fitting(earlier: Sequence[Command[Any]], steps: Sequence[Command[Any]]) -> Sequence[Command[Any]]:
    """Returns the steps as `transaction` can send them after the earlier ones, or raises like it."""
    most = MOST_STEPS - len(earlier)
    try:
        commands.transaction(merged([*earlier, *steps], MOST_STEPS))
    except ValueError:
        transaction([*earlier, *(steps := _untraced(steps))])
    return merged(steps, most)


def _untraced(steps: Sequence[Command[Any]]) -> list[Command[Any]]:
    return [(step.plain or step) if isinstance(step, _Traced) else step for step in steps]
