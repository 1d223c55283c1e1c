"""Keeps a link to the leader, or to a node that forwards to it, and stays with the cluster that it reached first."""

from __future__ import annotations

import asyncio
import logging
import time
from typing import Protocol
from uuid import UUID

from .._wire import _codec
from ..errors import Reason
from ._key_watch import KeyWatch
from ._link import Link, LinkError
from ._settings import Settings, split_address
from ._standbys import Standbys

_STAGGER_SECONDS = 0.05
_GREETING_SECONDS = 2.0
#: Requests count from 1.
_MEMBERS_CORRELATION = 0

log = logging.getLogger("ftqueue")


class RouteUser(Protocol):
    """Sends its requests over a route, and hears what happens to it. Called on the loop's thread."""

    def send_all(self) -> None: ...
    def flush(self) -> None: ...
    def is_quiet(self) -> bool: ...
    def answered(self, correlation: int, status: int, position: bytes, reply: bytes) -> None: ...
    def item_ready(self, correlation: int, ticket: int) -> None: ...
    def link_lost(self) -> None: ...
    def cluster_replaced(self) -> None: ...
    def unreachable(self, why: str) -> None: ...
    def denied(self, reason: Reason, why: str) -> None: ...


class Route:
    """Tries all known addresses side by side, each a little later than the one before, and uses the first that answers.

    So no request waits for a paused node, or for an address that leads nowhere from behind a load balancer. The link to a
    leader is opened beside the current one, and replaces it when no request is in flight. Confined to the loop's thread.
    """

    def __init__(self, settings: Settings, dispatcher: RouteUser) -> None:
        self._settings, self._dispatcher = settings, dispatcher
        #: The address that failed last is at the end.
        self._addresses = list(settings.addresses)
        self._cluster_id, self._cluster_name = settings.cluster_id, ""
        self._link: Link | None = None
        self._leader_link: Link | None = None
        self._attempts: list[asyncio.Task[None]] = []
        self._standbys = Standbys(settings)
        self._keys = KeyWatch(settings, self._move_to)
        self._members: list[str] = []
        self._failures: dict[str, LinkError] = {}
        self._linked_at = self._pause = 0.0
        self._closed = False

    def is_ready(self) -> bool:
        return self._link is not None and self._leader_link is None

    def is_led(self) -> bool:
        """Tells whether the node names a leader."""
        return bool(self._link and self._link.leader[0])

    def whereabouts(self) -> tuple[list[str], UUID | None]:
        """Returns the known addresses, the connected one first, and the id of their cluster."""
        connected = [self._link.address] if self._link else []
        return list(dict.fromkeys(connected + self._addresses)), self._cluster_id

    def send(self, frame: bytes) -> None:
        if self._link:
            self._link.send(frame)

    def flush(self) -> None:
        if self._link:
            self._link.flush()

    def take_heard(self) -> bool:
        """Tells whether any byte has arrived since the last call."""
        if not self._link:
            return False
        heard, self._link.heard = self._link.heard, False
        return heard

    def open(self) -> None:
        """Starts to connect, unless there is a link or an attempt."""
        if not (self._link or self._attempts or self._closed):
            self._failures.clear()
            for place, address in enumerate(self._addresses):
                self._attempts.append(asyncio.create_task(self._connect(address, self._pause + place * _STAGGER_SECONDS)))

    def rest(self) -> None:
        """Stops connecting, since no request waits."""
        if not self._link:
            self._cancel_attempts()

    def seek_newer_leader(self, silent: bool) -> None:
        """Moves to a node that knows a newer leader, if one was found. Looks for one if the own node is `silent`."""
        if not (link := self._link):
            return
        if silent:
            self._standbys.extend(self._alternatives(link), link, max(1, len(self._members or self._addresses) // 2))
        if newer := self._standbys.take_newer_than(link.led_term):
            if self._leader_link:
                newer.close()
            else:
                # Through a load balancer, a new link might lead to the silent node again.
                self._leader_link = newer
            self.leave("another node knows a newer leader")

    def _alternatives(self, link: Link) -> list[str]:
        """Returns where to look for other nodes, in order. A load balancer is worth several attempts."""
        own = link.address
        if self._settings.only_these or (len(self._members) > 1 and own not in self._members):
            given = [each for each in self._settings.addresses if each != own]
            # It may also be another name of one node, so a reported address gets an attempt too.
            reported = [each for each in self._members if each != link.leader[1]]
            return [*given, own, own, *reported[:1], own, own]
        return [each for each in self._addresses if each != own]

    def leave(self, why: str) -> None:
        if self._link:
            log.debug("leaving %s: %s", self._link.address, why)
            self._link.close()

    def close(self) -> None:
        self._closed = True
        self._cancel_attempts()
        if self._leader_link:
            self._leader_link.close()
        self.leave("the client is closed")

    def _cancel_attempts(self) -> None:
        while self._attempts:
            self._attempts.pop().cancel()

    async def _connect(self, address: str, pause: float) -> None:
        timeout, retry_pause = _GREETING_SECONDS, 0.02
        # Before Python 3.12, wait_for can swallow a cancellation.
        while asyncio.current_task() in self._attempts:
            await asyncio.sleep(pause)
            try:
                link = await Link.open(address, self._settings, timeout)
                if asyncio.current_task() not in self._attempts:
                    link.close()
                    return
                self._check_cluster(link)
                self._use(link)
            except LinkError as error:
                self._failed(address, error)
                timeout = min(timeout + 1, 5 * _GREETING_SECONDS)
                pause = retry_pause = min(2 * retry_pause, 0.5)

    def _check_cluster(self, link: Link) -> None:
        """Closes the link and raises LinkError unless its node belongs to this client's cluster."""
        found, name = link.welcome.cluster_id, link.welcome.cluster
        if link.closed or found is None:
            link.close()
            raise LinkError(f"{link.address} is not ready")
        if (expected := self._settings.learned.get(link.address)) not in (None, found) and found != self._cluster_id:
            link.close()
            raise LinkError(f"{link.address} belongs to cluster {name} {found}, not to {expected}")
        if self._cluster_id not in (None, found):
            # A restored cluster has a new id, and its clients continue.
            restored = name == self._cluster_name and link.address in self._settings.addresses and not self._settings.cluster_id
            if not (restored and self._all_failed()):
                link.close()
                why = f"{link.address} belongs to cluster {name} {found}, not to {self._cluster_id}; check the address"
                raise LinkError(why, None if restored else Reason.WRONG_CLUSTER)
            log.warning("cluster %s has a new id: it was restored or created again, and may lack earlier operations", name)
            self._addresses = list(self._settings.addresses)
            self._dispatcher.cluster_replaced()
        self._cluster_id, self._cluster_name = found, name

    def _all_failed(self) -> bool:
        return all(address in self._failures for address in self._addresses)

    def _failed(self, address: str, error: LinkError) -> None:
        self._failures[address] = error
        named = [each for each in self._settings.addresses if each not in self._settings.learned]
        given = [self._failures[each] for each in named if each in self._failures]
        self._dispatcher.unreachable(str(next((each for each in given if each.denial), error)))
        if self._all_failed() and all(each.denial for each in given) and given[0].denial:
            self._dispatcher.denied(given[0].denial, str(given[0]))
            self._failures.clear()

    def _use(self, link: Link) -> None:
        self._link, self._leader_link, self._linked_at = link, None, time.monotonic()
        link.send(_codec.want_details())
        link.receiver, link.on_close = self._received, self._lost
        self._keys.watch(link)
        self._follow(link, link.leader)
        self._dispatcher.send_all()

    def _lost(self) -> None:
        lost, self._link = self._link, None
        self._cancel_attempts()
        self._standbys.close()
        self._keys.stop()
        if lost and lost.address in self._addresses:
            self._addresses.remove(lost.address)
            self._addresses.append(lost.address)
        self._pause = 0 if time.monotonic() - self._linked_at > 1 else min(2 * self._pause + 0.01, 0.5)
        self._dispatcher.link_lost()
        if self._leader_link:
            self._use(self._leader_link)

    def _received(self, bodies: list[bytes]) -> None:
        link = self._link
        for body in bodies:
            if not link or link.closed:
                return
            if body[0] == _codec.ANSWER:
                correlation, status, position, reply = _codec.read_answer(body)
                if correlation != _MEMBERS_CORRELATION:
                    self._dispatcher.answered(correlation, status, position, reply)
                elif status == _codec.APPLIED:
                    self._learn(_codec.read_members(reply))
            elif body[0] == _codec.READY:
                self._dispatcher.item_ready(*_codec.read_ready(body))
            elif body[0] == _codec.LEADER:
                self._follow(link, _codec.read_leader(body))
        self._move_if_quiet()
        self._dispatcher.flush()

    def _learn(self, members: list[str]) -> None:
        for address in members:
            split_address(address)
        self._members = members
        known = [*self._settings.addresses, *members]
        self._addresses = list(dict.fromkeys([each for each in self._addresses if each in known] + known))

    def _follow(self, link: Link, leader: tuple[str, str]) -> None:
        """Reacts to a LEADER frame, which also comes when the members change."""
        self._cancel_attempts()
        node, address = leader
        if not self._settings.only_these:
            link.send(_codec.ask_members(_MEMBERS_CORRELATION))
        allowed = not self._settings.only_these or address in self._settings.addresses
        if node and node != link.welcome.node and allowed and not self._leader_link:
            self._attempts.append(asyncio.create_task(self._connect_to_leader(address)))

    async def _connect_to_leader(self, address: str) -> None:
        try:
            link = await Link.open(address, self._settings, 5 * _GREETING_SECONDS)
        except (LinkError, ValueError):
            return
        if link.leader[0] == link.welcome.node and asyncio.current_task() in self._attempts:
            self._move_to(link)
        else:
            link.close()

    def _move_to(self, link: Link) -> None:
        """Lets this link replace the current one when no request is in flight, or closes it."""
        if link.welcome.cluster_id == self._cluster_id and not link.closed and not self._leader_link:
            self._leader_link, link.on_close = link, self._leader_link_lost
            self._move_if_quiet()
        else:
            link.close()

    def _leader_link_lost(self) -> None:
        self._leader_link = None
        self._dispatcher.send_all()

    def _move_if_quiet(self) -> None:
        if self._leader_link and self._dispatcher.is_quiet():
            self.leave("the leader is elsewhere, or the access key has changed")
