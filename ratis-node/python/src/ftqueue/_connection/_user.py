"""The state directory of ftq, and the secret by which a node without TLS knows its user. Java's UserSecret has the rules."""

import hashlib
import ipaddress
import os
import re
import time
from pathlib import Path


def state() -> Path:
    """Returns the state directory of ftq."""
    return Path(os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state")) / "ftqueue"


def read(name: str) -> str:
    """Returns the content of a file in the state directory; nothing if it cannot be read."""
    try:
        return (state() / name).read_text("utf-8", "replace").strip()
    except OSError:
        return ""


def proof(host: str, port: int) -> str:
    """Returns the proof of the secret for a node at this IP address; nothing beyond loopback, or without a secret."""
    address = ipaddress.ip_address(host)
    address = getattr(address, "ipv4_mapped", None) or address
    if not address.is_loopback or not re.fullmatch("ftquser_[0-9a-f]{64}", secret := read("secret")):
        return ""
    # Tests of applications often freeze time.time.
    millis = (time.clock_gettime_ns(time.CLOCK_REALTIME) if os.name == "posix" else time.time_ns()) // 1_000_000
    return f"ftqproof_{millis}_" + hashlib.sha256(f"{secret} {address.packed.hex()} {port} {millis}".encode()).hexdigest()
