"""Remembers the tenants whose jobs went back at a full group."""

_MOST_REMEMBERED = 1000


class FullGroups:
    """Their next jobs do not wait while jobs of others succeed. Alone they do, or the worker would run its backlog in vain."""

    def __init__(self) -> None:
        self._successes = 0
        #: By the group of a job that went back, the successes at that time.
        self._known: dict[str | None, int] = {}

    def succeeded(self, group: str | None) -> None:
        self._successes += 1
        self._known.pop(group, None)

    def went_back(self, group: str | None) -> None:
        self._known[group] = self._successes
        if len(self._known) > _MOST_REMEMBERED:
            del self._known[next(iter(self._known))]

    def holds_up_others(self, group: str | None) -> bool:
        """Tells whether a wait of this group's job would only hold up other tenants."""
        return self._known.get(group, self._successes) < self._successes
