#!/usr/bin/env python3
"""Builds the manual as a site with search in target/manual. It needs Debian's package mkdocs-material, and no network."""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from links import broken_links
from menu import menu, missing_from
from pages import stage

HERE = Path(__file__).resolve().parent


def build(repository: Path, site: Path) -> list[str]:
    """Replaces the directory `site` with the site of the repository's pages. Returns a line for each mistake in the pages."""
    with tempfile.TemporaryDirectory() as directory:
        staged = Path(directory, "pages")
        pages = stage(repository, staged)
        entries = menu(repository)
        settings = {
            "INHERIT": str(HERE / "mkdocs.yml"),
            "docs_dir": str(staged),
            "site_dir": str(site),
            "theme": {"custom_dir": str(HERE / "theme")},
            "nav": entries,
        }
        file = Path(directory, "mkdocs.yml")
        file.write_text(json.dumps(settings), encoding="utf-8")
        # The warnings of mkdocs are about links. broken_links finds those too, and also checks the anchors.
        subprocess.run(["mkdocs", "build", "--quiet", "--config-file", file], check=True)
    # The links of this page need a server.
    (site / "404.html").unlink()
    _put_search_into_script(site)
    return missing_from(entries, pages) + broken_links(site)


def _put_search_into_script(site: Path) -> None:
    """Writes the script that theme/main.html loads. The theme takes its index and its worker from `__search`."""
    index = (site / "search/search_index.json").read_text(encoding="utf-8")
    (worker,) = site.glob("assets/javascripts/workers/search.*.js")
    code = json.dumps(worker.read_text(encoding="utf-8"))
    script = f"var __search = {{index: Promise.resolve({index}), worker: URL.createObjectURL(new Blob([{code}]))}};\n"
    (site / "search/search.js").write_text(script, encoding="utf-8")
    (site / "search/search_index.json").unlink()


def main() -> int:
    argparse.ArgumentParser(description=__doc__).parse_args()
    if shutil.which("mkdocs") is None:
        print("mkdocs is missing; install it with: apt install mkdocs-material", file=sys.stderr)
        return 1
    repository = HERE.parent.parent
    site = repository / "target/manual"
    try:
        mistakes = build(repository, site)
    except subprocess.CalledProcessError:
        print("mkdocs failed; its messages are above", file=sys.stderr)
        return 1
    print("\n".join(mistakes) or f"open {(site / 'index.html').as_uri()}")
    return 1 if mistakes else 0


if __name__ == "__main__":
    sys.exit(main())
