"""Links to other nodes while the client's own node is silent."""

import asyncio
from contextlib import suppress

from ._link import Link, LinkError
from ._settings import Settings

#: Within one lifetime. A load balancer may pass some of them to the silent node.
_MOST_LINKS = 4
_LIFETIME_SECONDS = 10
_STAGGER_SECONDS = 0.1


class Standbys:
    """A node reports each new leader by itself, so these links carry no request.

    They stay open for a while, which bounds what an overloaded cluster pays for them. Confined to the loop's thread.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._attempts: list[asyncio.Task[None]] = []
        self._links: list[Link] = []
        self._lifetime: asyncio.TimerHandle | None = None
        self._next_at = 0.0

    def extend(self, addresses: list[str], silent: Link, wanted: int) -> None:
        """Connects to the next address, unless `wanted` other nodes have greeted or the last attempt has only just begun."""
        loop, untried = asyncio.get_running_loop(), addresses[len(self._attempts) : _MOST_LINKS]
        greeted = {link.welcome.node for link in self._links if not link.closed}
        if untried and len(greeted) < wanted and loop.time() >= self._next_at:
            self._next_at = loop.time() + _STAGGER_SECONDS
            self._lifetime = self._lifetime or loop.call_later(_LIFETIME_SECONDS, self.close)
            self._attempts.append(loop.create_task(self._connect(untried[0], silent)))

    def take_newer_than(self, term: int) -> Link | None:
        """Gives the caller a link whose node knows a leader of a later term."""
        for link in self._links:
            if link.led_term > term and link.leader[0] and not link.closed:
                self._links.remove(link)
                return link
        return None

    def close(self) -> None:
        """Closes all links; `extend` then begins again."""
        if self._lifetime:
            self._lifetime.cancel()
        self._lifetime = None
        while self._attempts:
            self._attempts.pop().cancel()
        while self._links:
            self._links.pop().close()

    async def _connect(self, address: str, silent: Link) -> None:
        with suppress(LinkError):
            link = await Link.open(address, self._settings, _LIFETIME_SECONDS)
            other = link.welcome.cluster_id == silent.welcome.cluster_id and link.welcome.node != silent.welcome.node
            if other and asyncio.current_task() in self._attempts:
                self._links.append(link)
            else:
                link.close()
