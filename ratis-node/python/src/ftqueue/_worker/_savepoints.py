"""Inside `once`, a rollback to a savepoint drops the pushes since that savepoint."""

import re

from . import _search_path
from ._output import next_number
from ._run import current_run, inside_once

_STATEMENT = re.compile(
    r"\s*(?:SAVEPOINT|(?:(ROLLBACK)(?:\s+WORK|\s+TRANSACTION)?\s+TO|(RELEASE))(?:\s+SAVEPOINT)?)\s+([^\s;]+)\s*;?", re.I
)
_MENTION = re.compile(r"SAVEPOINT(?<!RELEASE SAVEPOINT)(?<!ROLLBACK TO SAVEPOINT)\s+([^\s;]+)", re.I)
#: The bytes of a statement include its parameters.
_MOST_BYTES = 1000


def begins(savepoint: object) -> None:
    if inside_once.get() and (run := current_run()):
        run.output.by_context().savepoints[savepoint] = next_number()


def rolls_back(savepoint: object) -> int | None:
    """Returns the number from which pushes are dropped, or None if the savepoint is unknown."""
    if not inside_once.get() or not (run := current_run()):
        return None
    scope = run.output.by_context()
    if (since := scope.savepoints.get(savepoint)) is not None:
        run.output.remove(each for each in run.output.plain_of([scope]) if each.number > since)
    return since


def is_release(statement: object) -> bool:
    """Tells whether to `follow` it only after its success: it fails in an aborted transaction, and its savepoint then stays."""
    return bool((found := _STATEMENT.fullmatch(_text_of(statement).strip())) and found[2])


def follow(connection: object, statement: object) -> int | None:
    """Takes any SQL, and returns as `rolls_back`. It reads the commands on savepoints at its start."""
    if not (text := _text_of(statement)) or not inside_once.get() or not (run := current_run()):
        return None
    _search_path.follow(text)
    # Under a name alone, this has the number of open savepoints with that name. The newest hides the others.
    known = run.output.by_context().savepoints
    since, position = None, 0
    while found := _STATEMENT.match(text, position):
        name, position = (id(connection), _folded(found[3])), found.end()
        depth = known.get(name, 0)
        if found[1]:
            since = rolls_back((name, depth))
        elif found[2]:
            known.pop((name, depth), None)
            known[name] = max(depth - 1, 0)
        else:
            known[name] = depth + 1
            begins((name, depth + 1))
    # The rest may set a savepoint again. A rollback to its earlier place would drop the pushes of writes that commit.
    for mentioned in _MENTION.findall(text, position) if known else ():
        known.pop((id(connection), _folded(mentioned)), None)
    return since


def _text_of(statement: object) -> str:
    if isinstance(statement, bytes):
        return statement[:_MOST_BYTES].decode("latin-1")
    return statement if isinstance(statement, str) else ""


def _folded(name: str) -> str:
    return name.strip('"') if name.startswith('"') else name.strip("`").lower()
