"""Removes the secrets of the environment from a text that others will read, and any access key or password of a URL.

Java's `EnvironmentSecrets` is the same, and `secrets.txt` has the cases of both.
"""

import os
import re
from collections.abc import Iterator
from urllib.parse import unquote

_HIDDEN = "[secret]"
_ACCESS_KEY = re.compile(r"ftq(key|user)_[0-9a-f_]+")
#: The password before the host of a URL, among its parameters, or in a connection string.
_URL_PASSWORDS = (re.compile(r'(?a)://[^\s/:"]*:([^\s/"]+)@'), re.compile(r"""(?ai)(?:\bpassword|;pwd)=([^\s&;"']+)"""))
_SECRET_NAME = re.compile(r"(?ai)SECRET|PASSWORD|PASSWD|PASSPHRASE|TOKEN|CREDENTIAL|WEBHOOK|(KEY|PASS|_PWD|_DSN)(_V?[0-9]+)?$")
#: The value says where a secret is.
_PATH_NAME = re.compile(r"(?ai)_(FILE|PATH|DIR|DIRECTORY)$")
#: Shorter values, such as 1 or false, also occur in ordinary text.
_SHORTEST_SECRET = 6
#: How many characters of a secret are also found escaped. Java's patterns need stack for each.
_MOST_ESCAPED = 500
#: Of forms and of shells, each as an alternative of a pattern. A shell's line may itself be in a string.
_OTHER_ESCAPES = {" ": r"\+|", "'": r"""\\?'(?:"\\?'"|\\{1,3}')\\?'|"""}


def hide(text: str) -> str:
    """Returns the text with a placeholder for each secret. A second call changes nothing."""
    spans = [key.span() for key in _ACCESS_KEY.finditer(text)] + [url.span(1) for url in _url_passwords(text)]
    for secret in {_HIDDEN, *_of_environment()}:
        spans += [found.span(1) for found in re.finditer(f"(?=({_spellings(secret)}))", text)]
    parts, hidden_until = [], -1
    for start, end in sorted(spans):
        if start > hidden_until:
            parts += [text[max(hidden_until, 0) : start], _HIDDEN]
        hidden_until = max(hidden_until, end)
    return "".join(parts) + text[max(hidden_until, 0) :]


def _spellings(secret: str) -> str:
    """Finds the secret, also where any character but a letter or digit of ASCII is escaped as in a URL, string or shell."""
    parts = re.split("([^0-9A-Za-z])", secret, maxsplit=_MOST_ESCAPED)
    return "".join(_escapes(part) if at % 2 else re.escape(part) for at, part in enumerate(parts))


def _escapes(sign: str) -> str:
    of_bytes = "".join(rf"(?:%|\\x){byte:02x}" for byte in sign.encode("utf-8", "surrogatepass"))
    in_json = r"\\u" + sign.encode("utf-16-be", "surrogatepass").hex(" ", 2).replace(" ", r"\\u")
    return rf"(?:(?ai:{of_bytes}|{in_json})|{_OTHER_ESCAPES.get(sign, '')}\\?{re.escape(sign)})"


def _of_environment() -> Iterator[str]:
    """Reads the variables each time, since programs load them late. Each line is a secret, since a text may join them."""
    for name in list(os.environ):
        value = os.environ.get(name, "")  # Another thread may have removed it.
        lines = re.split("[\r\n]", value) if _SECRET_NAME.search(name) and not _PATH_NAME.search(name) else []
        passwords = [url[1] for url in _url_passwords(value)]
        for secret in (*lines, *passwords, *map(unquote, passwords)):
            # A request leaves out what follows a # in its URL.
            yield from (each for each in (secret.strip(), secret.partition("#")[0].strip()) if len(each) >= _SHORTEST_SECRET)


def _url_passwords(text: str) -> Iterator[re.Match[str]]:
    return (url for form in _URL_PASSWORDS for url in form.finditer(text))
