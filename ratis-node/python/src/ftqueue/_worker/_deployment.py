"""Tells of a broken deployment. Its worker makes no dead letters, so no other error would reach an error tracker."""

import logging

from .._connection._failures import describe

_REPORTED_RETURNS = 3

log = logging.getLogger("ftqueue")


class DeploymentFaults:
    """The faults of one worker until its first finished job. Java's class of this name has the same rule."""

    def __init__(self) -> None:
        self._returns = 0
        self._last = ""
        self._finished = False

    def job_finished(self) -> None:
        """Notes that the cluster has accepted the acknowledgement of a job."""
        self._finished = True

    def job_returned(self, why: BaseException) -> None:
        """Notes that a job goes back uncounted for a fault of the worker, and logs one error after several."""
        self._returns, self._last = self._returns + 1, describe(why)
        if self._returns == _REPORTED_RETURNS and (report := self.report()):
            log.error("%s", report)

    def report(self) -> str | None:
        """Returns one line if a job has gone back and none has finished, or else None."""
        if self._finished or not self._returns:
            return None
        returned = "a job back" if self._returns == 1 else f"jobs back {self._returns} times"
        return (
            f"the worker has finished no job, and has given {returned} for a fault that may be its own;"
            f" check its deployment: {self._last}"
        )
