"""Certificates and access keys: who the client is, and which nodes it trusts."""

import hashlib
import math
import os
import re
import ssl
import tempfile
from base64 import b64decode
from contextlib import suppress
from datetime import datetime
from pathlib import Path

ACCESS_KEY = re.compile(r"ftqkey_[0-9a-f]{8}_[0-9a-f]{64}")
_PEM_BLOCK = re.compile(r"-----BEGIN ([A-Z ]+)-----((?:(?!-----BEGIN).)*?)-----END \1-----", re.DOTALL)
_ORGANIZATION, _UNIT = b"\x55\x04\x0a", b"\x55\x04\x0b"
_MAX_FILE_BYTES = 1 << 20


class Tls:
    """Each part is a path or the text itself, or empty. Raises ValueError if the parts cannot be used."""

    def __init__(self, certificate: str, private_key: str, authority: str, access_key: str, cluster_name: str) -> None:
        self.access_key = _key_in(access_key) if access_key else ""
        if access_key and not ACCESS_KEY.fullmatch(self.access_key):
            raise ValueError("the access key is not valid: a key begins with ftqkey_ and has 80 characters")
        #: The file that may get another key; empty for a key given as text or through a pipe.
        self.key_file = os.path.abspath(access_key) if os.path.isfile(access_key) else ""
        if not (certificate or (access_key and authority)):
            raise ValueError("TLS needs a certificate, or an access key and the certificate of the cluster's CA as authority")
        if os.path.isdir(certificate):
            directory = Path(certificate)
            certificate, private_key = str(directory / "tls.crt"), private_key or str(directory / "tls.key")
            authority = authority or (str(directory / "ca.crt") if (directory / "ca.crt").exists() else "")
        self._certificate, self._private_key, self._authority = certificate, private_key, authority
        self._cluster_name = cluster_name
        self._loaded: tuple[str, str, str] | None = None
        self._load()

    def context(self) -> ssl.SSLContext:
        """Returns the context for a new connection. Files that have changed are used if they are valid."""
        with suppress(ValueError):
            self._load()
        return self._context

    def current_key(self) -> str:
        """Reads the key file again, and returns `access_key`. The previous key stays while the file is missing or holds none."""
        with suppress(ValueError):
            if self.key_file and ACCESS_KEY.fullmatch(key := _key_in(self.key_file)):
                self.access_key = key
        return self.access_key

    def expiry(self) -> float:
        """Returns when the certificate for a new connection expires, in seconds since 1970; infinity with an access key."""
        self.context()
        return self._expiry

    def objection(self, node_certificate: bytes) -> str | None:
        """Says why a verified certificate is not that of a node of this client's cluster; None if it is."""
        cluster, unit = _subject(node_certificate)
        if unit != "nodes":
            return "its certificate is not that of a node, whose subject is O=CLUSTER, OU=nodes, CN=ID"
        if self._cluster_name and cluster != self._cluster_name:
            return f"its certificate is for cluster {cluster!r}, not for {self._cluster_name!r}; check the address"
        key = self.access_key
        bound = key and not self._cluster_name and _tag(key[:-16]) == key[-16:-8]
        if bound and _tag(key[:-8] + cluster) != key[-8:]:
            return f"its certificate is for cluster {cluster!r}, and the access key was made for another one; check the address"
        self._cluster_name = cluster
        return None

    def _load(self) -> None:
        own = _pem("the certificate", self._certificate) if self._certificate else ""
        key = _pem("the private key", self._private_key) if self._private_key else own
        trusted = _pem("the authority", self._authority) if self._authority else own
        if (own, key, trusted) == self._loaded:
            return
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False  # Nodes are known by cluster and role; see objection.
        context.minimum_version = ssl.TLSVersion.TLSv1_2
        if self._authority:
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        try:
            context.load_verify_locations(cadata=b"".join(_certificates(trusted)))
            if not self.access_key:
                self._load_identity(context, own, key)
            self._expiry = math.inf if self.access_key else _expiry(_certificates(own))
        except (ssl.SSLError, ValueError, IndexError) as error:
            raise ValueError(f"the certificate, private key or authority cannot be used: {error}") from None
        self._context, self._loaded = context, (own, key, trusted)

    def _load_identity(self, context: ssl.SSLContext, own: str, key: str) -> None:
        if "PRIVATE KEY" not in key or "ENCRYPTED" in key:
            raise ValueError("the private key is missing or has a password; give an unencrypted one as private_key")
        # The ssl module reads a private key from a file only. Nobody but this user can read that file.
        with tempfile.NamedTemporaryFile("w", dir="/dev/shm" if os.access("/dev/shm", os.W_OK) else None) as file:
            file.write(own if key is own else own + key)
            file.flush()
            context.load_cert_chain(file.name)
        cluster, unit = _subject(_certificates(own)[0])
        if unit in ("clients", "nodes"):
            self._cluster_name = self._cluster_name or cluster


