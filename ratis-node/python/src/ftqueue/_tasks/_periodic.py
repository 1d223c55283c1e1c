"""Keeps the schedules of a cluster equal to the periodic tasks that its workers declare.

The cluster pushes once for each due time, however many workers declare a schedule. Workers of two versions agree through two
of its attributes. `declared` has the digest of the definition, followed by those of the definitions that it has replaced.
`confirmed` changes in each round while a worker with that definition runs. So:

- A new definition takes effect at once.
- A replaced one returns only when its successor is no longer confirmed, as after a rollback.
- One for another queue waits in the same way, since the name may belong to another application.
- A schedule that is neither declared here nor confirmed elsewhere is removed.
- A paused schedule is never removed, since it would return without its pause.

Workers count their own rounds, so neither a wrong clock nor an outage of the cluster ages a schedule.
"""

import hashlib
import logging
import os
import re
import threading
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from .. import commands
from .._wire._task_bodies import task_of
from ..client import Client
from ..commands import Command, Duration
from ..errors import FtqError, Reason, RejectedError
from ..items import Schedule

_DECLARED, _CONFIRMED = "ftqueue.declared", "ftqueue.confirmed"
_ROUND_SECONDS = 30.0
ABANDONED_AFTER_ROUNDS = 6
_MOST_DIGESTS = 8

log = logging.getLogger("ftqueue")


class Periodic:
    """A declared schedule. Raises TypeError or ValueError for a wrong option; the cluster checks cron and zone."""

    def __init__(
        self, name: str, queue: str, body: bytes, cron: str, zone: str, every: Duration, overlap: bool = True, **push: Any
    ) -> None:
        self.name, self.queue, self._body = name, queue, body
        self._attributes = push.pop("attributes", {})
        self._options = {"cron": cron, "zone": zone, "every": every, "unique": True, **push}
        try:
            if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9_.-]+", name):
                raise ValueError("give it a name with the characters A-Z a-z 0-9 _ . -")
            if not isinstance(cron, str) or not isinstance(zone, str):
                raise TypeError("cron and zone must each be a str, such as '0 9 * * MON-FRI' and 'Europe/Berlin'")
            if others := push.keys() - {"ttl", "group", "until"}:
                raise ValueError(f"it cannot have the option {min(others)}; only ttl, group, until and attributes apply")
            if type(overlap) is not bool or (not overlap and "group" in push):
                raise ValueError("overlap must be True, or False for a task without a group")
            #: Keeps its runs apart; empty if they may overlap.
            self.own_group = "" if overlap else self._options.setdefault("group", f"schedule:{name}")
            self.digest = hashlib.sha256(self.command({}, replace=False).encoded).hexdigest()[:10]
        except (TypeError, ValueError) as error:
            raise type(error)(f"periodic task {name!r}: {error}") from None

    def is_like(self, stored: Schedule) -> bool:
        """Tells whether a schedule pushes the same task to the same queue."""
        return (stored.label, task_of(stored.item)) == (self.queue, task_of(self._body))

    def command(self, marks: dict[str, str], replace: bool) -> Command[bool]:
        attributes = self._attributes | marks
        return commands.add_schedule(self.name, self.queue, self._body, replace=replace, attributes=attributes, **self._options)


