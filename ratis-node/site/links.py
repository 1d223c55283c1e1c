"""Checks the links of the built site, as a browser without a network follows them."""

import os
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class _Page(HTMLParser):
    def __init__(self, file: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.links: set[str] = set()
        # Scripts, styles and pictures, which the browser loads unasked.
        self.resources: set[str] = set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if name == "id" and value:
                self.anchors.add(value)
            elif name in ("href", "src") and value:
                (self.links if tag == "a" else self.resources).add(value)


def broken_links(site: Path) -> list[str]:
    """Returns a line for each link to a missing file or anchor, and for each resource that needs the network."""
    pages = {file: _Page(file) for file in sorted(site.rglob("*.html"))}
    mistakes = []
    for file, page in pages.items():
        for link in sorted(page.links | page.resources):
            url = urlsplit(link)
            target = Path(os.path.normpath(file.parent / unquote(url.path))) if url.path else file
            mistake = None
            if url.scheme or url.netloc:
                mistake = "needs the network" if link in page.resources else None
            elif not (target.is_relative_to(site) and target.is_file()):
                mistake = "leads to no file"
            elif url.fragment and not (target in pages and unquote(url.fragment) in pages[target].anchors):
                mistake = "leads to no heading"
            if mistake:
                mistakes.append(f"{file.relative_to(site)}: {link} {mistake}")
    return mistakes