def _read(what: str, source: str, marker: str) -> str:
    """Returns the ASCII text of a source, without what byte-order marks and UTF-16 add."""
    if marker in source and not os.path.exists(source):
        return source.encode("ascii", "ignore").decode()
    try:
        with open(source, "rb") as file:
            return file.read(_MAX_FILE_BYTES).replace(b"\0", b"").decode("ascii", "ignore")
    except OSError as error:
        # What does not look like the name of a file may be a mistyped secret.
        where = f" from {source}" if re.fullmatch(r".*\.\w{1,4}", source) else ""
        raise ValueError(f"cannot read {what}{where}: {error.strerror}; give a file, or text with {marker}") from None


def _key_in(source: str) -> str:
    """Returns the key of a text or file that has it alone, or in the line of a context."""
    text = _read("the access key", source, "ftqkey_")
    line = re.search(r"(?:^|[\r\n])[ \t]*access-key:([^\r\n]*)", text)
    return (line[1] if line else text).strip()


def _pem(what: str, source: str) -> str:
    blocks = _PEM_BLOCK.findall(_read(what, source, "-----BEGIN").replace("\\n", "\n"))
    if not blocks:
        raise ValueError(f"{what} is not in PEM format, which has a line that starts with -----BEGIN")
    return "".join("\n".join([f"-----BEGIN {kind}-----", *body.split(), f"-----END {kind}-----\n"]) for kind, body in blocks)


def _certificates(pem: str) -> list[bytes]:
    return [b64decode(body) for kind, body in _PEM_BLOCK.findall(pem) if kind == "CERTIFICATE"]


def _tag(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def _expiry(certificates: list[bytes]) -> float:
    """Returns when the first certificate or one of its issuers expires. A file can also hold unrelated and replaced CAs."""
    own, *others = map(_names_and_validity, certificates)
    issuers = {each[2]: each for each in sorted(others, key=lambda each: _not_after(each[1]))}
    chain = [own]
    while issuer := issuers.pop(chain[-1][0], None):
        if issuer[0] != issuer[2]:  # Nodes have their own copy of a root.
            chain.append(issuer)
    return min(_not_after(each[1]) for each in chain)


def _not_after(validity: bytes) -> float:
    text = _elements(validity)[1].decode()
    return datetime.strptime(text, "%y%m%d%H%M%S%z" if len(text) == 13 else "%Y%m%d%H%M%S%z").timestamp()


def _names_and_validity(certificate: bytes) -> list[bytes]:
    """Returns issuer, validity and subject of a certificate in DER (RFC 5280, 4.1). The ssl module only decodes the peer's."""
    fields = _elements(_elements(_elements(certificate)[0])[0])
    return fields[3:6] if len(fields[0]) == 3 and fields[0][0] == 2 else fields[2:5]  # The version is optional.


def _subject(certificate: bytes) -> tuple[str, str]:
    """Returns O and OU of a certificate in DER."""
    subject = _names_and_validity(certificate)[2]
    names = {pair[0]: pair[1] for group in _elements(subject) for pair in map(_elements, _elements(group))}
    return names.get(_ORGANIZATION, b"").decode(errors="replace"), names.get(_UNIT, b"").decode(errors="replace")


def _elements(der: bytes) -> list[bytes]:
    """Returns the contents of consecutive DER elements."""
    contents, at = [], 0
    while at < len(der):
        length, at = der[at + 1], at + 2
        if length > 0x80:
            length, at = int.from_bytes(der[at : at + length - 0x80], "big"), at + length - 0x80
        contents.append(der[at : at + length])
        at += length
    return contents
