"""An effect's own row has its pushes if they cannot be owed, or if it was written below level 7. A later call replays them.

A run that takes another path makes no such call, and is told so at its end. Sending them then would double them
for a program that makes up for them itself, and after a retry from the start.
"""

import logging
from urllib.parse import quote_plus

from ..._outbox.drivers import text_of
from ..._wire import _checkpoints
from ..._wire._pushes import read_push
from .._run import Run
from . import outcome
from .database import Database
from .dialects import MYSQL
from .row import Row, explaining_missing_table

_PAGE_ROWS, _MOST_NAMED = 500, 100
#: A larger outcome is read alone.
_PAGE = (
    "SELECT name, CASE WHEN length(outcome) <= 16384 THEN outcome END FROM ftq_once"
    f" WHERE job_key = ? AND name > ? AND name NOT LIKE ? AND outcome IS NOT NULL ORDER BY name LIMIT {_PAGE_ROWS}"
)
#: Begins the name of a row that tells a job of its effect under a key of the user's.
_NOTE = "ftq.key "
_ONE = "SELECT outcome FROM ftq_once WHERE job_key = ? AND name = ?"

log = logging.getLogger("ftqueue")


async def add_note(run: Run, effect: Row, made: outcome.Outcome) -> None:
    """Is called in the transaction of an effect with a key of the user's, whose pushes only a further call can send."""
    name = f"{_NOTE}{made.serial:016x} {quote_plus(effect.identity[0])}"[:255]
    stored = made._replace(value=b"null", for_other_jobs=True).encode(None)
    await effect.insert_beside(run.item.idempotency_key, name, stored, 0)


async def find(run: Run, database: Database) -> None:
    """Notes the effects under the job's key whose pushes no checkpoint has stored."""
    key, name = run.item.idempotency_key, ""
    async with database.transaction():
        while True:
            with explaining_missing_table():
                rows = (await database.execute(_PAGE, key, _parameter(database, name), "ftq.pushes %")).rows
            for column, small in rows:
                name = text_of(column)
                for (stored,) in [(small,)] if small else (await database.execute(_ONE, key, _parameter(database, name))).rows:
                    found = outcome.decode(bytes(stored), run.item.batch)
                    if found and (name.startswith(_NOTE) or not found.for_other_jobs) and _has_unsent_pushes(run, found):
                        run.effects.awaiting_call[name] = found.serial
            if len(rows) < _PAGE_ROWS:
                return


def _parameter(database: Database, name: str) -> object:
    return name.encode() if database.dialect is MYSQL else name


def _has_unsent_pushes(run: Run, found: outcome.Outcome) -> bool:
    unsent = not _checkpoints.has_serial(run.saved, found.serial)
    return unsent and any(read_push(each.encoded) for each in found.steps)


def warn_of_uncalled(run: Run) -> None:
    """Logs the noted effects that the handler has not called before it returned."""
    if (effects := run._effects) and effects.awaiting_call:
        key = run.item.idempotency_key
        unsent = (name for name, serial in effects.awaiting_call.items() if serial not in effects.replayed)
        if left := sorted(name for name in unsent if (key, name) not in effects.returned):
            problem = "job %s may end without the pushes of %d earlier calls of once, which it has not made"
            log.error(problem + " again; push those that are missing: %r", key, len(left), left[:_MOST_NAMED])
