"""Finds the rows that a direct push must not overtake: those of its queue with its group, or with the key that it replaces."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from .._wire._codec import sized
from .rows import OPTIONS
from .tables import Outbox


class EarlierRows(NamedTuple):
    queue: str
    #: The value of each column that makes a row an earlier one.
    keys: Mapping[str, str]

    @staticmethod
    def of(queue: str, options: Mapping[str, Any]) -> "EarlierRows | None":
        """Takes the options of `commands.push`. Returns None for a push that may overtake all rows."""
        given = {"group_key": options.get("group"), "unique_key": options.get("unique") if options.get("replace") else None}
        keys = {column: str.__str__(value) for column, value in given.items() if value}
        return EarlierRows(queue, keys) if keys else None

    def last_id(self, outbox: Outbox, up_to: int | None, is_readable: bool) -> tuple[str, list[object]]:
        """Returns a query with `?` for each of the parameters. A table of 0.4.0 is not readable: it has only the column `push`.

        A body can contain an encoded key too. Such a row only makes the push wait.
        """
        in_push = "position(? IN push) > 0" if outbox.kind == "postgresql" else "INSTR(push, ?) > 0"
        matches: list[tuple[str, object]] = []
        for column, value in self.keys.items():
            matches.append((in_push, bytes([OPTIONS.index(column) + 1]) + sized(2, value.encode())))
            # A row with a NUL in a key is always encoded.
            if is_readable and "\0" not in value:
                matches.append((f"{column} = ?", value))
        sql = f"SELECT max(id) FROM {outbox.table()} WHERE queue = ? AND ({' OR '.join(each for each, _ in matches)})"
        return sql + ("" if up_to is None else f" AND id <= {up_to}"), [self.queue, *(each for _, each in matches)]


class RowsOfBatch(NamedTuple):
    """The rows that the closing of a batch must not overtake."""

    name: str

    def last_id(self, outbox: Outbox, up_to: int | None, is_readable: bool) -> tuple[str, list[object]]:
        return f"SELECT max(id) FROM {outbox.table()} WHERE held IN (TRUE, FALSE) AND batch = ?", [self.name]
