"""Reaches the `ftq_once` of other schemas. Statements name the schema, so no setting stays on a pooled connection."""

import re
from collections.abc import Collection, Sequence
from copy import copy

from ..._outbox.drivers import quoted, text_of
from .database import Answer, Database
from .dialects import MYSQL, POSTGRESQL, SQLITE

_TABLE = re.compile(r"\b(FROM|INTO|UPDATE|DELETE) ftq_once\b")
_PER_QUERY = 100
_WITH_TABLE = {
    POSTGRESQL: "SELECT schemaname FROM pg_tables WHERE tablename = 'ftq_once'",
    MYSQL: "SELECT table_schema FROM information_schema.tables WHERE table_name = 'ftq_once'",
}


def matches(schema: str, patterns: Collection[str]) -> bool:
    return any(re.fullmatch(".*".join(map(re.escape, each.split("*"))), schema) for each in patterns)


def within(database: Database, schema: str) -> Database:
    """Returns the same connection with the table of this schema; for an empty name, with the one that it finds by itself."""
    if not schema:
        return database
    table, other = f"{quoted(database.dialect.kind, schema)}.ftq_once", copy(database)

    async def execute(sql: str, *parameters: object) -> Answer:
        return await database.execute(_TABLE.sub(lambda found: f"{found[1]} {table}", sql), *parameters)

    vars(other).update(schema=schema, execute=execute)
    return other


async def named(database: Database, patterns: Collection[str]) -> list[str]:
    """Returns the matching schemas that have the table."""
    if not patterns or database.dialect is SQLITE:
        return []
    async with database.transaction():
        return [each for each in await with_table(database) if matches(each, patterns)]


async def with_table(database: Database) -> list[str]:
    return [text_of(name) for (name,) in (await database.execute(_WITH_TABLE[database.dialect])).rows]


async def with_row(database: Database, schemas: Sequence[str], condition: str, parameter: object) -> list[str]:
    """Returns those of the schemas that may have a row with this condition."""
    found: list[str] = []
    for start in range(0, len(schemas), _PER_QUERY):
        some = schemas[start : start + _PER_QUERY]
        try:
            tables = [f"{quoted(database.dialect.kind, each)}.ftq_once" for each in some]
            parts = [f"(SELECT {at} FROM {each} WHERE {condition} LIMIT 1)" for at, each in enumerate(tables)]
            async with database.transaction():
                rows = (await database.execute(" UNION ALL ".join(parts), *[parameter] * len(some))).rows
            found += [some[at] for (at,) in rows]
        except Exception:  # The visit to each schema reports its own failure.
            found += some
    return found
