"""Reads a context: the addresses of a cluster and an identity there. Lines of `key: value` come first, and PEM blocks follow."""

import os
import re
from dataclasses import dataclass
from uuid import UUID

from ._tls import ACCESS_KEY

MARK = "ftq-context:"
_MAX_BYTES = 1 << 16
_BEGIN = "-----BEGIN "
_FILES = ("certificate-file", "private-key-file", "authority-file", "access-key-file")
_REMEMBERED_ONLY = (*_FILES, "cluster-id", "members", "reachable", "directory", "local")
_KEYS = ("ftq-context", "cluster", "identity", "addresses", "access-key", *_REMEMBERED_ONLY)


@dataclass(frozen=True, repr=False)
class Context:
    """`credentials` are arguments of `Tls`. ftq has learned `members` from the cluster with `cluster_id`.

    `local` says that `ftq local` has started the cluster. Another one may use its ports while it is stopped.
    """

    addresses: str
    credentials: dict[str, str]
    members: str = ""
    cluster_id: UUID | None = None
    local: bool = False


def read(path: str, remembered: bool = False) -> Context:
    """Raises ValueError unless the file is a context. Only one that ftq remembers may name other files."""
    try:
        with open(path, "rb") as file:
            data = file.read(_MAX_BYTES + 1)
    except OSError as error:
        raise ValueError(f"cannot read the context {path}: {error.strerror}") from None
    if len(data) > _MAX_BYTES:
        raise ValueError(f"{path}: it is longer than {_MAX_BYTES} bytes")
    # A renewed certificate or key is read from the file again, which a pipe does not allow.
    return _parse(path, data.decode(errors="ignore"), os.path.abspath(path) if os.path.isfile(path) else "", remembered)


def parse(text: str) -> Context:
    """As `read`, for the text itself. Line breaks may be written as a backslash and n."""
    if len(text) > _MAX_BYTES:
        raise ValueError(f"the context: it is longer than {_MAX_BYTES} bytes")
    return _parse("the context", text.replace("\\r", "").replace("\\n", "\n"), "", False)


def _parse(name: str, text: str, file: str, remembered: bool) -> Context:
    head, begin, rest = re.sub("[\0\ufeff]", "", text).partition(_BEGIN)
    pem, values = begin + rest, {}
    for line in head.splitlines():
        key, colon, value = line.strip().partition(":")
        if not colon or key not in _KEYS:
            continue
        if key in _REMEMBERED_ONLY and not remembered:
            remedy = "give the name of the context, or remove the line"
            raise ValueError(f"{name} has the line '{key}:', which is only for the contexts that ftq remembers; {remedy}")
        if key in values:
            raise ValueError(f"{name} has the line '{key}:' twice; a file holds one context")
        values[key] = value.strip()
    if fault := _fault(values, pem):
        raise ValueError(f"{name} {fault}")
    if not pem:
        credentials = {key.removesuffix("-file").replace("-", "_"): values.get(key, "") for key in _FILES}
    elif values.get("access-key"):
        credentials = {"authority": file or pem, "access_key": file or values["access-key"]}
    else:
        credentials = {"certificate": file or pem}
    credentials = {key: value for key, value in (credentials | {"cluster_name": values.get("cluster", "")}).items() if value}
    cluster_id = UUID(values["cluster-id"]) if values.get("cluster-id") else None
    return Context(values["addresses"], credentials, values.get("reachable", ""), cluster_id, bool(values.get("local")))


def _fault(values: dict[str, str], pem: str) -> str | None:
    key, again = values.get("access-key"), "; copy the whole file again"
    if not values.get("ftq-context"):
        return "is not a context, which begins with 'ftq-context: 1'; 'ftq invite' writes one"
    if values["ftq-context"] != "1":
        return "is a context of another format than 1; restore its line breaks, or upgrade this program"
    if MARK in pem:
        return "has the line 'ftq-context:' twice; a file holds one context"
    if not values.get("addresses"):
        return "has no addresses" + ("; 'ftq use' with its name says why" if values.get("directory") else again)
    if values["addresses"].startswith("udp://"):
        remedy = "choose a Raft cluster with 'ftq use', or start one with 'ftq local start'"
        return f"is a sequencer group, which Python does not support; {remedy}"
    if not pem and (key or values.get("identity")):
        return "has no certificate" + again
    if pem and not key and "PRIVATE KEY-----" not in pem:
        return "has neither an access key nor a private key" + again
    return "is damaged: the access key is not valid" if key and not ACCESS_KEY.fullmatch(key) else None
