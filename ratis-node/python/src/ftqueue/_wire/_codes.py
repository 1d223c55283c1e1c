"""Decodes enumerations, here and in `_details`. A newer node may send further codes, and those must not fail a request."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Generic, TypeVar

from ..records import BatchState, HeldBy, ItemState

T = TypeVar("T")


@dataclass(frozen=True)
class Codes(Generic[T]):
    known: Mapping[int, T]
    #: The value of every other code.
    unknown: T

    def decode(self, code: int) -> T:
        return self.known.get(code, self.unknown)


#: A cancelled item has no code, but a tag.
ITEM_STATES = Codes[ItemState]({1: "ready", 2: "leased", 3: "delayed", 4: "dead", 5: "done"}, "unknown")
BATCH_STATES = Codes[BatchState]({1: "open", 2: "closed", 3: "blocked", 4: "finished"}, "unknown")
HELD_BY = Codes[HeldBy | None]({0: None, 1: "max_leased", 2: "rate"}, "unknown")
