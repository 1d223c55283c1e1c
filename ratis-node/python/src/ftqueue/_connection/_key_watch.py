"""Notices a new access key in the client's key file."""

import asyncio
import logging
from collections.abc import Callable

from ._link import Link, LinkError
from ._settings import Settings
from ._tls import Tls

_CHECK_SECONDS = 1.0
_GREETING_SECONDS = 5.0

log = logging.getLogger("ftqueue")


class KeyWatch:
    """A link keeps the key of its hello, and the cluster rejects its requests once that key is revoked.

    So `replace` gets a link with the new key before then. A wrong key ends no link that works. Confined to the loop's thread.
    """

    def __init__(self, settings: Settings, replace: Callable[[Link], None]) -> None:
        self._settings, self._replace = settings, replace
        self._task: asyncio.Task[None] | None = None
        self._in_use = self._refused = ""

    def watch(self, link: Link) -> None:
        """Watches the key file for this link, until `stop`. Does nothing without a key file."""
        self.stop()
        if (tls := self._settings.tls) and tls.key_file:
            if self._in_use not in ("", link.access_key):
                log.info("the client now uses access key %s", link.access_key.split("_")[1])
            self._in_use = link.access_key
            self._task = asyncio.create_task(self._check(link.address, tls))

    def stop(self) -> None:
        if self._task:
            self._task.cancel()
        self._task = None

    async def _check(self, address: str, tls: Tls) -> None:
        # Before Python 3.12, wait_for can swallow a cancellation.
        while asyncio.current_task() is self._task:
            await asyncio.sleep(_CHECK_SECONDS)
            if (key := tls.current_key()) not in (self._in_use, self._refused):
                await self._try(address, key)

    async def _try(self, address: str, key: str) -> None:
        try:
            link = await Link.open(address, self._settings, _GREETING_SECONDS)
        except LinkError as error:
            if error.denial:
                self._refused = key
                remedy = "put a valid key there, since only the open connection still has the old one"
                log.warning("the new key in the key file is refused (%s); %s", error, remedy)
            return
        if asyncio.current_task() is self._task:
            self._replace(link)
        else:
            link.close()
