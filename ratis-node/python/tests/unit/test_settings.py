"""Where `connect` finds the cluster."""

import os
import re
import tempfile
import unittest
import uuid
from pathlib import Path
from unittest import mock

from ftqueue._connection import _user
from ftqueue._connection._settings import resolve, split_address
from tests import REPOSITORY, SOURCE

RESOURCES = REPOSITORY / "ratis-node/client/src/test/resources"
LOCAL = (RESOURCES / "format-1-local.context").read_text()
#: As in Java's UserSecretTest.
PROOF = "ftqproof_1800000000000_88135a6414c05527d2dfb020f7063c5562964dafb66160fd2cfa00f6ee163c06"


class SettingsTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.home = Path(directory.name)
        self.state = self.home / ".local/state/ftqueue"
        self.state.mkdir(parents=True)
        variables = mock.patch.dict(os.environ, {"HOME": str(self.home)}, clear=True)
        variables.start()
        self.addCleanup(variables.stop)

    def start_local_cluster(self, text):
        (self.state / "contexts").mkdir(exist_ok=True)
        (self.state / "contexts/mine.context").write_text(text)
        (self.state / "current").write_text("mine\n")

    def test_the_argument_comes_before_the_variable_and_that_before_the_current_cluster(self):
        self.assertRaisesRegex(ValueError, "no cluster is chosen", resolve)
        self.start_local_cluster(LOCAL.replace("local: true", ""))
        self.assertRaisesRegex(ValueError, "only one that 'ftq local' has started; set FTQ_CONTEXT", resolve)
        (self.state / "current").write_text(f"{self.home}\n")
        self.assertRaisesRegex(ValueError, "run 'ftq use' of 0.11.0 once", resolve)
        os.environ["FTQ_CONNECT"] = " c:3;[::1]:4\r\n"
        self.assertEqual(resolve().addresses, ["c:3", "[::1]:4"])
        self.assertEqual(resolve(["d:5", "d:5"]).addresses, ["d:5"])
        self.assertEqual(split_address("[::1]:4"), ("::1", 4))

    def test_the_context_of_a_local_cluster_gives_its_nodes_and_its_id(self):
        self.start_local_cluster(LOCAL)
        self.assertEqual(resolve().addresses, ["127.0.0.1:7201", "127.0.0.1:7202"])
        self.assertEqual(resolve().cluster_id, uuid.UUID(int=(1 << 64) + 2))

    def test_an_empty_variable_is_refused_unless_something_else_names_the_cluster(self):
        self.start_local_cluster(LOCAL)
        for variable in ("FTQ_CONTEXT", "FTQ_CONNECT"):
            os.environ[variable] = " "
            self.assertRaisesRegex(ValueError, f"{variable} is empty", resolve)
        self.assertEqual(resolve("h:1").addresses, ["h:1"])
        os.environ["FTQ_CONTEXT"] = "mine"
        self.assertEqual(len(resolve().addresses), 2)

    def test_only_a_node_on_loopback_gets_a_proof_of_the_secret(self):
        self.assertEqual(_user.proof("127.0.0.1", 7201), "")
        (self.state / "secret").write_bytes((RESOURCES / "format-1.secret").read_bytes())
        with mock.patch("time.clock_gettime_ns", return_value=1_800_000_000 * 10**9):
            for host in ("127.0.0.1", "::ffff:127.0.0.1"):
                self.assertEqual(_user.proof(host, 7201), PROOF)
        self.assertEqual(_user.proof("192.0.2.1", 7201), "")

    def test_a_sequencer_group_is_named_as_the_cause(self):
        self.start_local_cluster(LOCAL.replace("127.0.0.1", "udp://127.0.0.1"))
        self.assertRaisesRegex(ValueError, "sequencer group, which Python does not support; choose", resolve)

    def test_wrong_settings_say_what_is_right_and_show_no_secret(self):
        for address in ("", "localhost", "http://h:1", "udp://h:9000", "h:0", "h:65536"):
            self.assertRaisesRegex(ValueError, "looks like 127.0.0.1:7201", resolve, address)
        self.assertRaisesRegex(ValueError, r"^'\[secret]' is not the address", resolve, "ftqkey_1a2b3c4d_0011")
        cases = {
            "more than 0 seconds": {"timeout": 0},
            "cannot read the certificate from /.*missing.pem": {"certificate": self.home / "missing.pem"},
            "not in PEM format": {"certificate": SOURCE.parent / "pyproject.toml"},
            "has 80 characters": {"access_key": "ftqkey_SECRET", "authority": "ca.crt"},
            "cannot read the access key": {"access_key": "SECRET", "authority": "ca.crt"},
            "certificate of the cluster's CA": {"access_key": "ftqkey_" + "0" * 8 + "_" + "0" * 64},
            "cannot be used": {"certificate": "-----BEGIN CERTIFICATE-----\nSECRET==\n-----END CERTIFICATE-----"},
        }
        for message, arguments in cases.items():
            with self.subTest(message), self.assertRaisesRegex(ValueError, message) as raised:
                resolve("h:1", **arguments)
            self.assertNotIn("SECRET", str(raised.exception))

    def test_the_package_has_the_version_of_the_product(self):
        version = re.search("<version>(.*)</version>", (REPOSITORY / "pom.xml").read_text(encoding="utf-8"))[1]
        self.assertIn(f'\nversion = "{version}"\n', (SOURCE.parent / "pyproject.toml").read_text())
