"""How much a client sends to a cluster that cannot keep up. No I/O and no clock; confined to one thread."""

from collections import deque

#: An overloaded leader refuses sessions with more outstanding commands than this first.
_LEAST_WINDOW = 8
_ANSWERS_PER_STEP = 8
_PERIODS, _PERIODS_PER_TIMEOUT = 3, 10


class SendWindow:
    """How many commands may be outstanding. It shrinks after BUSY, so that the excess is not sent and refused again and again."""

    def __init__(self, most: int) -> None:
        self._most = most
        self.size: float = most

    def refused(self, place: int) -> None:
        """Notes BUSY for the command at this place among the outstanding ones."""
        self.size = min(self.size, max(_LEAST_WINDOW, place // 2))

    def answered(self, idle: bool) -> None:
        """Notes a final answer. If the session is `idle` after it, the refusals so far are forgotten."""
        if self.size < self._most:
            self.size = self._most if idle else self.size + 1 / _ANSWERS_PER_STEP


class DrainRate:
    """How fast commands are answered while others wait. The best of three periods counts, since a pause is no overload."""

    def __init__(self) -> None:
        self._rates: deque[float] = deque(maxlen=_PERIODS)
        self._since = self._backlog_since = 0.0
        #: The deadline of the newest command.
        self.last_deadline = 0.0
        self._answers = 0

    def answered(self, now: float, waiting: int, timeout: float) -> bool:
        """Notes an answer. Returns whether commands kept coming, and those that wait need more than a whole timeout.

        A single burst keeps all its time: the cluster may get faster, and no later command would gain from its end.
        """
        if not waiting:
            self._rates.clear()
            self._answers = 0
            return False
        if not self._answers:
            self._backlog_since = now
        elif now - self._since > timeout / _PERIODS_PER_TIMEOUT:
            self._rates.append(self._answers / (now - self._since))
            self._answers = 0
        if not self._answers:
            self._since = now
        self._answers += 1
        lasting = self.last_deadline - timeout - self._backlog_since >= timeout / _PERIODS_PER_TIMEOUT * _PERIODS
        return lasting and len(self._rates) == _PERIODS and waiting > max(self._rates) * timeout
