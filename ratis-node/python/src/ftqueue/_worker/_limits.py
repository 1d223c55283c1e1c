"""The limits of one task, which take the place of those of its worker."""

from typing import NamedTuple

from .. import commands
from ..commands import Duration
from ..errors import PermanentFailureError


def timeout_seconds(timeout: Duration) -> float:
    """Raises TypeError or ValueError for a wrong timeout."""
    return commands._within("timeout in milliseconds", commands._millis("timeout", timeout), 1, 2**40) / 1000


def backoff_seconds(backoff: tuple[Duration, Duration]) -> tuple[float, float]:
    """Raises TypeError or ValueError for a wrong backoff."""
    form = "backoff is the first and the longest delay, such as (1, 600)"
    try:
        first, longest = backoff
    except (TypeError, ValueError) as error:
        raise type(error)(form) from None
    delays = commands._millis("backoff", first) / 1000, commands._millis("backoff", longest) / 1000
    if delays[0] > delays[1]:
        raise ValueError(form)
    return delays


class Limits(NamedTuple):
    """The options of one task, in seconds. None leaves one to the queue or the worker."""

    max_deliveries: int | None = None
    timeout: float | None = None
    backoff: tuple[float, float] | None = None

    @staticmethod
    def of(max_deliveries: int | None, timeout: Duration | None, backoff: tuple[Duration, Duration] | None) -> "Limits":
        """Raises TypeError or ValueError for a wrong option."""
        return Limits(
            None if max_deliveries is None else commands._within("max_deliveries", max_deliveries, 1, 2**31 - 1),
            None if timeout is None else timeout_seconds(timeout),
            None if backoff is None else backoff_seconds(backoff),
        )

    def used_up(self, deliveries: int) -> PermanentFailureError | None:
        """Returns why a job that has failed in so many deliveries is dead; None if it gets another."""
        if self.max_deliveries and deliveries >= self.max_deliveries:
            return PermanentFailureError(f"the task has used its {self.max_deliveries} deliveries")
        return None
