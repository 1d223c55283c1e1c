"""A relay's reads and writes of `ftq_outbox`."""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from .._wire import _pushes
from .._wire._codec import MALFORMED
from . import readable
from .connection import ON_PRIMARY, Columns, Connection
from .drivers import BY_KEY_IS_SAFE
from .identity import IdentityTable

#: With `_ROUND_BYTES` or one largest push, their keys still fit one command.
_ROUND_ROWS, _ROUND_BYTES = 500, 1 << 20
#: Longer columns are read row by row, which bounds the memory of a query.
_INLINE_BYTES = 8 << 10
#: No valid row has a longer column, and a longer one is not read.
_COLUMN_BYTES = 2 << 20
#: A row of a batch waits for an earlier one that is held. A row that closes the batch waits for all earlier ones.
_NOT_WAITING_FOR_ITS_BATCH = """CASE WHEN batch IS NULL THEN TRUE
    WHEN id >= (SELECT min(e.id) FROM {0} e WHERE e.held = TRUE AND e.batch = o.batch) THEN FALSE
    WHEN closes THEN id = (SELECT min(e.id) FROM {0} e WHERE e.held = FALSE AND e.batch = o.batch) ELSE TRUE END"""


class Key(NamedTuple):
    """Identifies a row for ever. The token is random, since a table that was truncated or restored uses its ids again."""

    id: int
    token: int


class Row(NamedTuple):
    """A committed command. `held` says that it was refused for its batch."""

    key: Key
    queue: str
    batch: str
    held: bool
    command: bytes
    #: Why it has no command.
    fault: str = ""
    #: The group that can wait for it; empty for the unnamed one. None if the group is unknown, or its batch waits instead.
    group: str | None = None

    @property
    def is_about_its_batch(self) -> bool:
        """Whether it opens or closes a batch, and so waits for no queue."""
        return bool(self.batch) and not self.queue


