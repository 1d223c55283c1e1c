"""Recognises the `on_commit` hooks that enqueue a task, without calling them: any other hook must wait for the commit."""

import dis
import inspect
import re
from contextlib import suppress
from functools import partial
from types import FunctionType

from django.tasks import Task

from ._options import Options

#: Instructions that neither load nor call anything.
_BOOKKEEPING = ("RESUME", "COPY_FREE_VARS", "MAKE_CELL", "PUSH_NULL", "NOP", "EXTENDED_ARG")
#: The instructions of one expression that ends with a call. A statement, `and` and `or` would drop or store a value.
_ONE_CALL = re.compile(r"((?!POP_TOP|STORE_)\w+ )*CALL\w* (POP_TOP )?(LOAD_CONST )?RETURN_\w+")


def only_enqueues(hook: object) -> bool:
    """Recognises `partial(task.enqueue, ...)`, and a lambda or function whose whole body is such a call, for a task of ours.

    Raises RuntimeError for a function that names such a call beside other work.
    """
    function = hook.func if isinstance(hook, partial) else hook
    if _is_ours(getattr(function, "__self__", None)):
        return getattr(function, "__name__", "") == "enqueue"
    function = getattr(function, "__func__", function)
    if not isinstance(function, FunctionType) or "enqueue" not in function.__code__.co_names:
        return False
    instructions = [each for each in dis.get_instructions(function) if each.opname not in _BOOKKEEPING]
    places = _places_of_tasks(instructions, _variables(function))
    if places and not (places[0] == 0 and _ONE_CALL.fullmatch(" ".join(each.opname for each in instructions))):
        raise RuntimeError(
            f"once is rolled back, since a crash could lose the task that the on_commit hook {function.__qualname__} enqueues;"
            " call enqueue without on_commit, and it waits for the commit by itself"
        )
    return bool(places)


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


def _places_of_tasks(instructions: list[dis.Instruction], variables: dict[str, object]) -> list[int]:
    """Returns the index at which each name of a task begins, also a dotted one."""
    places, start, value = [], 0, None
    for index, each in enumerate(instructions):
        if each.opname == "LOAD_ATTR":
            value = inspect.getattr_static(value, each.argval, None)
        else:
            is_variable = each.opname.startswith(("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_FAST"))
            start, value = index, variables.get(each.argval) if is_variable else None
        if _is_ours(value):
            places.append(start)
    return places
