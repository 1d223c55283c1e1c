"""Lists the public API of the package, and compares it with that of a release."""

import ast
import dataclasses
import enum
import inspect
import textwrap

PROTOCOLS = ("__enter__", "__exit__", "__aenter__", "__aexit__")


def describe(module):
    """Returns the meaning of each public name. A parameter has the name `function(parameter)`."""
    names = {}
    _add(names, module.__name__, module)
    return names


def shown(names: dict[str, str], words: set[str]) -> dict[str, str]:
    """Returns the entries of `describe` without the functions and methods that are not among the words."""
    known = {*words, *PROTOCOLS}
    hidden = {name for name, meaning in names.items() if meaning.endswith("function") and name.split(".")[-1] not in known}
    return {name: meaning for name, meaning in names.items() if name.split("(")[0] not in hidden}


def broken(before, now):
    """Returns the names whose change breaks a program: those that are gone or differ, and new required parameters."""
    changed = [name for name, meaning in before.items() if now.get(name) != meaning]
    required = [name for name in now.keys() - before.keys() if now[name].endswith("required") and name.split("(")[0] in before]
    return sorted(changed + required)


def _add(names, name, value):
    if inspect.ismodule(value):
        own = [key for key, member in vars(value).items() if getattr(member, "__module__", None) == value.__name__]
        for key in getattr(value, "__all__", [key for key in own if key[0] != "_" and callable(getattr(value, key))]):
            _add(names, f"{name}.{key}", getattr(value, key))
    elif inspect.isclass(value):
        _add_class(names, name, value)
    elif inspect.isfunction(value):
        names[name] = "async function" if inspect.iscoroutinefunction(value) else "function"
        _add_parameters(names, name, value)
    else:
        names[name] = repr(value.value) if isinstance(value, enum.Enum) else "attribute"


def _add_class(names, name, kind):
    # Programs unpack tuples, so a new field breaks them.
    names[name] = f"tuple of {', '.join(kind._fields)}" if issubclass(kind, tuple) else "class"
    members = dict(getattr(kind, "__members__", {}))
    for base in reversed(kind.__mro__[:-1]):
        if base is not kind and base.__name__[0] != "_":
            names[f"{name} < {base.__name__}"] = "base class"
        if base.__module__.split(".")[0] == kind.__module__.split(".")[0]:
            members = dict.fromkeys(_attributes(base)) | members | {key: getattr(kind, key, None) for key in vars(base)}
    for key, member in members.items():
        if key[0] != "_" or key in PROTOCOLS:
            _add(names, f"{name}.{key}", member)
    # Programs construct values and errors; clients and transactions come from functions.
    if dataclasses.is_dataclass(kind) or issubclass(kind, tuple) or (issubclass(kind, Exception) and "__init__" in members):
        _add_parameters(names, name, kind)


def _attributes(kind):
    if dataclasses.is_dataclass(kind):
        return [field.name for field in dataclasses.fields(kind)]
    if "__init__" not in vars(kind):
        return []
    nodes = ast.walk(ast.parse(textwrap.dedent(inspect.getsource(kind.__init__))))
    return [node.attr for node in nodes if isinstance(node, ast.Attribute) and ast.unparse(node.value) == "self"]


def _add_parameters(names, name, function):
    for position, parameter in enumerate(inspect.signature(function).parameters.values()):
        if parameter.name == "self" or parameter.name[0] == "_":
            continue
        meaning = parameter.kind.description
        if parameter.kind < parameter.KEYWORD_ONLY:
            meaning += f" at {position}"
        if parameter.kind not in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            meaning += ", required" if parameter.default is parameter.empty else f", default {parameter.default!r}"
        names[f"{name}({parameter.name})"] = meaning
