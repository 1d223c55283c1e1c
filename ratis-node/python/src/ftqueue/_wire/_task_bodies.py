"""A call of a task as JSON: `{"task": NAME, "args": [...], "kwargs": {...}}`. The name is looked up, and never imported."""

import hashlib
import inspect
import json
import logging
import sys
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from importlib import import_module
from types import MappingProxyType
from typing import Any, NamedTuple

from .. import commands
from ..errors import PermanentFailureError
from ._json import not_json

_MOST_KEY_BYTES = 255
_MISFIT = "the arguments do not fit task"

#: The result of a task that returns None. It is stored too, so that a missing result is never mistaken for it.
NO_VALUE = b"null"

_told_dropped: set[str] = set()

log = logging.getLogger("ftqueue")

_encode = json.JSONEncoder(ensure_ascii=False, check_circular=False).encode


class UnknownTaskError(LookupError):
    """A job names a task that this worker does not have. Another version may have it, so the job is retried."""

    def __init__(self, name: str) -> None:
        super().__init__(f"this worker has no task {name[:200]!r}; deploy a version that has it, or import its module")


class Call(NamedTuple):
    """`id` is set by a producer that needs one before the cluster has the item. `more` has any further fields."""

    task: str
    args: Sequence[Any]
    kwargs: Mapping[str, Any]
    id: str | None = None
    more: Mapping[str, Any] = MappingProxyType({})

    def require_fit(self, signature: inspect.Signature) -> None:
        """Raises TypeError unless the function accepts so many arguments, with these names."""
        try:
            signature.bind(*self.args, **self.kwargs)
        except TypeError as error:
            raise TypeError(f"{_MISFIT} {self.task}({', '.join(signature.parameters)}): {error}") from None

    def encode(self) -> bytes:
        """Raises TypeError or ValueError for an argument that is not JSON."""
        for name, value in (*enumerate(self.args, 1), *self.kwargs.items()):
            if found := not_json(value):
                remedy = "pass None, bool, int, float, str, list or dict, such as the id of an object"
                raise TypeError(f"argument {name!r} of task {self.task} is not JSON: it has {found}; {remedy}")
        fields = {"task": self.task, "args": self.args, "kwargs": self.kwargs, **self.more}
        return _utf8(fields if self.id is None else {**fields, "id": self.id})


def signature_of(function: Callable[..., object]) -> inspect.Signature:
    """Returns what a caller may pass. A decorator may supply arguments, and an annotation may name what is not imported."""
    lazily = {"annotation_format": import_module("annotationlib").Format.STRING} if sys.version_info >= (3, 14) else {}
    try:
        return inspect.signature(function, follow_wrapped=False, **lazily)
    except ValueError:  # It is written in C.
        return inspect.signature(lambda *args, **kwargs: None)


def require_arguments(args: object, kwargs: object) -> None:
    """Raises TypeError unless these can be unpacked as meant. A str would become one argument for each character."""
    if not isinstance(args, (list, tuple)) or not isinstance(kwargs, Mapping):
        raise TypeError("args must be a list, such as [7], and kwargs a dict")


def task_of(body: bytes) -> str:
    """Returns the name of the task that a body calls; nothing for any other body."""
    try:
        return decode(body).task
    except PermanentFailureError:
        return ""


def was_not_understood(task: str, reason: str) -> bool:
    """Tells whether the reason of a failure is that a worker lacked this task, or had it with other parameters."""
    return reason.startswith((f"{UnknownTaskError.__name__}: {UnknownTaskError(task)}", f"TypeError: {_MISFIT} {task}("))


def decode(body: bytes) -> Call:
    """Raises PermanentFailureError for a body that no version could run."""
    try:
        fields = _decode(body.decode("utf-8-sig"))
    except (ValueError, RecursionError) as error:
        raise PermanentFailureError(f"the body is not JSON: {error}") from None
    if isinstance(fields, dict):
        call = Call(fields.pop("task", ""), fields.pop("args", []), fields.pop("kwargs", {}), fields.pop("id", None), fields)
        if call.task and tuple(map(type, call[:3])) == (str, list, dict):
            return call if isinstance(call.id, str) else call._replace(id=None)
    raise PermanentFailureError('the body is not a call of a task; one looks like {"task": "NAME", "args": [], "kwargs": {}}')


def encode_result(task: str, value: object) -> bytes:
    """Raises PermanentFailureError if the value cannot be stored, since a retry would only repeat the task's effects."""
    try:
        if found := not_json(value):
            raise ValueError(f"it has {found}, which is not JSON; return an id, or nothing")
        return commands._result(_utf8(value))
    except ValueError as error:
        raise PermanentFailureError(f"task {task} has run, but its return value cannot be stored: {error}") from None


def is_undone(value: object) -> bool:
    """Tells whether a task has only returned its work, which nobody will run."""
    return inspect.isawaitable(value) or inspect.isgenerator(value) or inspect.isasyncgen(value) or isinstance(value, Future)


def note_dropped(task: str, why: Exception) -> None:
    """Logs the first return value of each task that is not stored although its job is done."""
    if task not in _told_dropped:
        _told_dropped.add(task)
        log.warning("%s. The job is done. This is logged once", why)


def unique_key(task: str, key: str) -> str:
    """Returns the key in the cluster. Tasks share queues, and equal keys of two tasks must not suppress each other."""
    if not isinstance(key, str):
        raise TypeError(f"a unique key must be a str, not {type(key).__name__}")
    if not key:
        raise ValueError("a unique key must not be empty")
    scoped = f"{task}:{key}"
    return scoped if len(scoped.encode()) <= _MOST_KEY_BYTES else hashlib.sha256(scoped.encode()).hexdigest()


def _utf8(value: object) -> bytes:
    # Only a lone surrogate has no UTF-8 form, and its Python escape is also its JSON escape.
    return _encode(value).encode(errors="backslashreplace")


def _refuse_constant(name: str) -> None:
    raise ValueError(f"{name} is not a JSON value")


_decode = json.JSONDecoder(parse_constant=_refuse_constant).decode
