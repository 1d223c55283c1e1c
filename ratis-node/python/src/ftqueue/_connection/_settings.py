"""Finds the cluster and the credentials in the arguments of `connect`, the environment, and the state of ftq."""

import hashlib
import json
import os
import re
import shlex
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID

from ..commands import Duration, _as_seconds
from . import _plain_yaml
from ._tls import Tls

Source = str | os.PathLike[str] | None

_ADDRESS = re.compile(r"(?:\[([0-9A-Fa-f:.]+(?:%[\w.-]+)?)]|([\w.-]+)):([0-9]{1,5})")
_CREDENTIALS = ("certificate", "access_key", "private_key", "authority", "cluster_name")


@dataclass(frozen=True)
class Settings:
    """`cluster_id` is set if only that cluster will do."""

    addresses: list[str]
    tls: Tls | None
    timeout: float
    only_these: bool
    cluster_id: UUID | None


def resolve(
    addresses: str | Iterable[str] | None = None,
    *,
    timeout: Duration = 30,
    only_these: bool = False,
    certificate: Source = None,
    private_key: Source = None,
    authority: Source = None,
    access_key: Source = None,
    cluster_name: str | None = None,
) -> Settings:
    """Returns a client, which connects when it is first used. Raises ValueError for arguments that cannot work.

    `addresses` are HOST:PORT of any nodes (default: FTQ_CONNECT, then the current cluster of ftq). An operation is retried for
    `timeout` seconds. With `only_these`, the client does not use the addresses that nodes report.

    Each credential is a path or the text itself, and defaults to its variable: FTQ_CERTIFICATE, FTQ_PRIVATE_KEY,
    FTQ_AUTHORITY, FTQ_ACCESS_KEY, FTQ_CLUSTER_NAME.
    """
    timeout = _as_seconds("timeout", timeout)
    if not timeout > 0:
        raise ValueError(f"timeout must be more than 0 seconds, not {timeout}")
    arguments = zip(_CREDENTIALS, (certificate, access_key, private_key, authority, cluster_name), strict=True)
    given = {name: os.fspath(value) for name, value in arguments if value}
    variables = {name: value for name in _CREDENTIALS if (value := os.environ.get(f"FTQ_{name.upper()}", "").strip())}
    remembered: dict[str, str] = {}
    cluster_id = None
    if addresses is None:
        addresses = os.environ.get("FTQ_CONNECT", "").strip()
        if not addresses:
            addresses, remembered, cluster_id = _current_cluster()
            variables = {} if cluster_id else variables
    credentials: dict[str, str] = {}
    for layer in (remembered, variables, given):
        if "certificate" in layer:
            # An identity that is named more directly replaces the other one.
            credentials.pop("private_key", None)
            credentials.pop("access_key", None)
        credentials |= layer
    parts = {name: os.path.expanduser(credentials.get(name, "")) for name in _CREDENTIALS}
    tls = Tls(**parts) if credentials.keys() - {"cluster_name"} else None
    return Settings(_parse_addresses(addresses), tls, timeout, only_these, cluster_id)


def split_address(address: str) -> tuple[str, int]:
    """Returns host and port, or raises ValueError."""
    match = _ADDRESS.fullmatch(address)
    if not match or not 0 < int(match[3]) < 65_536:
        shown = re.sub(r"ftqkey_\w*", "[secret]", address)[:60]
        raise ValueError(f"{shown!r} is not the address of a node; one looks like 127.0.0.1:7201")
    return match[1] or match[2], int(match[3])


def _parse_addresses(addresses: str | Iterable[str]) -> list[str]:
    text = addresses if isinstance(addresses, str) else ",".join(addresses)
    parsed = list(dict.fromkeys(re.findall(r"[^,;\s\ufeff]+", text))) or [""]
    for address in parsed:
        split_address(address)
    return parsed


def _current_cluster() -> tuple[str, dict[str, str], UUID | None]:
    """Returns the addresses, credentials and id of the cluster that 'ftq local start' or 'ftq use' chose last."""
    state = Path(os.environ.get("XDG_STATE_HOME") or Path.home() / ".local/state") / "ftqueue"
    current = _read(state / "current").strip()
    if not current:
        raise ValueError("no cluster is chosen: pass HOST:PORT, set FTQ_CONNECT, or start one with 'ftq local start'")
    if current.startswith("udp://") or os.path.exists(os.path.join(current, "group.yaml")):
        remedy = "choose a Raft cluster with 'ftq use', or start one with 'ftq local start'"
        raise ValueError(f"the current cluster of ftq is a sequencer group, which Python does not support; {remedy}")
    if Path(current).is_absolute():
        return _cluster_in(Path(current), state / "resolved")
    rows = [line.split("\t") for line in _read(state / "certificates").splitlines()]
    fields = next((row[1:] for row in rows if row[0] == current), [])
    return current, {name: value for name, value in zip(_CREDENTIALS, fields, strict=False) if value}, None


def _cluster_in(directory: Path, resolved: Path) -> tuple[str, dict[str, str], UUID | None]:
    """The standard library has no YAML parser, so ftq writes what a client needs of cluster.yaml into the file `resolved`."""
    file = directory / "cluster.yaml"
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
    return values.get("addresses", ""), credentials, ids.pop() if len(ids) == 1 else None


def _read(file: Path) -> str:
    try:
        data = file.read_bytes()
    except OSError:
        return ""
    return data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", "replace")
