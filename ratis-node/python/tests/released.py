"""The records of each release. A test leaves those of this build for `integration-tests/keep-release`."""

import re

from tests import REPOSITORY


def records(name, of_this_build):
    """Returns the file of this name from each release that has one, as a dict."""
    own = REPOSITORY / "integration-tests/target/release" / name
    own.parent.mkdir(parents=True, exist_ok=True)
    own.write_text("".join(f"{key} = {value}\n" for key, value in sorted(of_this_build.items())), "utf-8")
    files = sorted(REPOSITORY.glob(f"integration-tests/src/test/resources/releases/*/{name}"))
    assert files, f"no release has {name}"
    return [dict(line.split(" = ", 1) for line in file.read_text("utf-8").splitlines()) for file in files]


def flags(usage):
    """Returns the flags in a help text of argparse."""
    return {flag: "with a value" if value else "switch" for flag, value in re.findall(r"\[(--[a-z-]+)( ?)", usage)}
