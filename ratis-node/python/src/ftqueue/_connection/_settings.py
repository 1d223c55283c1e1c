"""Finds the cluster and the credentials in the arguments of `connect`, the environment, and the state of ftq."""

import hashlib
import json
import os
import re
import shlex
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from uuid import UUID

from ..commands import Duration, _as_seconds
from . import _context, _plain_yaml
from ._context import Context
from ._tls import Tls

Source = str | os.PathLike[str] | None

_ADDRESS = re.compile(r"(?:\[([0-9A-Fa-f:.]+(?:%[\w.-]+)?)]|([\w.-]+)):([0-9]{1,5})")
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
    found, cluster_id = _find(addresses, context)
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
    return Settings([*own, *learned], tls, timeout, only_these, cluster_id, learned)


def _find(addresses: str | Iterable[str] | None, context: Source) -> tuple[Context, UUID | None]:
    """Returns the context, and the id of the cluster if it is a local one."""
    if addresses is not None and context is not None:
        raise ValueError("both addresses and a context are given; leave out one of them")
    if addresses is None and context is None:
        addresses, context = _variable("connect") or None, _variable("context") or None
        if addresses and context:
            raise ValueError("both FTQ_CONNECT and FTQ_CONTEXT are set; unset one of them")
    if addresses is None:
        return _current_cluster() if context is None else _named_context(os.fspath(context))
    variables = {name: value for name in _CREDENTIALS if (value := _variable(name))}
    return Context(addresses if isinstance(addresses, str) else ",".join(addresses), variables), None


def _variable(name: str) -> str:
    return os.environ.get(f"FTQ_{name.upper()}", "").strip()


def split_address(address: str) -> tuple[str, int]:
    """Returns host and port, or raises ValueError."""
    match = _ADDRESS.fullmatch(address)
    if not match or not 0 < int(match[3]) < 65_536:
        shown = re.sub(r"ftqkey_\w*", "[secret]", address)[:60]
        raise ValueError(f"{shown!r} is not the address of a node; one looks like 127.0.0.1:7201")
    return match[1] or match[2], int(match[3])


def _parse_addresses(text: str) -> list[str]:
    parsed = list(dict.fromkeys(re.findall(r"[^,;\s\ufeff]+", text))) or [""]
    for address in parsed:
        split_address(address)
    return parsed


def _state() -> Path:
    return Path(os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state")) / "ftqueue"


def _named_context(value: str) -> tuple[Context, UUID | None]:
    """The value is the context's text, a name that ftq remembers, or a file."""
    if _context.MARK in value:
        return _context.parse(value), None
    place = dict(line.partition("\t")[::2] for line in _read(_state() / "clusters").splitlines()).get(value, "")
    if os.path.isabs(place):
        return _cluster_in(Path(place))
    if place and place == value:
        return _context.read(str(_state() / "contexts" / f"{value}.context"), remembered=True), None
    path = os.path.expanduser(value)
    if not os.path.exists(path) or os.path.isdir(path):
        # What does not look like a name or a path may be a secret.
        shown = repr(value) if re.fullmatch(r"(?!.*ftqkey_)[\w./~-]{0,200}", value) else "that was given"
        raise ValueError(f"the context {shown} is neither a file nor a context of ftq; 'ftq use' lists the contexts")
    return _context.read(path), None


def _current_cluster() -> tuple[Context, UUID | None]:
    """A person who looks at production with ftq must not send the programs of that machine there."""
    current = _read(_state() / "current").strip()
    remedy = "set FTQ_CONTEXT to a context's name or file, or FTQ_CONNECT to HOST:PORT, or start a cluster with 'ftq local start'"
    if not current:
        raise ValueError(f"no cluster is chosen: {remedy}")
    if not (os.path.isabs(current) and os.path.exists(os.path.join(current, "founded"))):
        cause = f"the current context of ftq is {current}, and a program follows only one that 'ftq local' has started"
        raise ValueError(f"{cause}; {remedy}")
    return _cluster_in(Path(current))


def _cluster_in(directory: Path) -> tuple[Context, UUID | None]:
    """The standard library has no YAML parser, so ftq writes what a client needs of cluster.yaml into the file `resolved`."""
    if (directory / "group.yaml").exists():
        remedy = "choose a Raft cluster with 'ftq use', or start one with 'ftq local start'"
        raise ValueError(f"{directory} is a sequencer group, which Python does not support; {remedy}")
    file, resolved = directory / "cluster.yaml", _state() / "resolved"
    if not (text := _read(file)):
        raise ValueError(f"the current cluster of ftq has no nodes in {file}; set FTQ_CONNECT")
    written = dict(line.partition("\t")[::2] for line in _read(resolved).split("\n"))
    is_current = (written.get("file"), written.get("sha256")) == (str(file), hashlib.sha256(file.read_bytes()).hexdigest())
    values = written if is_current else _plain_yaml.read(text)
    if not values:
        remedy = f"run 'ftq use {shlex.quote(str(directory))}', or set FTQ_CONNECT"
        raise ValueError(f"ftq has not resolved the addresses in {file}; {remedy}")
    credentials: dict[str, str] = {name: str(directory / values[name]) for name in ("certificate", "authority") if name in values}
    if "certificate" in credentials:
        credentials["certificate"] += "/admin.pem"
    # Another local cluster may use the same ports while this one is stopped.
    ids = set()
    for identity in (directory / values.get("data", "")).glob("*/node.json"):
        with suppress(ValueError, KeyError):
            ids.add(UUID(json.loads(_read(identity))["clusterId"]))
    return Context(values.get("addresses", ""), credentials), ids.pop() if len(ids) == 1 else None


def _read(file: Path) -> str:
    try:
        data = file.read_bytes()
    except OSError:
        return ""
    return data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", "replace")
