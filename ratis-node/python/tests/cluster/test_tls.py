"""Certificates and access keys, on the current cluster of ftq, which has TLS and its directory in $HOME."""

import shutil
import sqlite3
import threading
import time
from pathlib import Path
from unittest import mock

from ftqueue import RejectedError, create_once_table, worker
from ftqueue._connection._settings import resolve
from ftqueue._connection._tls import _certificates
from ftqueue._worker._once import call, cleanup
from tests import LIMIT, eventually
from tests.cluster.nodes import WithNodes, ftq, listed


class TlsTest(WithNodes):
    @classmethod
    def setUpClass(cls):
        cls.directory = Path.home() / "cluster"
        cls.certs, cls.address = cls.directory / "certs", resolve().addresses[0]
        ftq("cert", "client", "ann", "--dir", cls.certs)
        for identity, rights in (("ann", ["push", "py-*"]), ("bob", ["push,take", "py-*"])):
            ftq("access", "grant", identity, *rights)
        cls.key = ftq("access", "key", "bob")
        cls.authority = Path.home() / "authority.crt"
        cls.authority.write_text("-----BEGIN" + (cls.certs / "ann.pem").read_text().split("-----BEGIN")[-1])

    def setUp(self):
        self.client = self.connect()
        self.jobs = self.queue()

    def assert_refused(self, why, **credentials):
        self.assertRaisesRegex(
            RejectedError, "ACCESS_DENIED: .*" + why, self.connect(self.address, **credentials).push, self.jobs, "a"
        )

    def test_a_certificate_has_the_rights_of_its_name(self):
        ann = self.connect(self.address, certificate=self.certs / "ann.pem")
        self.assertTrue(ann.push(self.jobs, bytes(1 << 20)).stored)
        self.assertRaisesRegex(RejectedError, "ACCESS_DENIED: .*ann", ann.work, self.jobs, print)

    def test_the_rows_of_once_stay_with_a_warning_until_a_worker_may_read(self):
        database = sqlite3.connect(":memory:", isolation_level=None, check_same_thread=False)
        self.addCleanup(database.close)
        create_once_table(database)

        def names_after_three_jobs(client, name):
            for _ in range(3):
                database.execute("UPDATE ftq_once SET check_at_ms = 0")
                client.push(self.jobs, "a")
                with mock.patch.object(call, "cleanup", cleanup.Cleanup()):
                    client.work(self.jobs, lambda item: item.once(database, name, lambda: None), count=1)
            return [row[0] for row in database.execute("SELECT name FROM ftq_once")]

        with self.assertLogs("ftqueue", "WARNING") as logged:
            bob = self.connect(self.address, access_key=self.key, authority=self.authority)
            self.assertEqual(names_after_three_jobs(bob, "bob"), ["bob"] * 3)
        self.assertIn("the right 'read'", logged.output[0])
        self.assertEqual(names_after_three_jobs(self.client, "admin"), ["admin"] * 2)

    def test_the_parts_may_be_text_a_directory_or_files_in_any_encoding(self):
        pem, directory = (self.certs / "ann.pem").read_text(), Path.home() / "cert-manager"
        key, own, authority = ("-----BEGIN" + block for block in pem.split("-----BEGIN")[1:])
        directory.mkdir()
        for name, text, encoding in (("tls.key", key, "utf-16"), ("tls.crt", own, "utf-8-sig"), ("ca.crt", authority, "ascii")):
            (directory / name).write_text(text, encoding, newline="\r\n")
        self.connect(self.address, certificate=directory).push(self.jobs, "a")
        self.connect(self.address, certificate=own, private_key=key, authority=authority).push(self.jobs, "b")
        self.set_variable("FTQ_CERTIFICATE", pem)
        self.assertEqual(self.connect(self.address).push(self.jobs, "c").ready, 3)
        self.assertRaisesRegex(ValueError, "private key is missing", self.connect, self.address, certificate=own + authority)

    def test_an_access_key_comes_from_an_argument_a_variable_or_ftq_use(self):
        self.connect(self.address, authority=self.authority, access_key=self.key).push(self.jobs, "a")
        file = Path.home() / "bob.key"
        file.write_text(self.key + "\n", "utf-16")
        ftq("use", self.address, "--authority", self.authority, "--access-key", file, "--as", "bob")
        self.addCleanup(ftq, "use", self.directory)
        self.assertRaisesRegex(ValueError, "set FTQ_CONTEXT", self.connect)
        bob = self.connect(context="bob")
        self.assertRaisesRegex(RejectedError, "bob", bob.purge, self.jobs)
        self.set_variable("FTQ_ACCESS_KEY", self.key)
        self.set_variable("FTQ_AUTHORITY", str(self.authority))
        self.assertEqual(self.connect(self.address).pop(self.jobs), [b"a"])

    def test_a_context_holds_a_certificate_or_an_access_key(self):
        file, head = Path.home() / "one.context", f"ftq-context: 1\ncluster: local\naddresses: {self.address}\n"
        for name, rest in (
            ("ann", (self.certs / "ann.pem").read_text()),
            ("bob", f"access-key: {self.key}\n{self.authority.read_text()}"),
        ):
            file.write_text(head + rest)
            self.assertRaisesRegex(RejectedError, name, self.connect(context=file).purge, self.jobs)
            ftq("--context", file, "queue", "push", self.jobs, name)
        self.assertEqual(self.client.size(self.jobs), 2)

    def test_each_refusal_has_its_own_message(self):
        other = Path.home() / "other"
        ftq("cert", "init", "--cluster", "other", "--dir", other)
        ftq("cert", "client", "eve", "--dir", other)
        self.assert_refused("TLS")
        self.assert_refused("is not trusted", authority=other / "eve.pem", access_key=self.key)
        self.assert_refused("is for cluster 'local', not for 'other'", certificate=other / "eve.pem", authority=self.authority)
        self.assert_refused("not for 'orders'", certificate=self.certs / "ann.pem", cluster_name="orders")
        self.assert_refused("refuses this client", certificate=other / "eve.pem", authority=self.authority, cluster_name="local")
        self.assert_refused("refuses this client", authority=self.authority, access_key=f"ftqkey_{'0' * 8}_{'0' * 64}")
        for_another = self.key[:-1] + ("1" if self.key.endswith("0") else "0")
        self.assert_refused("was made for another one", authority=self.authority, access_key=for_another)

    def test_only_the_certificate_of_a_node_is_accepted_from_a_server(self):
        tls = resolve(self.address, authority=self.authority, access_key=self.key).tls
        self.assertIsNone(tls.objection(_certificates((self.certs / "n1.pem").read_text())[0]))
        self.assertIn("not that of a node", tls.objection(_certificates((self.certs / "ann.pem").read_text())[0]))

    def test_a_changed_certificate_is_used_for_the_next_connection(self):
        file = shutil.copy(self.certs / "ann.pem", Path.home() / "renewed.pem")
        client = self.connect(self.address, certificate=file)
        shutil.copy(self.certs / "admin.pem", file)
        self.assertEqual(client.purge(self.jobs), 0)

    def test_a_worker_that_loses_its_right_gives_its_item_back_uncounted(self):
        ftq("access", "grant", "cy", "take", self.jobs)
        cy = self.connect(self.address, authority=self.authority, access_key=ftq("access", "key", "cy"))
        self.client.push(self.jobs, "a")
        started = threading.Event()
        ended, _ = self.start_worker(
            self.jobs, lambda item: (started.set(), eventually(lambda: item.interrupted), 1 / 0), cy, lease=6
        )
        started.wait(LIMIT)
        ftq("access", "revoke", "cy", "take", self.jobs)
        self.assertRegex(str(ended.exception(LIMIT)), "ACCESS_DENIED")
        self.assertEqual([listed(self.jobs)["a"][name] for name in ("state", "deliveries")], ["ready", 0])

    def test_a_worker_gives_its_item_back_uncounted_before_its_certificate_expires(self):
        expiry = resolve().tls.expiry()
        self.assertAlmostEqual(
            (resolve(self.address, certificate=self.certs / "ann.pem").tls.expiry() - time.time()) / 86400, 3650, 0
        )
        self.client.push(self.jobs, "a")

        def handler(item):
            clock.time.return_value = expiry - 15
            eventually(lambda: item.interrupted)
            raise InterruptedError

        with mock.patch.object(worker, "time", wraps=time) as clock:
            self.assertRaisesRegex(RejectedError, "valid only until", self.client.work, self.jobs, handler, count=1)
        self.assertEqual([listed(self.jobs)["a"][name] for name in ("state", "deliveries")], ["ready", 0])
