"""An application's code around each push of its process, which can add attributes such as a trace context."""

import inspect
import logging
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, TypeVar

from .. import commands
from ..commands import Queue

log = logging.getLogger("ftqueue")


@dataclass(frozen=True)
class OutgoingPush:
    """The argument of a hook around a push. The hook may add to `attributes` before its `yield`.

    A `deferred` push is only recorded now, and is sent with its transaction or with the acknowledgement of its job.
    """

    queue: Queue
    attributes: dict[str, str]
    deferred: bool


H = TypeVar("H", bound=Callable[[OutgoingPush], Iterator[None]])

#: By the registered function. The first is the outermost.
hooks: dict[object, Callable[[OutgoingPush], AbstractContextManager[None]]] = {}


def around_push(hook: H, /) -> H:
    """Registers a function with one `yield` for all clients and tasks of this process. Its `yield` raises what the push does."""
    yields = inspect.isgeneratorfunction(hook)
    if not yields:
        raise TypeError("a hook around a push must be a plain function with one yield")
    hooks[hook] = contextmanager(hook)
    return hook


def pushing(deferred: bool, /, queue: Any, *items: Any, **options: Any) -> AbstractContextManager[dict[str, Any]]:
    """Runs a block within the hooks. Takes the arguments of `commands.push`, and yields its options with their attributes."""
    return _within_hooks(deferred, queue, items, options) if hooks else nullcontext(options)


@contextmanager
def _within_hooks(deferred: bool, queue: Any, items: tuple[Any, ...], options: dict[str, Any]) -> Iterator[dict[str, Any]]:
    commands.push(queue, *items, **options)
    push, failure = OutgoingPush(queue, dict(options.get("attributes") or {}), deferred), None
    with ExitStack() as stack:
        for hook in list(hooks.values()):
            stack.enter_context(hook(push))
        try:
            yield _with_fitting(push, items, options)
        except BaseException as raised:
            failure = raised
            raise
    # A hook that catches the error must not make a failed push look stored.
    if failure is not None:
        raise failure


def _with_fitting(push: OutgoingPush, items: tuple[Any, ...], options: dict[str, Any]) -> dict[str, Any]:
    """The caller's own attributes stay as they are. One of a hook never makes a valid push invalid."""
    for name, value in push.attributes.items():
        attributes: Mapping[str, str] = options.get("attributes") or {}
        if name not in attributes:
            more = options | {"attributes": {**attributes, name: value}}
            try:
                commands.push(push.queue, *items, **more)
                options = more
            except ValueError:
                _warn_once(name)
    return options


@lru_cache(maxsize=100)
def _warn_once(name: str) -> None:
    log.warning("a push is sent without the attribute %r of a hook, which is invalid or does not fit. This is logged once", name)
