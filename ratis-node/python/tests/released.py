"""The records of releases. A test leaves those of this build for `integration-tests/keep-release`."""

import re
from pathlib import Path

from tests import REPOSITORY, api

RESOURCES = REPOSITORY / "integration-tests/src/test/resources"


def records(name, of_this_build):
    """Returns the file of this name from each release that has one, as a dict."""
    _leave(name, of_this_build)
    files = sorted(RESOURCES.glob(f"releases/*/{name}"))
    assert files, f"no release has {name}"
    return [_read(file) for file in files]


def unlisted_breaks(name: str, now: dict[str, str]) -> list[str]:
    """Returns the broken names of this list of the previous release that have no step in the change log."""
    _leave(name, api.shown(now, _words_of_the_docs()))
    version = re.findall(r"<version>(.*?)</version>", (REPOSITORY / "pom.xml").read_text("utf-8"))[0]
    change_log = (REPOSITORY / "ratis-node/CHANGELOG.md").read_text("utf-8")
    return unlisted(api.broken(_read(RESOURCES / "shown" / name), now), change_log, version)


def unlisted(broken: list[str], change_log: str, version: str) -> list[str]:
    """Returns the broken names that the version's section "Breaks" lacks, by the rule of ChangeLog.java."""
    section = change_log.partition(f"## {version}")[2].partition("\n## ")[0].partition("### Breaks\n")[2].partition("\n### ")[0]
    spans = tuple(_spaced(span) for span in re.findall(r"`([^`]+)`", section))
    listed = tuple(_spaced(name) for name in broken if _spaced(name).endswith(spans))
    return [name for name in broken if not _spaced(name).startswith(listed)]


def flags(usage):
    """Returns the flags in a help text of argparse."""
    return {flag: "with a value" if value else "switch" for flag, value in re.findall(r"\[(--[a-z-]+)( ?)", usage)}


def _spaced(name: str) -> str:
    return " " + " ".join(re.findall(r"[\w-]+", name)) + " "


def _words_of_the_docs() -> set[str]:
    """Returns the words in the inline code and the Python blocks of the user documentation, and in the examples."""
    manual = REPOSITORY / "ratis-node/docs"
    pages = [REPOSITORY / "README.md", *(page for page in manual.rglob("*.md") if manual / "internals" not in page.parents)]
    code = [example.read_text("utf-8") for example in REPOSITORY.glob("conf/**/*.py")]
    for page in pages:
        for language, block, inline in re.findall(r"(?s)```(\w*)(.*?)```|`([^`]+)`", page.read_text("utf-8")):
            code.append(block if language in ("py", "python") else inline)
    return set(re.findall(r"\w+", " ".join(code)))


def _leave(name: str, entries: dict[str, str]) -> None:
    own = REPOSITORY / "integration-tests/target/release" / name
    own.parent.mkdir(parents=True, exist_ok=True)
    own.write_text("".join(f"{key} = {value}\n" for key, value in sorted(entries.items())), "utf-8")


def _read(file: Path) -> dict[str, str]:
    return dict(line.split(" = ", 1) for line in file.read_text("utf-8").splitlines())
