"""Builds the site of a small repository that has one mistake of each kind."""

import tempfile
import unittest
from pathlib import Path

from build import build
from menu import menu

_FILES = {
    "README.md": "# Product\n\n[The manual](ratis-node/docs/README.md)\n",
    "conf/http/app.go": "package main\n",
    "conf/http/node_modules/library.js": "",
    "ratis-node/docs/README.md": "# Manual\n\n## Jobs\n\n| to | pages |\n|---|---|\n| push jobs | [z](z.md), [a](a.md) |\n",
    "ratis-node/docs/a.md": """# The `once` call

[heading](z.md#ftq-work---url), [folder](../../conf/http), [file](../../conf/http/app.go), [elsewhere](https://example.com)

| line | does |
|---|---|
| `1\\|NAME` | creates |

1. First

   ```sh
   | sed 's/a\\|b//' `x\\|y`
   ```

   It exits with code
   74. That is all.
2. Second, of
   2013. That is a year.
""",
    "ratis-node/docs/z.md": """# Broken

## `ftq work --url`

[page](gone.md), [file](../../conf/gone.yaml), [anchor](a.md#gone), [own anchor](#lost), ![picture](https://example.com/a.png)
""",
    "ratis-node/docs/forgotten.md": "# Forgotten\n",
}


class BuildTest(unittest.TestCase):
    repository: Path
    site: Path
    mistakes: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        directory = tempfile.TemporaryDirectory(suffix=" with a space")
        cls.addClassCleanup(directory.cleanup)
        cls.repository = Path(directory.name)
        cls.site = cls.repository / "target/manual"
        for name, text in _FILES.items():
            (cls.repository / name).parent.mkdir(parents=True, exist_ok=True)
            (cls.repository / name).write_text(text)
        cls.mistakes = build(cls.repository, cls.site)

    def test_each_mistake_is_found_and_nothing_else(self) -> None:
        self.assertCountEqual(
            self.mistakes,
            [
                "ratis-node/docs/forgotten.md is not in the menu; link to it in ratis-node/docs/README.md",
                "ratis-node/docs/z.html: gone.md leads to no file",
                "ratis-node/docs/z.html: ../../conf/gone.yaml leads to no file",
                "ratis-node/docs/z.html: a.html#gone leads to no heading",
                "ratis-node/docs/z.html: #lost leads to no heading",
                "ratis-node/docs/z.html: https://example.com/a.png needs the network",
            ],
        )

    def test_the_menu_follows_the_index(self) -> None:
        pages = [{"Broken": "ratis-node/docs/z.md"}, {"The once call": "ratis-node/docs/a.md"}]
        self.assertEqual(menu(self.repository)[1:], [{"Jobs": [{"Push jobs": pages}]}])

    def test_a_folder_lists_its_sources_as_text(self) -> None:
        listing = (self.site / "conf/http/index.html").read_text()
        self.assertIn('href="app.go.txt"', listing)
        self.assertNotIn("library.js", listing)
        self.assertEqual((self.site / "conf/http/app.go.txt").read_text(), "package main\n")

    def test_tables_and_lists_look_as_on_github(self) -> None:
        page = (self.site / "ratis-node/docs/a.html").read_text()
        self.assertIn("<td><code>1|NAME</code></td>", page)
        self.assertRegex(page, r"(?s)<li>\s*<p>First</p>\s*<div.*a\\\|b.*x.*\\\|.*y.*</div>\s*<p>It exits")
        self.assertRegex(page, r"code\s74\. That is all\.</p>\s*</li>\s*<li>\s*<p>Second, of\s+2013\. That")
