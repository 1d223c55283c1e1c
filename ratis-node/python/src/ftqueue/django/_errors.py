"""Shows an exception, or the failure that the cluster has stored of it, as a TaskError."""

import linecache
import re
import sys
import traceback
from dataclasses import dataclass

from django.tasks.base import TaskError

from .._connection._failures import portable
from ..items import Failure

_OF_THE_WORKER = re.compile(
    r"(?:the task has used its \d+ deliveries; caused by )?(timeout after \S+ s: )?(?:the handler raised )?"
)
_CLASS = re.compile(r"[\w.]+(?=[:;(\n]|$)")
_FRAME = re.compile(r"\n  at (\S+) \((.*):([0-9]{1,9})\)")


@dataclass(frozen=True, slots=True, kw_only=True)
class _LoadedError(TaskError):
    @property
    def exception_class(self) -> type[BaseException]:
        """Also finds a nested class, such as `Order.DoesNotExist`."""
        found: type[BaseException] = _loaded(self.exception_class_path) or TaskError.exception_class.fget(self)
        return found


def of_exception(error: BaseException) -> TaskError:
    path = f"{type(error).__module__}.{type(error).__qualname__}"
    return _new(path, "".join(traceback.format_exception(error)))


def with_class_path(error: Exception) -> BaseException:
    """Returns the same failure, described with the whole path of its class, since the cluster stores only a text."""
    described, kind = portable(error), type(error)
    if kind.__module__ != "builtins":
        described.args = (f"{kind.__module__}.{kind.__qualname__.removesuffix(kind.__name__)}{described}",)
    return described


def of_failure(failure: Failure | None) -> list[TaskError]:
    """The class is one that is loaded already, or else Exception: a name from a queue must never cause an import."""
    if not failure:
        return []
    text, frames = _FRAME.sub("", failure.reason), _FRAME.findall(failure.reason)
    prefix = _OF_THE_WORKER.match(text)
    assert prefix
    named = _CLASS.match(text, prefix.end())
    name = "TimeoutError" if prefix[1] else named[0] if named else ""
    path = name if "." in name else f"builtins.{name}"
    if frames:
        text = f"Traceback (most recent call last):\n{_stack(frames[::-1])}{text}\n"
    return [_new(path if _loaded(path) else "builtins.Exception", text)]


def _new(path: str, text: str) -> TaskError:
    kind: type[TaskError] = _LoadedError
    return kind(exception_class_path=path, traceback=text)


def _loaded(path: str) -> type[BaseException] | None:
    parts = path.split(".")
    for cut in range(len(parts) - 1, 0, -1):
        found: object = sys.modules.get(".".join(parts[:cut]))
        for name in parts[cut:]:
            found = getattr(found, "__dict__", {}).get(name)
        if isinstance(found, type) and issubclass(found, BaseException):
            return found
    return None


def _stack(frames: list[tuple[str, str, str]]) -> str:
    """The cluster has no source text. That comes from this process, if exactly one of its modules has the frame's file."""
    files = {str(getattr(module, "__dict__", {}).get("__file__")) for module in list(sys.modules.values())}
    lines = []
    for function, tail, number in frames:
        paths = [each for each in files if each.endswith(f"/{tail}")]
        path, source = (paths[0], linecache.getline(paths[0], int(number)).strip()) if len(paths) == 1 else (tail, "")
        lines.append(f'  File "{path}", line {number}, in {function}\n' + (f"    {source}\n" if source else ""))
    return "".join(lines)
