"""Reads addresses and paths from a cluster's file that ftq has not resolved, such as one that an earlier release chose.

It accepts them only as literal values. Java's PlainYaml has the same rules, and cluster-files.txt tests both.
"""

import json
import re

_PATHS = ("data", "certificate", "authority")
_OF_NODE = ("host", "binary")

# A plain scalar that YAML does not take literally: an anchor, an alias, a tag, a block, an explicit key, a merge or null.
_SPECIAL = re.compile(r"""[&*!|>?'"].*|<<|~|(?i:null)""")

_TOKEN = re.compile(
    r"""
    \#[^\n]* | (?P<bound> [{}] | -(?=\s) )
    | (?: '(?P<single>(?:[^'\n]|'')*)' | (?P<double>"(?:[^"\\\n]|\\["\\/]|\\u[0-9a-fA-F]{4})*")
        | (?!\s) (?P<plain>(?:[^\s{}\[\],:] | :(?=[^\s{}\[\],]) | \ +(?=[^\s\#{}\[\],:]))+)
    ) (?P<key>[ \t]*:)?
    """,
    re.VERBOSE,
)


def read(yaml: str) -> dict[str, str] | None:
    """Returns "addresses", and the paths that the file names; None if it has no nodes, or any of that is in doubt."""
    found: dict[str, str] = {}
    nodes: list[dict[str, str]] = [{}]
    key = ""
    for token in _TOKEN.finditer(yaml):
        special = _SPECIAL.fullmatch(token["plain"] or "")
        if token["bound"]:
            nodes.append({})
            key = ""
        elif token["key"] or token[0].startswith("?"):
            if special:
                return None
            key = _scalar(token)
        elif key in _PATHS + _OF_NODE and not token[0].startswith("#"):
            owner = found if key in _PATHS else nodes[-1]
            # A second value continues the first.
            if special or key in owner:
                return None
            owner[key] = _scalar(token)
    places = [(node.get("host", "127.0.0.1"), node.get("binary", "")) for node in nodes if node]
    if not places or not all(re.fullmatch("[1-9][0-9]{0,4}", port) for _, port in places):
        return None
    return found | {"addresses": ",".join(f"[{host}]:{port}" if ":" in host else f"{host}:{port}" for host, port in places)}


def _scalar(token: re.Match[str]) -> str:
    if token["single"] is not None:
        return token["single"].replace("''", "'")
    return str(json.loads(token["double"], strict=False)) if token["double"] else token["plain"]
