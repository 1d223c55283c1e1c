"""Stores the arguments and return values of Django's tasks as JSON, in forms that version 0.5.0 can read too.

Django accepts dict keys that are not a str, and floats that are not finite. The exact form of such a value has
`{"dict": [[KEY, VALUE], ...]}` for each dict, and `{"float": "nan"}` for each of these floats.
"""

import json
import math
from datetime import timedelta
from typing import Any, NamedTuple

from .. import commands
from .._wire import _task_bodies
from .._wire._json import not_json
from .._wire._task_bodies import Call
from ..errors import PermanentFailureError

_EXACT, _DROPPED = "ftqueue.exact", "ftqueue.dropped"
#: The cluster forgets when a done job began. So its milliseconds follow the result, in binary digits that JSON ignores.
_AS_BLANKS, _AS_DIGITS = bytes.maketrans(b"01", b" \t"), bytes.maketrans(b" \t", b"01")
_MOST_DIGITS = 40


class Dropped(NamedTuple):
    """Stands for a return value that could not be stored."""

    why: str


def for_body(call: Call) -> Call:
    """Returns a call whose arguments JSON can hold. If that changes them, it also has their exact form."""
    given = [call.args, call.kwargs]
    if not not_json(given):
        return call
    args, kwargs = json.loads(json.dumps(given), parse_constant=str)
    return call._replace(args=args, kwargs=kwargs, more={**call.more, "exact": _exact(given)})


def call_of(body: bytes) -> Call:
    """Returns the call with its exact arguments. Raises PermanentFailureError for a body that no version could run."""
    call = _task_bodies.decode(body)
    if "exact" not in call.more:
        return call
    try:
        args, kwargs = _restored(call.more["exact"])
        return call._replace(args=list(args), kwargs=dict(kwargs))
    except (TypeError, ValueError, KeyError, RecursionError):
        raise PermanentFailureError("the field 'exact' of the body is not one that enqueue writes; leave it out") from None


def encode_result(task: str, value: object, took: timedelta | None) -> bytes:
    """`value` has been through `normalize_json`. If it is too large, that is logged and stored in its place."""
    ambiguous = isinstance(value, dict) and (_EXACT in value or _DROPPED in value)
    try:
        result = _task_bodies.encode_result(task, {_EXACT: _exact(value)} if ambiguous or not_json(value) else value)
    except PermanentFailureError as error:
        result = dropped(task, error)
    millis = b"" if took is None else f"{max(took // timedelta(milliseconds=1), 0):b}".encode().translate(_AS_BLANKS)
    return result + millis if len(result + millis) <= commands._MAX_RESULT_BYTES else result


def dropped(task: str, why: Exception) -> bytes:
    """Logs that a value is not stored, and returns the result that says so."""
    _task_bodies.note_dropped(task, why)
    return _task_bodies.encode_result(task, {_DROPPED: str(why)})


def decode_result(result: bytes) -> tuple[object, timedelta | None]:
    """Returns the value or a `Dropped`, and how long the task took if that is stored."""
    value, digits = json.loads(result), result[len(result.rstrip(b" \t")) :].translate(_AS_DIGITS)
    if isinstance(value, dict) and len(value) == 1:
        value = _restored(value[_EXACT]) if _EXACT in value else Dropped(value[_DROPPED]) if _DROPPED in value else value
    return value, timedelta(milliseconds=int(digits, 2)) if 0 < len(digits) <= _MOST_DIGITS else None


def _exact(value: object) -> object:
    if isinstance(value, dict):
        return {"dict": [[_exact(key), _exact(each)] for key, each in value.items()]}
    if isinstance(value, list):
        return [_exact(each) for each in value]
    return {"float": str(float(value))} if isinstance(value, float) and not math.isfinite(value) else value


def _restored(exact: Any) -> Any:
    if isinstance(exact, dict):
        return float(exact["float"]) if "float" in exact else {_restored(key): _restored(each) for key, each in exact["dict"]}
    return [_restored(each) for each in exact] if isinstance(exact, list) else exact