class Schedules:
    """The periodic tasks of the queues that one worker serves. With `overrule`, no other version is waited for."""

    def __init__(self, client: Client, queues: Sequence[str], declared: Iterable[Periodic], overrule: bool = False) -> None:
        self._client, self._queues, self._overrule = client, queues, overrule
        self._declared = {each.name: each for each in declared}
        self._own = [each for each in self._declared.values() if each.queue in queues]
        #: For each schedule, its last confirmation and for how many rounds that has not changed.
        self._seen: dict[str, tuple[str, int]] = {}
        self._told: set[str] = set()

    def declare(self) -> None:
        """Runs the first round. Raises ValueError for a wrong cron line or zone, and otherwise like any operation."""
        for queue in {each.queue for each in self._own}:
            # This names a missing right `read`, without which the listing would only be empty.
            self._client.details(queue)
        if self._own or self._overrule:
            self.run_round()
        self._overrule = False

    @contextmanager
    def maintained(self) -> Iterator[None]:
        """Runs further rounds on a thread, until the block ends."""
        ended = threading.Event()

        def maintain() -> None:
            while not ended.wait(_ROUND_SECONDS):
                try:
                    self.run_round()
                except (FtqError, ValueError) as error:
                    if (self._own or self._seen) and not ended.is_set():
                        log.warning("the periodic tasks cannot be updated: %s; the worker tries again", error)

        threading.Thread(target=maintain, name="ftqueue-periodic", daemon=True).start()
        try:
            yield
        finally:
            ended.set()

    def run_round(self) -> None:
        stored, before = {each.name: each for each in self._client.schedules()}, self._seen
        self._seen = {}
        for name, schedule in stored.items():
            if confirmed := schedule.options.attributes.get(_CONFIRMED):
                former, rounds = before.get(name, ("", 0))
                self._seen[name] = confirmed, rounds + 1 if confirmed == former else 0
        refusal: Exception | None = None
        for periodic in self._own:
            try:
                self._update(periodic, stored.get(periodic.name), first=periodic.name not in before)
            except (ValueError, RejectedError) as error:  # The others must still be confirmed.
                refusal = refusal or error
        if refusal:
            raise refusal
        for name, (_, rounds) in self._seen.items():
            abandoned = (rounds >= ABANDONED_AFTER_ROUNDS or self._overrule) and name not in self._declared
            removable = abandoned and stored[name].label in self._queues and not stored[name].paused
            if removable and self._change(name, commands.remove_schedule(name)):
                log.info("the periodic task %s is removed, since no worker declares it any more", name)

    def _update(self, periodic: Periodic, stored: Schedule | None, first: bool) -> None:
        name, own = periodic.name, periodic.digest
        # The jobs of a group run one at a time, unless its queue is fair. A queue can become so at any time.
        if periodic.own_group and self._client.details(periodic.queue).settings.fair:
            self._change(name, commands.set_group(periodic.queue, periodic.own_group, max_leased=1))
        digests = stored.options.attributes.get(_DECLARED, "").split() if stored else []
        current, (_, rounds) = digests[:1] == [own], self._seen.get(name, ("", ABANDONED_AFTER_ROUNDS))
        if current and not rounds and not first:
            return
        if stored and not digests and not periodic.is_like(stored):
            raise _name_in_use(name, "choose another, or remove that one")
        contested = rounds < ABANDONED_AFTER_ROUNDS and not self._overrule
        if stored and contested and (own in digests[1:] or stored.label != periodic.queue):
            self._tell_wait(periodic, stored)
            return
        marks = {_DECLARED: " ".join(list(dict.fromkeys([own, *digests]))[:_MOST_DIGESTS]), _CONFIRMED: os.urandom(5).hex()}
        if not self._change(name, periodic.command(marks, replace=stored is not None)):
            return
        self._told.discard(name)
        self._seen[name] = marks[_CONFIRMED], 0
        if not current:
            log.info("the periodic task %s is %s", name, "changed" if stored else "added")

    def _tell_wait(self, periodic: Periodic, stored: Schedule) -> None:
        if (name := periodic.name) in self._told:
            return
        self._told.add(name)
        until = f"until this worker has seen it unconfirmed for {ABANDONED_AFTER_ROUNDS * _ROUND_SECONDS:g} s"
        if stored.label == periodic.queue:
            log.warning("the periodic task %s keeps the definition of another version, %s", name, until)
        else:
            remedy = "if that is another application, give this one another name"
            log.error("the periodic task %s stays in queue %r, %s; %s", name, stored.label, until, remedy)

    def _change(self, name: str, command: Command[object]) -> bool:
        """Returns False if it is left to the next round."""
        try:
            self._client._execute(command)
        except RejectedError as error:
            if error.reason is Reason.MALFORMED:
                raise ValueError(f"periodic task {name!r}: {error.hint}") from None
            if error.reason is Reason.NO_SPACE:
                # Only workers can end that state, so they must start.
                log.warning("the periodic task %s cannot be updated: %s; the worker tries again", name, error)
            elif error.reason not in (Reason.SCHEDULE_EXISTS, Reason.NO_SUCH_SCHEDULE):
                raise
            elif error.reason is Reason.SCHEDULE_EXISTS and all(each.name != name for each in self._client.schedules()):
                # No other worker was faster: the schedule is one of a queue that this worker may not read.
                remedy = "it belongs to another team, and all teams share these names; give yours a prefix with name="
                raise _name_in_use(name, remedy) from None
            return False
        return True


def _name_in_use(name: str, remedy: str) -> ValueError:
    return ValueError(f"periodic task {name!r}: a schedule for another job has this name; {remedy}")
