"""Where `connect` finds the cluster."""

import hashlib
import json
import os
import re
import tempfile
import unittest
import uuid
from pathlib import Path
from unittest import mock

from ftqueue._connection._settings import resolve, split_address
from tests import REPOSITORY, SOURCE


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

    def start_local_cluster(self, directory):
        (directory / "founded").touch()
        (self.state / "current").write_text(f"{directory}\n")

    def test_the_argument_comes_before_the_variable_and_that_before_the_current_cluster(self):
        self.assertRaisesRegex(ValueError, "no cluster is chosen", resolve)
        for not_local in ("prod", "a:1, b:2", self.home):
            (self.state / "current").write_text(f"{not_local}\n")
            self.assertRaisesRegex(ValueError, "only one that 'ftq local' has started; set FTQ_CONTEXT", resolve)
        os.environ["FTQ_CONNECT"] = " c:3;[::1]:4\r\n"
        self.assertEqual(resolve().addresses, ["c:3", "[::1]:4"])
        self.assertEqual(resolve(["d:5", "d:5"]).addresses, ["d:5"])
        self.assertEqual(split_address("[::1]:4"), ("::1", 4))

    def test_the_directory_of_a_local_cluster_gives_its_nodes_and_its_id(self):
        cluster, cluster_id = self.home / "my #1, it's", uuid.uuid4()
        (cluster / "data/n1").mkdir(parents=True)
        (cluster / "data/n1/node.json").write_text(json.dumps({"clusterId": str(cluster_id)}))
        self.start_local_cluster(cluster)
        data = "data: '" + str(cluster / "data").replace("'", "''") + "'\n"
        nodes = "nodes:\n  - {id: n1, host: '::1', binary: 7201}\n  - id: n2 # - {binary: 1}\n    binary: 7202\n"
        for encoding in ("utf-8", "utf-8-sig", "utf-16"):
            (cluster / "cluster.yaml").write_text(data + nodes, encoding, newline="\r\n")
            self.assertEqual((resolve().addresses, resolve().cluster_id), (["[::1]:7201", "127.0.0.1:7202"], cluster_id))
        (cluster / "cluster.yaml").write_bytes((REPOSITORY / "conf/raft-3.yaml").read_bytes())
        self.assertEqual(resolve().addresses, [f"127.0.0.1:720{i}" for i in (1, 2, 3)])

    def test_a_file_that_ftq_has_not_resolved_is_read_rightly_or_refused(self):
        self.start_local_cluster(self.home)
        cases = (REPOSITORY / "ratis-node/client/src/test/resources/cluster-files.txt").read_text().split("\n== ")[1:]
        self.assertTrue(cases)
        for expected, text in (case.split("\n", 1) for case in cases):
            (self.home / "cluster.yaml").write_text(text)
            with self.subTest(text):
                if expected == "refused":
                    self.assertRaisesRegex(ValueError, "has not resolved .* run 'ftq use ", resolve)
                else:
                    self.assertEqual(resolve().addresses, expected.split(","))

    def test_what_ftq_has_resolved_counts_until_the_file_changes(self):
        file, text = self.home / "cluster.yaml", b"nodes: [{host: &h 127.0.0.2, binary: 7201}]"
        file.write_bytes(text)
        self.start_local_cluster(self.home)
        (self.state / "resolved").write_text(
            f"file\t{file}\nsha256\t{hashlib.sha256(text).hexdigest()}\naddresses\t127.0.0.2:7201\n"
        )
        self.assertEqual(resolve().addresses, ["127.0.0.2:7201"])
        file.write_bytes(text.replace(b"7201", b"7202"))
        self.assertRaisesRegex(ValueError, "has not resolved", resolve)

    def test_a_sequencer_group_is_named_as_the_cause(self):
        (self.home / "group.yaml").touch()
        self.start_local_cluster(self.home)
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
