"""Removes the secrets of the environment from a text that others will read, and any access key or password of a URL.

Java's `EnvironmentSecrets` is the same, and `secrets.txt` has the cases of both.
"""

import os
import re
from collections.abc import Iterator

_HIDDEN = "[secret]"
_ACCESS_KEY = re.compile(r"ftqkey_[0-9a-f_]+")
#: The password before the host of a URL, or among its parameters.
_URL_PASSWORDS = (re.compile(r'(?a)://[^\s/:"]*:([^\s/"]+)@'), re.compile(r"""(?ai)[?&;]password=([^\s&;"']+)"""))
_SECRET_NAME = re.compile(r"(?ai)SECRET|PASSWORD|PASSWD|PASSPHRASE|TOKEN|CREDENTIAL|(KEY|_PASS|_PWD)$")
#: The value says where a secret is.
_PATH_NAME = re.compile(r"(?ai)_(FILE|PATH|DIR|DIRECTORY)$")
#: Shorter values, such as 1 or false, also occur in ordinary text.
_SHORTEST_SECRET = 6


def hide(text: str) -> str:
    """Returns the text with a placeholder for each secret. A second call changes nothing."""
    spans = [key.span() for key in _ACCESS_KEY.finditer(text)] + [url.span(1) for url in _url_passwords(text)]
    for secret in {_HIDDEN, *_of_environment()}:
        at = -1
        while (at := text.find(secret, at + 1)) >= 0:
            spans.append((at, at + len(secret)))
    parts, hidden_until = [], -1
    for start, end in sorted(spans):
        if start > hidden_until:
            parts += [text[max(hidden_until, 0) : start], _HIDDEN]
        hidden_until = max(hidden_until, end)
    return "".join(parts) + text[max(hidden_until, 0) :]


def _of_environment() -> Iterator[str]:
    """Reads the variables each time, since programs load them late. Each line is a secret, since a text may join them."""
    for name in list(os.environ):
        value = os.environ.get(name, "")  # Another thread may have removed it.
        lines = re.split("[\r\n]", value) if _SECRET_NAME.search(name) and not _PATH_NAME.search(name) else []
        for secret in (*lines, *(url[1] for url in _url_passwords(value))):
            if len(secret.strip()) >= _SHORTEST_SECRET:
                yield secret.strip()


def _url_passwords(text: str) -> Iterator[re.Match[str]]:
    return (url for form in _URL_PASSWORDS for url in form.finditer(text))
