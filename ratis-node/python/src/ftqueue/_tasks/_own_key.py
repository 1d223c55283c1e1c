"""Keeps a job from enqueueing its own key until done, which the cluster would take for a duplicate and drop."""

from collections.abc import Mapping
from typing import Any

from .._worker._work_item import handled

#: The cluster tells a worker no key, so the job carries it.
_ATTRIBUTE = "ftqueue.unique"


def marked(options: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the options of a push, so that its job knows a key that lasts until done."""
    if options.get("until") != "done" or not options.get("unique"):
        return dict(options)
    return {**options, "attributes": {**(options.get("attributes") or {}), _ATTRIBUTE: options["unique"]}}


def require_other(queue: str, options: Mapping[str, Any]) -> None:
    """Raises RuntimeError if the job of this thread holds the key."""
    item = handled.get() if options.get("until") == "done" else None
    if item and item.queue == queue and item.attributes.get(_ATTRIBUTE, "") == options.get("unique"):
        raise RuntimeError(
            "this job holds that unique key until it is done, so the enqueue would store nothing; leave out until='done' here"
        )
