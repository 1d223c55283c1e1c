"""Lets a worker warn of an outbox that no relay empties. A producer would have to read it in the application's transaction."""

import logging

from django.db import Error, connections

_FIRST_ROW = "SELECT id, refusal FROM ftq_outbox WHERE NOT held ORDER BY id LIMIT 1"

log = logging.getLogger("ftqueue")


class RelayWatch:
    """Confined to one thread, which needs its connection for nothing else."""

    def __init__(self, alias: str) -> None:
        self._alias = alias
        self._first_id: int | None = None
        self._warned_id: int | None = None

    def check(self) -> None:
        """Warns once of a row that was also the first at the last check. A refused row is left to its relay. Blocks."""
        connection = connections[self._alias]
        try:
            with connection.cursor() as cursor:
                cursor.execute(_FIRST_ROW)
                first_id, refusal = cursor.fetchone() or (None, None)
        except Error as error:  # A worker needs no right to read this table.
            log.debug("cannot read ftq_outbox: %s", error)
            return
        finally:
            connection.close()
        if refusal is None and first_id == self._first_id and first_id not in (None, self._warned_id):
            self._warned_id = first_id
            log.warning("jobs wait in ftq_outbox of database %r; start 'ftq outbox relay', or see its log", self._alias)
        self._first_id = first_id
