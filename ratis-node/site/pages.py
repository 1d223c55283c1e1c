"""Copies the pages and the files that they link to, in the repository's layout, and adapts GitHub's Markdown to mkdocs."""

import os
import re
import shutil
from pathlib import Path
from urllib.parse import quote

# Matches a relative link, with its path as group 1.
LINK = re.compile(r"\]\((?!\w+:)([^)#\s]+)")

_PAGES = ("README.md", "*/*.md", "ratis-node/docs/**/*.md")
_SHOWN_AS_THEY_ARE = {".png", ".svg", ".txt"}
_NOT_SOURCES = {"target", "node_modules", "__pycache__"}
_FENCE = re.compile(r"(?ms)(^ *```.*?^ *```$)")
_TABLE_ROW = re.compile(r"(?m)^ *\|.*$")
_CODE = re.compile(r"(`+).+?\1")
_LIST_ITEM = re.compile(r" *([-*]|\d+\.) +")


def stage(repository: Path, staged: Path) -> list[str]:
    """Fills the new directory `staged`, and returns the paths of the pages in the repository."""
    pages = {page for pattern in _PAGES for page in repository.glob(pattern) if page.parent != repository / "target"}
    stager = _Stager(repository, staged)
    for page in pages:
        stager.add_page(page)
    return sorted(page.relative_to(repository).as_posix() for page in pages)


def title(page: Path) -> str:
    """Returns the first heading of a page, as plain text."""
    return page.read_text(encoding="utf-8").partition("\n")[0].removeprefix("# ").replace("`", "")


def for_mkdocs(markdown: str) -> str:
    """Returns the text that mkdocs renders as GitHub renders `markdown`."""
    parts = _FENCE.split(markdown)
    # GitHub needs a backslash before a pipe in a table's code, and mkdocs would show that backslash.
    parts[::2] = [_TABLE_ROW.sub(_without_escaped_pipes, text) for text in parts[::2]]
    return _with_lists_spaced("".join(parts))


def _without_escaped_pipes(row: re.Match[str]) -> str:
    return _CODE.sub(lambda code: code[0].replace("\\|", "|"), row[0])


def _with_lists_spaced(markdown: str) -> str:
    """Puts an empty line before each list item, and indents its content by four spaces for each level. GitHub needs neither."""
    lines: list[str] = []
    columns: list[int] = []  # where the content of each open item begins
    fenced = False
    for line in markdown.split("\n"):
        item = None if fenced else _LIST_ITEM.match(line)
        indent = len(line) - len(line.lstrip(" "))
        in_paragraph = bool(lines and lines[-1]) and (not columns or indent >= columns[-1])
        # A line of a paragraph can begin with the number that ends a sentence.
        if item and in_paragraph and item[1] not in ("-", "*", "1."):
            line, item = line.replace(".", "\\.", 1), None
        while line and columns and indent < columns[-1]:
            columns.pop()
        if item:
            lines.append("")
        lines.append("    " * len(columns) + line[columns[-1] :] if line and columns else line)
        if item:
            columns.append(item.end())
        fenced ^= line.lstrip().startswith("```")
    return "\n".join(lines)


class _Stager:
    def __init__(self, repository: Path, staged: Path) -> None:
        self._repository = repository
        self._staged = staged

    def add_page(self, page: Path) -> None:
        def staged_link(link: re.Match[str]) -> str:
            return f"]({link[1].rstrip('/')}{self._add_target(Path(os.path.normpath(page.parent / link[1])))}"

        text = LINK.sub(staged_link, for_mkdocs(page.read_text(encoding="utf-8")))
        self._place(page).write_text(text, encoding="utf-8")

    def _add_target(self, target: Path) -> str:
        """Stages the target of a link, and returns the text to append to the link. links.py reports a missing target."""
        if target.suffix == ".md" or not target.exists() or not target.is_relative_to(self._repository):
            return ""
        if target.is_dir():
            if not (target / "README.md").exists():
                self._add_listing(target)
            return "/README.md"
        # A browser shows a .txt file, and would download most others.
        suffix = "" if target.suffix in _SHOWN_AS_THEY_ARE else ".txt"
        shutil.copyfile(target, self._place(target.with_name(target.name + suffix)))
        return suffix

    def _add_listing(self, folder: Path) -> None:
        lines = [f"# {folder.relative_to(self._repository).as_posix()}", ""]
        for file in sorted(folder.rglob("*")):
            path = file.relative_to(folder)
            if file.is_file() and not any(part in _NOT_SOURCES or part.startswith(".") for part in path.parts):
                name = title(file) if file.suffix == ".md" else f"`{path.as_posix()}`"
                lines.append(f"- [{name}]({quote(path.as_posix())}{self._add_target(file)})")
        self._place(folder / "README.md").write_text("\n".join(lines) + "\n", encoding="utf-8")

    def _place(self, source: Path) -> Path:
        place = self._staged / source.relative_to(self._repository)
        place.parent.mkdir(parents=True, exist_ok=True)
        return place
