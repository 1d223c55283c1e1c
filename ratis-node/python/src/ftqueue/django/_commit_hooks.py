"""Recognises the `on_commit` hooks that enqueue a task, without calling them: any other hook must wait for the commit."""

import dis
import inspect
from contextlib import suppress
from functools import partial
from itertools import accumulate, takewhile
from types import FunctionType

from django.tasks import Task

from .._worker._presence import warn_once
from ._options import Options

#: Instructions that can stand before the first name of a function's body, and after its last call.
_PROLOGUE = ("RESUME", "COPY_FREE_VARS", "MAKE_CELL", "PUSH_NULL", "NOP", "EXTENDED_ARG")
_EPILOGUE = ("POP_TOP", "LOAD_CONST")


def only_enqueues(hook: object) -> bool:
    """Recognises `partial(task.enqueue, ...)`, and a lambda or function whose whole body is such a call, for a task of ours.

    Warns of the application's other hooks, also with the backend of a test.
    """
    function = hook.func if isinstance(hook, partial) else hook
    if _is_ours(getattr(function, "__self__", None)):
        return getattr(function, "__name__", "") == "enqueue"
    function = getattr(function, "__func__", function)
    if not isinstance(function, FunctionType) or "enqueue" not in function.__code__.co_names:
        _warn_of_skip(function)
        return False
    instructions = list(dis.get_instructions(function))
    places = _places_of_tasks(instructions, _variables(function))
    if not places:
        _warn_of_skip(function)
        return False
    if not _is_one_call(instructions, min(places)):
        warn_once(
            f"a crash after the commit of once can lose the task that the on_commit hook {function.__qualname__} enqueues;"
            " call enqueue without on_commit, and it waits for the commit by itself"
        )
        return False
    return _is_ours(places[min(places)])


def _warn_of_skip(function: object) -> None:
    if not str(getattr(function, "__module__", "")).startswith(("ftqueue.", "django.tasks.")):
        name = getattr(function, "__qualname__", type(function).__name__)
        warn_once(
            f"a crash after the commit of once skips the on_commit hook {name} for good;"
            " if its work must happen, enqueue a task for it, without on_commit"
        )


def _is_one_call(instructions: list[dis.Instruction], start: int) -> bool:
    """Tells whether the body is one call on the value that is loaded at `start`. Between two, the stack is empty."""
    body = list(takewhile(lambda each: not each.opname.startswith("RETURN_"), instructions))
    while body and body[-1].opname in _EPILOGUE:
        body.pop()
    depths = list(accumulate(dis.stack_effect(each.opcode, each.arg, jump=False) for each in body))
    return (
        all(each.opname in _PROLOGUE for each in instructions[:start])
        and body[-1].opname.startswith("CALL")
        and all(depth > 0 for depth in depths[start:-1])
    )


def _is_ours(task: object) -> bool:
    # isinstance alone would evaluate a lazy object.
    return issubclass(type(task), Task) and isinstance(getattr(Task.get_backend(task), "settings", None), Options)


def _variables(function: FunctionType) -> dict[str, object]:
    """Returns the values that its names have before it is called."""
    values = function.__globals__ | {name: each.default for name, each in inspect.signature(function).parameters.items()}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
        with suppress(ValueError):  # The variable has no value yet.
            values[name] = cell.cell_contents
    return values


def _places_of_tasks(instructions: list[dis.Instruction], variables: dict[str, object]) -> dict[int, object]:
    """Returns each task by the index at which its name begins, also a dotted one."""
    places: dict[int, object] = {}
    start, value = 0, None
    for index, each in enumerate(instructions):
        if each.opname == "LOAD_ATTR":
            value = inspect.getattr_static(value, each.argval, None)
        else:
            is_variable = each.opname.startswith(("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_FAST"))
            start, value = index, variables.get(each.argval) if is_variable else None
        if issubclass(type(value), Task):
            places[start] = value
    return places
