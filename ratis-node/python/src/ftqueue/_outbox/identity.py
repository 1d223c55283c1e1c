"""The reads and writes of `ftq_outbox_identity`, whose only row names the checkpoint and the owner."""

import logging
import secrets
from typing import NamedTuple

from . import tables
from .connection import Connection, on_primary
from .drivers import has_code, text_of

#: The owner of an outbox that no relay has used.
UNCLAIMED = "none"

#: While ALTER TABLE waits for its lock, other relays wait behind it.
_ALTER_SECONDS = 3

log = logging.getLogger("ftqueue")


class Identity(NamedTuple):
    label: str
    #: Empty if only relays before 0.11.0 have used the outbox.
    owner: str
    #: Of the database when the label was chosen. Relays of 0.10.0 rewrite it in a copy.
    stored_name: str
    #: Of the database now; empty for SQLite.
    name: str

    @property
    def is_copied(self) -> bool:
        return self.stored_name != self.name


class NoOwnerColumnError(RuntimeError):
    """The table is that of an earlier release, and the relay cannot change it."""


def new_label() -> str:
    return "ftq.outbox." + secrets.token_hex(8)


class IdentityTable:
    """Methods block, and raise the errors of the driver."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        #: The row that is known to be durable. This only saves statements.
        self.last: Identity | None = None

    @property
    def _table(self) -> str:
        return self._connection.outbox.table("ftq_outbox_identity")

    def read(self) -> Identity:
        """Inserts an unclaimed row if there is none, and adds the column `owner` to an older table."""
        try:
            found = self._row()
        except Exception as error:
            if not _lacks_column(error):
                raise
            self._add_owner()
            found = self._row()
        if found:
            return found
        values = f"1, '{new_label()}', {self._connection.outbox.place}, '{UNCLAIMED}'"
        try:
            self._connection.change(f"INSERT INTO {self._table} (id, checkpoint_queue, place, owner) VALUES ({values})")
        except Exception:
            if not self._row():
                raise
        return self.read()

    def replace(self, old: Identity, owner: str, label: str) -> None:
        """Does nothing if the row has changed since it was read."""
        text = self._connection.outbox.literal
        self._connection.change(
            f"UPDATE {self._table} SET checkpoint_queue = {text(label)}, place = {text(old.name)}, owner = {text(owner)}"
            f" WHERE id = 1 AND checkpoint_queue = {text(old.label)} AND COALESCE(owner, '') = {text(old.owner)}"
        )

    def is_still(self, identity: Identity) -> str:
        """Returns a condition that holds while the row is this one, in a database of the same name."""
        outbox = self._connection.outbox
        same = f"i.checkpoint_queue = {outbox.literal(identity.label)} AND i.owner = {outbox.literal(identity.owner)}"
        here = f"{outbox.place} = {outbox.literal(identity.name)}"
        return f"EXISTS (SELECT 1 FROM {self._table} i WHERE i.id = 1 AND {same}) AND {here}"

    def _row(self) -> Identity | None:
        outbox = self._connection.outbox
        texts = ("checkpoint_queue", "COALESCE(owner, '')", "place", outbox.place)
        columns = ", ".join(f"{outbox.as_bytes(each)} AS own_{name}" for each, name in zip(texts, Identity._fields, strict=True))
        sql = f"SELECT {columns} FROM {self._table} WHERE {on_primary(outbox.kind, outbox.is_subscribed)}"

        def select(durably: bool) -> Identity | None:
            rows = self._connection.query(sql, durably)
            return Identity(*(text_of(bytes(rows[0][f"own_{name}"])) for name in Identity._fields)) if rows else None

        if select(False) != self.last:
            is_first, self.last = self.last is None, select(True)
            if outbox.kind == "mysql" and is_first:
                self._warn_of_lost_commits()
        return self.last

    def _warn_of_lost_commits(self) -> None:
        setting = self._connection.query("SELECT @@global.innodb_flush_log_at_trx_commit AS setting")[0]["setting"]
        if setting in (0, 2):
            harm = "a crash of the database can repeat jobs, and leave jobs of lost transactions"
            log.warning("innodb_flush_log_at_trx_commit is %d, so %s; set it to 1", setting, harm)

    def _add_owner(self) -> None:
        """A subscriber without the column would stop, so it leaves a published table alone. Relays may do this at once."""
        connection, statement = self._connection, tables.adding_owner(self._table)
        is_postgresql = connection.outbox.kind == "postgresql"
        cause = "the table is in a publication, whose subscribers need the column first"
        if not (
            is_postgresql and connection.query("SELECT 1 FROM pg_publication_tables WHERE tablename = 'ftq_outbox_identity'")
        ):
            try:
                connection.query(statement, seconds=_ALTER_SECONDS)
                return
            except Exception as error:
                if has_code(error, "42701", 1060) or str(error).startswith("duplicate column"):
                    return
                cause = str(error).partition("\n")[0]
        raise NoOwnerColumnError(
            f"ftq_outbox_identity lacks the column owner, and the relay cannot add it ({cause}); as the table's owner, run"
            f" 'ftq outbox create-tables' or Django's 'manage.py migrate', or: {statement}"
        )


def _lacks_column(error: Exception) -> bool:
    return has_code(error, "42703", 1054) or str(error).startswith("no such column")
