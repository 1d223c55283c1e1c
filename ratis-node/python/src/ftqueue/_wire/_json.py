"""Decides whether a value survives JSON."""

import math

_MOST_DEPTH = 100


def not_json(value: object, depth: int = 0) -> str:
    """Describes the first part that JSON cannot hold, or that it would change beyond making a list of a tuple."""
    if value is None or isinstance(value, (str, int)):
        return ""
    if isinstance(value, float):
        return "" if math.isfinite(value) else f"the float {value}"
    if depth == _MOST_DEPTH:
        return f"more than {_MOST_DEPTH} levels of nesting"
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                return f"a dict key of type {type(key).__name__}"
        value = list(value.values())
    if not isinstance(value, (list, tuple)) or hasattr(value, "_fields"):
        return f"a value of type {type(value).__name__}"
    for part in value:
        if found := not_json(part, depth + 1):
            return found
    return ""
