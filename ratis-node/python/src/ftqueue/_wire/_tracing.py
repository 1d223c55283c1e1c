"""Passes the W3C trace context of an item on to its results, unless it would exceed a limit."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from .. import commands
from ..commands import Command
from . import _push_hooks
from ._pushes import merged

MOST_STEPS = commands._MAX_OPERATIONS


@dataclass(repr=False)
class _Traced(Command[Any]):
    plain: Command[Any] | None = None


def traced(of_item: Mapping[str, str], build: Callable[..., Command[Any]], /, *args: Any, **options: Any) -> Command[Any]:
    """Builds a deferred push within the hooks. Without a trace context of its own, it inherits that of these attributes."""
    push = plain = build(*args, **options)
    if _push_hooks.hooks:
        with _push_hooks.pushing(True, *args, **options) as options:
            push = build(*args, **options)
    own = options.get("attributes") or {}
    if "traceparent" in of_item and "traceparent" not in own:
        options["attributes"] = {**own, **{name: of_item[name] for name in ("traceparent", "tracestate") if name in of_item}}
        with suppress(ValueError):
            push = build(*args, **options)
    if push is plain:
        return plain
    return _Traced(push.encoded, push.decode, push.adds, plain, group=push.group)


def transaction(steps: Sequence[Command[Any]]) -> Command[list[Any]]:
    """As `commands.transaction`; with merged pushes and without inherited trace contexts if it is too large otherwise."""
    try:
        return commands.transaction(merged(steps, MOST_STEPS))
    except ValueError:
        return commands.transaction(merged(_untraced(steps), MOST_STEPS))


def unmerged_transaction(steps: Sequence[Command[Any]]) -> Command[list[Any]]:
    """As `transaction`, with a reply for each step."""
    try:
        return commands.transaction(steps)
    except ValueError:
        return commands.transaction(_untraced(steps))


def untraced(step: Command[Any]) -> Command[Any]:
    """Returns the form of a command that is sent if its request is too large otherwise."""
    return (step.plain or step) if isinstance(step, _Traced) else step


def _untraced(steps: Sequence[Command[Any]]) -> list[Command[Any]]:
    return list(map(untraced, steps))
