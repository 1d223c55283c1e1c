"""Finds the cluster and the credentials in the arguments of `connect`, the environment, and the state of ftq."""

import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from uuid import UUID

from ..commands import Duration, _as_seconds
from . import _context, _user
from ._context import Context
from ._tls import Tls

Source = str | os.PathLike[str] | None

_ADDRESS = re.compile(r"(?:\[([0-9A-Fa-f:.]+(?:%[\w.-]+)?)]|([\w.-]+)):([0-9]{1,5})")
_NAME = re.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,127}")
_CREDENTIALS = ("certificate", "access_key", "private_key", "authority", "cluster_name")


@dataclass(frozen=True)
class Settings:
    """`cluster_id` is set if only that cluster will do. `learned` has the same for the members that a context has learned."""

    addresses: list[str]
    tls: Tls | None
    timeout: float
    only_these: bool
    cluster_id: UUID | None
    learned: Mapping[str, UUID | None] = field(default_factory=dict)


def resolve(
    addresses: str | Iterable[str] | None = None,
    *,
    context: Source = None,
    timeout: Duration = 30,
    only_these: bool = False,
    certificate: Source = None,
    private_key: Source = None,
    authority: Source = None,
    access_key: Source = None,
    cluster_name: str | None = None,
) -> Settings:
    """Returns a client, which connects when it is first used. Raises ValueError for arguments that cannot work.

    `addresses` are HOST:PORT of any nodes. `context` gives addresses and identity instead: a file from `ftq invite`, its
    text, or a name that `ftq use` lists. The default is FTQ_CONNECT or FTQ_CONTEXT, then the cluster of `ftq local start`.
    An operation is retried for `timeout` seconds. With `only_these`, the client does not use the addresses that nodes report.

    Each credential is a path or the text itself. With addresses, it defaults to its variable: FTQ_CERTIFICATE,
    FTQ_PRIVATE_KEY, FTQ_AUTHORITY, FTQ_ACCESS_KEY, FTQ_CLUSTER_NAME.
    """
    timeout = _as_seconds("timeout", timeout)
    if not timeout > 0:
        raise ValueError(f"timeout must be more than 0 seconds, not {timeout}")
    arguments = zip(_CREDENTIALS, (certificate, access_key, private_key, authority, cluster_name), strict=True)
    given = {name: os.fspath(value) for name, value in arguments if value}
    found = _find(addresses, context)
    credentials = dict(found.credentials)
    if "certificate" in given:
        # An identity that is named more directly replaces the other one.
        credentials.pop("private_key", None)
        credentials.pop("access_key", None)
    credentials |= given
    parts = {name: os.path.expanduser(credentials.get(name, "")) for name in _CREDENTIALS}
    tls = Tls(**parts) if credentials.keys() - {"cluster_name"} else None
    own = _parse_addresses(found.addresses)
    members = _parse_addresses(found.members) if found.members and not only_these else []
    learned = {address: found.cluster_id for address in members if address not in own}
    return Settings([*own, *learned], tls, timeout, only_these, found.cluster_id if found.local else None, learned)


def _find(addresses: str | Iterable[str] | None, context: Source) -> Context:
    if addresses is not None and context is not None:
        raise ValueError("both addresses and a context are given; leave out one of them")
    if addresses is None and context is None:
        addresses, context = _variable("connect") or None, _variable("context") or None
        if addresses and context:
            raise ValueError("both FTQ_CONNECT and FTQ_CONTEXT are set; unset one of them")
        # A lost value must not lead to the current cluster.
        if not (addresses or context) and (empty := sorted(os.environ.keys() & {"FTQ_CONNECT", "FTQ_CONTEXT"})):
            raise ValueError(f"{empty[0]} is empty; give it a value, or unset it")
    if addresses is None:
        return _current_cluster() if context is None else _named_context(os.fspath(context))
    # FTQ_ACCESS_KEY may hold the user's secret, for HTTP callers.
    variables = {name: value for name in _CREDENTIALS if (value := _variable(name)) and not value.startswith("ftquser_")}
    return Context(addresses if isinstance(addresses, str) else ",".join(addresses), variables)


def _variable(name: str) -> str:
    return os.environ.get(f"FTQ_{name.upper()}", "").strip()


def split_address(address: str) -> tuple[str, int]:
    """Returns host and port, or raises ValueError."""
    match = _ADDRESS.fullmatch(address)
    if not match or not 0 < int(match[3]) < 65_536:
        shown = re.sub(r"ftq(key|user)_\w*", "[secret]", address)[:60]
        raise ValueError(f"{shown!r} is not the address of a node; one looks like 127.0.0.1:7201")
    return match[1] or match[2], int(match[3])


def _parse_addresses(text: str) -> list[str]:
    parsed = list(dict.fromkeys(re.findall(r"[^,;\s\ufeff]+", text))) or [""]
    for address in parsed:
        split_address(address)
    return parsed


def _remembered(name: str) -> Context | None:
    file = _user.state() / "contexts" / f"{name}.context"
    return _context.read(str(file), remembered=True) if _NAME.fullmatch(name) and os.path.exists(file) else None


def _named_context(value: str) -> Context:
    """The value is the context's text, a name that ftq remembers, or a file."""
    if _context.MARK in value:
        return _context.parse(value)
    if remembered := _remembered(value):
        return remembered
    path = os.path.expanduser(value)
    if not os.path.exists(path) or os.path.isdir(path):
        # What does not look like a name or a path may be a secret.
        shown = repr(value) if re.fullmatch(r"(?!.*ftq(key|user)_)[\w./~-]{0,200}", value) else "that was given"
        raise ValueError(f"the context {shown} is neither a file nor a context of ftq; 'ftq use' lists the contexts")
    return _context.read(path)


def _current_cluster() -> Context:
    """A person who looks at production with ftq must not send the programs of that machine there."""
    name = _user.read("current")
    remedy = "set FTQ_CONTEXT to a context's name or file, or FTQ_CONNECT to HOST:PORT, or start a cluster with 'ftq local start'"
    if not name:
        raise ValueError(f"no cluster is chosen: {remedy}")
    if not _NAME.fullmatch(name):
        raise ValueError(f"{_user.state() / 'current'} is from an ftq before 0.11.0; run 'ftq use' of 0.11.0 once, or {remedy}")
    context = _remembered(name)
    if not (context and context.local):
        cause = f"the current context of ftq is {name}, and a program follows only one that 'ftq local' has started"
        raise ValueError(f"{cause}; {remedy}")
    return context
