"""Makes the site's menu from the manual's index: a tab for each heading, and a section for each row of a table."""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from pages import LINK, title

# The setting `nav` of mkdocs. Each entry maps one title to the path of a page, or to further entries.
Entries = list[dict[str, "str | Entries"]]

_INDEX = "ratis-node/docs/README.md"
_NAMED_ROW = re.compile(r"\| ([^|\[]+) \|")


def menu(repository: Path) -> Entries:
    """Returns the menu, which has each page where the index first links to it."""
    index = repository / _INDEX
    listed = {index, repository / "README.md"}

    def entries(line: str) -> Entries:
        found: Entries = []
        for link in LINK.findall(line):
            target = Path(os.path.normpath(index.parent / link))
            if target in listed:
                continue
            listed.add(target)
            if target.is_dir():
                found.append({target.name.capitalize(): [entry(page) for page in sorted(target.glob("*.md"))]})
            elif target.suffix == ".md" and target.exists():
                found.append(entry(target))
        return found

    def entry(page: Path) -> dict[str, "str | Entries"]:
        return {title(page): page.relative_to(repository).as_posix()}

    opening, *chapters = index.read_text(encoding="utf-8").split("\n## ")
    tabs: Entries = [{"Start": [entry(repository / "README.md"), entry(index), *entries(opening)]}]
    for chapter in chapters:
        heading, *lines = chapter.split("\n")
        tab: Entries = []
        for line in lines:
            pages = entries(line)
            row = _NAMED_ROW.match(line)
            tab += [{_section_title(row[1]): pages}] if row and pages else pages
        tabs.append({heading: tab})
    return tabs


def missing_from(entries: Entries, pages: list[str]) -> list[str]:
    """Returns a line for each page that the menu lacks."""
    listed = set(_paths(entries))
    return [f"{page} is not in the menu; link to it in {_INDEX}" for page in pages if page not in listed]


def _section_title(cell: str) -> str:
    return (cell[0].upper() + cell[1:]).replace("`", "")


def _paths(entries: Entries) -> Iterator[str]:
    for entry in entries:
        for value in entry.values():
            yield from [value] if isinstance(value, str) else _paths(value)
