"""Context files, and the contexts that ftq remembers. Java's ContextFileTest opens the same fixture."""

import os
import tempfile
import unittest
import uuid
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from ftqueue._connection._link import LinkError
from ftqueue._connection._route import Route
from ftqueue._connection._settings import resolve
from ftqueue.tasks import Tasks
from tests import REPOSITORY

FIXTURE = REPOSITORY / "ratis-node/client/src/test/resources/format-1.context"
TEXT = FIXTURE.read_text()
KEY = "ftqkey_00000000_" + "1" * 64


class ContextTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.state = Path(directory.name) / "ftqueue"
        (self.state / "contexts").mkdir(parents=True)
        self.file = self.state / "shop.context"
        variables = mock.patch.dict(os.environ, {"XDG_STATE_HOME": directory.name}, clear=True)
        variables.start()
        self.addCleanup(variables.stop)

    def assert_is_the_fixture(self, settings):
        self.assertEqual((settings.addresses, settings.tls.access_key), (["a.example:7201", "[::1]:7202"], KEY))

    def test_a_context_gives_addresses_and_identity_whatever_the_variables_say(self):
        os.environ.update(FTQ_CERTIFICATE="other.pem", FTQ_ACCESS_KEY="other.key", FTQ_CONTEXT=str(FIXTURE))
        self.assert_is_the_fixture(resolve())
        os.environ["FTQ_CONNECT"] = "127.0.0.1:1"
        self.assertRaisesRegex(ValueError, "both FTQ_CONNECT and FTQ_CONTEXT", resolve)
        self.assertRaisesRegex(ValueError, "both addresses and a context", resolve, "127.0.0.1:1", context=FIXTURE)
        self.assertRaisesRegex(ValueError, "neither a file nor a context", resolve, context="")
        for context in (FIXTURE, TEXT, TEXT.replace("\n", "\\n")):
            self.assert_is_the_fixture(resolve(context=context))
        self.assert_is_the_fixture(Tasks(context=FIXTURE)._cluster.client._settings)

    def test_it_survives_windows_indentation_and_lines_of_later_releases(self):
        for encoding in ("utf-8-sig", "utf-16"):
            self.file.write_text(
                TEXT.replace("cluster:", "colour: blue\ncluster:").replace("\n", " \n  "), encoding, newline="\r\n"
            )
            self.assert_is_the_fixture(resolve(context=self.file))

    def test_a_new_key_is_followed_and_a_half_written_file_is_not(self):
        self.file.write_text(TEXT)
        tls = resolve(context=self.file).tls
        self.file.write_text(TEXT[: TEXT.index("111")])
        self.assertEqual(tls.current_key(), KEY)
        self.file.write_text(TEXT.replace(KEY, KEY.replace("1", "2")))
        self.assertEqual(tls.current_key(), KEY.replace("1", "2"))

    def test_each_damage_is_named_without_the_key(self):
        cases = {
            "is not a context": KEY,
            "another format than 1": TEXT.replace("context: 1", "context: 2"),
            "restore its line breaks": TEXT.replace("\n", " "),
            "a file holds one context": TEXT + TEXT,
            "has no certificate": TEXT[: TEXT.index("-----")],
            "neither an access key nor a private key": TEXT.replace(f"access-key: {KEY}\n", ""),
            "is not the address": TEXT.replace("a.example:7201", KEY),
            "the access key is not valid": TEXT.replace("111\n", "\n"),
            "only for the contexts that ftq remembers": TEXT.replace("cluster:", "access-key-file: other.key\ncluster:"),
            "longer than 65536 bytes": TEXT + " " * 65536,
        }
        for message, text in cases.items():
            self.file.write_text(text)
            with self.subTest(message), self.assertRaisesRegex(ValueError, message) as raised:
                resolve(context=self.file)
            self.assertNotIn("1" * 16, str(raised.exception))
        self.assertRaisesRegex(ValueError, "the context that was given is neither", resolve, context=KEY)

    def test_a_remembered_context_has_its_members_and_only_their_cluster_will_do(self):
        cluster_id = uuid.uuid4()
        (self.state / "contexts/prod.context").write_text(
            f"ftq-context: 1\ncluster: prod\naddresses: a:1\ncluster-id: {cluster_id}\nreachable: a:1, b:2\n"
        )
        settings = resolve(context="prod")
        self.assertEqual((settings.addresses, settings.tls), (["a:1", "b:2"], None))
        self.assertEqual(resolve(context="prod", only_these=True).addresses, ["a:1"])

        def check(address, found):
            welcome = SimpleNamespace(cluster_id=found, cluster="prod")
            Route(settings, mock.Mock())._check_cluster(mock.Mock(address=address, closed=False, welcome=welcome))

        check("a:1", uuid.uuid4())
        check("b:2", cluster_id)
        self.assertRaisesRegex(LinkError, f"not to {cluster_id}", check, "b:2", uuid.uuid4())