class Table(Connection):
    """Methods block, and raise the errors of the driver."""

    def __init__(self, source: Any) -> None:
        super().__init__(source)
        self.identity = IdentityTable(self)
        #: A condition of each select whose rows may be pushed.
        self.is_owned = "FALSE"
        # These only save statements. Until a row without `push` is seen, the table may be one of 0.4.0, which lacks columns.
        self._is_readable = False
        self._deleted: Sequence[Key] = ()

    def close(self) -> None:
        super().close()
        self._is_readable, self._deleted = False, ()

    def count(self) -> int:
        return int(self.query(f"SELECT count(*) AS count FROM {self.outbox.table()}")[0]["count"])

    def apart_from(self, queues: Collection[str], marks: Collection[str], keys: Sequence[Key]) -> str:
        """Returns a condition for the rows that wait neither for their batch nor for one of these."""
        parts = [_NOT_WAITING_FOR_ITS_BATCH.format(self.outbox.table())]
        if queues:
            # A column of SQLite can hold any type.
            queue = "CAST(queue AS TEXT)" if self.outbox.kind == "sqlite" else "queue"
            parts += [f"({queue} NOT IN ({', '.join(map(self.outbox.literal, queues))}) OR (queue = '' AND batch <> ''))"]
        if marks:
            parts += [f"(refusal IS NULL OR refusal NOT IN ({', '.join(map(self.outbox.literal, marks))}))"]
        return " AND ".join(reversed([*parts, f"NOT ({_among(keys)})"] if keys else parts))

    def glance(self, condition: str) -> tuple[int, int]:
        """Returns the id of the last row, and of the oldest with this condition; 0 for none. An idle relay runs nothing else."""
        table = self.outbox.table()
        oldest = f"SELECT id FROM {table} o WHERE {condition} ORDER BY id LIMIT 1"
        (row,) = self.query(f"SELECT (SELECT max(id) FROM {table}) AS last, ({oldest}) AS oldest, {ON_PRIMARY[self.outbox.kind]}")
        return row["last"] or 0, row["oldest"] or 0

    def oldest(self, condition: str) -> tuple[list[Row], bool]:
        """Returns a round of rows whose commits no crash can undo, and whether the round had space left."""
        rows: list[Row] = []
        size = 0
        for each in self._list(condition, _INLINE_BYTES, durably=True):
            for row in self.find(_key(each)) if _INLINE_BYTES < each["longest"] <= _COLUMN_BYTES else [_row(each)]:
                size += len(row.command)
                if size > _ROUND_BYTES and rows:
                    return rows, False
                rows.append(row)
        return rows, len(rows) < _ROUND_ROWS

    def find(self, key: Key) -> list[Row]:
        """Returns this row, or none if it is gone."""
        return [_row(each) for each in self._list(_among([key]), _COLUMN_BYTES)]

    def _list(self, condition: str, most_bytes: int, durably: bool = False) -> list[Columns]:
        kind, is_readable = self.outbox.kind, self._is_readable
        length = "length(CAST({} AS BLOB))" if kind == "sqlite" else "OCTET_LENGTH({})"
        large, names = (("push", *readable.LARGE), readable.NAMES) if is_readable else (("push",), ())
        numbers = ("held", "closes", "replaces", *readable.NUMBERS) if is_readable else ("held",)
        columns = [f"CAST({each} AS INTEGER) AS {each}" if kind == "sqlite" else each for each in numbers]
        columns += [f"{self._bytes(each)} AS {each}" for each in ("queue", "batch", *names)]
        columns += [f"CASE WHEN {length.format(each)} <= {most_bytes} THEN {self._bytes(each)} END AS {each}" for each in large]
        longest = length.format("push")
        if is_readable:
            lengths = ", ".join(f"COALESCE({length.format(each)}, 0)" for each in readable.LARGE)
            longest = f"COALESCE({longest}, {'max' if kind == 'sqlite' else 'GREATEST'}({lengths}))"
        sql = f"SELECT id, token, {', '.join(columns)}, {longest} AS longest FROM {self.outbox.table()} o"
        rows = self.query(
            f"{sql} WHERE {condition} AND {self.is_owned} AND {ON_PRIMARY[kind]} ORDER BY id LIMIT {_ROUND_ROWS}", durably
        )
        if any(row["longest"] is None for row in rows):
            self._is_readable = True
            return self._list(condition, most_bytes, durably)
        return sorted(rows, key=_key)

    def _bytes(self, column: str) -> str:
        return column if self.outbox.kind == "postgresql" and column in ("push", "body_bytes") else self.outbox.as_bytes(column)

    def held_after(self, batch: str, most: int) -> list[tuple[Key, str, str]]:
        """Returns key, batch and refusal of held rows, in the order of their batches, from after this one on."""
        sql = f"SELECT id, token, {self._bytes('batch')} AS name, {self._bytes('refusal')} AS why FROM {self.outbox.table()}"
        sql += f" WHERE held = TRUE AND batch > {self.outbox.literal(batch)} AND {ON_PRIMARY[self.outbox.kind]}"
        rows = self.query(f"{sql} ORDER BY held, batch, id LIMIT {most}")
        return [(_key(row), _name(row["name"]), _name(row["why"])) for row in rows]

    def delete(self, keys: Sequence[Key]) -> None:
        """Deletes those of the rows that still exist. The deletion is durable when this returns."""
        if keys and keys != self._deleted:
            delete = f"{BY_KEY_IS_SAFE}DELETE o" if self.outbox.kind == "mysql" else "DELETE"
            self.change(f"{delete} FROM {self._by_key()} WHERE {_among(keys)}", durably=True)
            self._deleted = keys

    def note(self, refusals: Mapping[Key, str], hold: bool = False) -> None:
        """A refusal can quote the name of a group, and PostgreSQL stores no NUL in a text."""
        if refusals:
            texts = (f"WHEN {key.id} THEN {self.outbox.literal(text.replace(chr(0), '?'))}" for key, text in refusals.items())
            assignments = f"{'held = TRUE, ' * hold}refusal = CASE id {' '.join(texts)} END"
            self.change(f"UPDATE {self._by_key()} SET {assignments} WHERE {_among(list(refusals))}")

    def _by_key(self) -> str:
        """On MySQL a scan, which the optimizer prefers for most of a table, would wait for each open transaction."""
        return self.outbox.table() + (" o FORCE INDEX (PRIMARY)" if self.outbox.kind == "mysql" else "")


def _among(keys: Sequence[Key]) -> str:
    ids, tokens = (", ".join(map(str, each)) for each in zip(*keys, strict=True))
    return f"id IN ({ids}) AND token IN ({tokens})"


def _key(columns: Columns) -> Key:
    return Key(int(columns["id"]), int(columns["token"]))


def _name(column: bytes | None) -> str:
    return bytes(column or b"").decode(errors="surrogateescape")


def _row(found: Columns) -> Row:
    columns: Columns = {name: bytes(value) if isinstance(value, memoryview) else value for name, value in found.items()}
    row = Row(_key(columns), _name(columns["queue"]), _name(columns["batch"]), bool(columns["held"]), b"")
    try:
        if columns["longest"] > _COLUMN_BYTES:
            raise ValueError(f"a column has {columns['longest']} bytes, and a body has at most 1 MiB")
        command = readable.command(columns) if columns["push"] is None else columns["push"]
    except ValueError as error:
        group = ""
        with suppress(ValueError):
            group = readable.label(columns, "group_key")
        return row._replace(fault=f"{error}; correct the row, or delete it", group=None if row.batch else group)
    with suppress(*MALFORMED):
        if command[0] in (*_pushes.OPEN_BATCH, _pushes.CLOSE_BATCH):
            return row._replace(command=command)
        if push := _pushes.read_push(command):
            return row._replace(command=command, group=push.tags.get(_pushes._GROUP_TAG, b"").decode())
    return row._replace(fault="the row is not a command of this version; upgrade the application, or delete the row")
