"""What `once` needs of a connection, whichever library it is from."""

import inspect
import logging
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractContextManager, asynccontextmanager, nullcontext
from typing import Any, NamedTuple

from ..._outbox.drivers import is_a, listening
from .dialects import POSTGRESQL, Dialect

log = logging.getLogger("ftqueue")


class Answer(NamedTuple):
    """The number of rows that a statement has changed, or the rows of a query."""

    changed: int
    rows: Sequence[Sequence[Any]]


class Database(ABC):
    """The application's connection, during one call of `once`. Methods raise the errors of its library."""

    #: Empty for the table that the connection finds by itself.
    schema = ""
    #: How to get a relay for it.
    remedy = (
        "call ftqueue.add_once_database(engine_or_connect_function) before the worker starts, and grant the rights that its"
        " relay asks for"
    )
    #: The Connection or AsyncConnection of SQLAlchemy that has the transaction.
    core: Any = None

    def __init__(self, connection: Any, dialect: Dialect, is_async: bool = False) -> None:
        self.connection, self.dialect, self.is_async = connection, dialect, is_async

    @abstractmethod
    async def is_in_transaction(self) -> bool:
        """Tells whether the caller has left a transaction open."""

    @abstractmethod
    async def execute(self, sql: str, *parameters: object) -> Answer:
        """Runs a statement that has `?` for each parameter."""

    @abstractmethod
    async def _begin(self) -> None: ...

    @abstractmethod
    async def _commit(self) -> None: ...

    @abstractmethod
    async def _roll_back(self) -> None:
        """Is also called after `_begin` or `_commit` has failed."""

    async def _driver(self) -> Any:
        """Returns the driver's own connection, on which the transaction runs."""
        return self.connection

    def commits_later(self) -> bool:
        """Tells whether its commits are part of an outer transaction, as in a test that rolls everything back."""
        return False

    def has_rolled_back(self) -> bool:
        """Tells whether the library has ended the transaction, as an ORM does at an exception."""
        return False

    def is_before_commit(self) -> bool:
        """Tells whether a hook that runs during `_commit` can still write in the transaction."""
        return False

    async def for_rows(self) -> "Database":
        """Returns where a push writes its row. Raises RuntimeError if a statement would disturb one that still runs."""
        driver = await self._driver()
        streams = is_a(driver, "pymysql.Connection") and driver._result and driver._result.unbuffered_active
        if streams or (is_a(driver, "psycopg.Connection") and driver.lock.locked()):
            raise RuntimeError("a push in once needs its connection, which is streaming rows; push when the statement has ended")
        return self

    async def flush(self) -> None:  # noqa: B027
        """Writes what the library has held back while the function ran."""

    def _without_hooks(self) -> AbstractContextManager[None]:
        """Hides a commit in the block from the application's hooks."""
        return nullcontext()

    @asynccontextmanager
    async def transaction(self, with_hooks: bool = False) -> AsyncIterator[None]:
        """Commits unless the block raises. Raises RuntimeError after a commit that a synchronous standby may lack.

        Each call of `once` has one transaction `with_hooks`. Its others, such as those of the cleanup, are not the application's.
        """
        warnings: list[str] = []
        try:
            await self._begin()
            yield
            heard = listening(await self._driver(), warnings) if self.dialect is POSTGRESQL else nullcontext()
            with heard, nullcontext() if with_hooks else self._without_hooks():
                await self._commit()
        except BaseException:
            try:
                await self._roll_back()
            except Exception as error:
                log.debug("the rollback of once has failed too: %s", error)
            raise
        # A cancelled wait for the standby has no code of its own. Any other warning costs one delivery, and no second effect.
        if warnings:
            raise RuntimeError(f"the synchronous standby may lack this commit, so the job must run again: {warnings[0]}")


async def resolved(result: Any) -> Any:
    """Returns the result of a method that a library has in a blocking and an async form."""
    return await result if inspect.isawaitable(result) else result
