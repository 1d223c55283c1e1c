"""Inside `once`, a rollback to a savepoint drops the pushes since that savepoint."""

import re

from ._output import next_number
from ._run import current_run, inside_once

_STATEMENT = re.compile(
    r"\s*(?:SAVEPOINT|(?:(ROLLBACK)(?:\s+WORK|\s+TRANSACTION)?\s+TO|(RELEASE))(?:\s+SAVEPOINT)?)\s+([^\s;]+)\s*;?", re.I
)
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


def follow(connection: object, statement: object) -> int | None:
    """Takes any SQL, and returns as `rolls_back`. It reads no further than the commands on savepoints at its start."""
    text = statement[:_MOST_BYTES].decode("latin-1") if isinstance(statement, bytes) else statement
    since, position = None, 0
    while found := isinstance(text, str) and _STATEMENT.match(text, position):
        savepoint, position = (id(connection), found[3].strip('"`').lower()), found.end()
        if found[1]:
            since = rolls_back(savepoint)
        elif not found[2]:
            begins(savepoint)
        elif run := current_run():
            run.output.by_context().savepoints.pop(savepoint, None)
    return since
