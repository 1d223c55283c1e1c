"""Which node the client talks to."""

import socket
import uuid
from unittest import mock

import ftqueue
from ftqueue import Reason, RejectedError, UnavailableError, commands
from ftqueue._connection import _dispatcher, _route
from ftqueue._wire import _codec
from tests import LIMIT, eventually
from tests.unit.fake import SAY_NOTHING, WithFakeNodes, once


class RouteTest(WithFakeNodes):
    def setUp(self):
        self.fake = self.cluster(3)
        self.n1, self.n2, self.n3 = self.fake.nodes

    def serving(self, client):
        client.push("q", "a")
        return self.fake.attempts[-1].node

    def test_it_moves_to_the_leader(self):
        client = self.connect(self.n2)
        eventually(lambda: self.serving(client) == "n1")
        self.assertEqual(len(self.fake.commands()), len(self.fake.executed))

    def test_only_these_keeps_it_at_the_given_node(self):
        client = self.connect(self.n2, only_these=True)
        self.assertEqual({self.serving(client) for _ in range(50)}, {"n2"})
        self.assertEqual(self.n1.hellos, 0)

    def test_it_goes_on_with_members_that_it_was_not_given(self):
        client = self.connect(self.n1)
        client.push("q", "a")
        self.n1.stop()
        self.assertIn(self.serving(client), ("n2", "n3"))

    def test_a_silent_first_address_of_a_name_is_passed_over(self):
        port = int(self.n1.address.rpartition(":")[2])
        # With its backlog full, a listener leaves further connections unanswered.
        with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, socket.create_connection(silent.getsockname()):
            found = [(socket.AF_INET, socket.SOCK_STREAM, 0, "", each) for each in (silent.getsockname(), ("127.0.0.1", port))]
            with (
                mock.patch("socket.getaddrinfo", return_value=found),
                ftqueue.connect(f"localhost:{port}", timeout=LIMIT) as client,
            ):
                self.assertEqual(self.serving(client), "n1")
        self.assertEqual(len(self.fake.commands()), 1)

    def test_no_request_waits_for_a_paused_node_or_a_silent_reported_address(self):
        self.n1.greeting = b""
        with mock.patch.object(_route, "_GREETING_SECONDS", 1000):
            client = self.connect(self.n1, self.n2)
            self.assertEqual(self.serving(client), "n2")
            self.n2.disconnect()
            self.assertIn(self.serving(client), ("n2", "n3"))

    def test_it_leaves_a_node_that_is_silent_or_has_no_leader(self):
        for fault in (SAY_NOTHING, Reason.NO_LEADER, Reason.STOPPING):
            self.fake.script = lambda attempt, fault=fault: fault if attempt.node == "n2" else None
            with self.subTest(fault), mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 0.3):
                self.assertEqual(self.serving(self.connect(self.n2, self.n3, only_these=True)), "n3")

    def test_it_leaves_a_silent_leader_when_another_node_names_one_of_a_later_term(self):
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.node == "n1" and attempt.number else None
        with mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 1000):
            pushed = self.connect(self.n1).submit(commands.push("q", "a"))
            eventually(lambda: self.n2.hellos and self.fake.commands())
            with self.fake.lock:
                self.fake.leader, self.n2.term, self.n3.term = self.n3, 2, 2
                self.n2.disconnect()
            pushed.result(LIMIT)
        self.assertEqual((self.fake.items(), self.n1.hellos), (["a"], 1))

    def test_it_stays_with_its_cluster_if_a_reported_address_leads_to_another(self):
        other = self.cluster()
        self.n1.reported = other.nodes[0].address
        client = self.connect(self.n2)
        eventually(lambda: self.serving(client) and other.nodes[0].hellos)
        self.n2.stop()
        self.assertEqual((self.serving(client), other.attempts), ("n3", []))

    def test_another_cluster_at_the_given_address_is_refused(self):
        client = self.connect(self.n1)
        client.size("q")
        self.fake.id, self.fake.name = uuid.uuid4(), "another"
        self.n1.disconnect()
        self.assertRaisesRegex(RejectedError, "WRONG_CLUSTER: .* belongs to cluster another", client.size, "q")

    def test_it_continues_with_a_restored_cluster_in_a_new_session(self):
        client = self.connect(self.n1)
        client.push("q", "a")
        self.fake.script = once(SAY_NOTHING, 2)
        with mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 1000), self.assertLogs("ftqueue", "WARNING") as logged:
            unanswered = client.submit(commands.push("q", "for the former cluster"))
            eventually(lambda: len(self.fake.commands()) == 2)
            self.fake.id = uuid.uuid4()
            self.n1.disconnect()
            self.assertEqual(unanswered.exception(LIMIT).request_id, "0-0.2")
        client.push("q", "b")
        self.assertIn("restored", logged.output[0])
        self.assertEqual(self.fake.commands()[-1][2:4], (2, 1))
        self.assertEqual(self.fake.items(), ["a", "b"])

    def test_many_large_requests_do_not_keep_it_at_a_silent_node(self):
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.node == "n2" and attempt.number else None
        client = self.connect(self.n2, self.n3, only_these=True, timeout=20)
        with mock.patch.multiple(_dispatcher, _SILENCE_SECONDS=0.3, _SLOWEST_BYTES_PER_SECOND=2000):
            futures = [client.submit(commands.push("q", bytes(500))) for _ in range(200)]
            self.assertEqual(futures[-1].result(LIMIT).ready, 200)

    def test_it_waits_until_a_cluster_is_founded(self):
        founded, self.fake.id = self.fake.id, uuid.UUID(int=0)
        client = self.connect(self.n1)
        size = client.submit(commands.size("q"))
        eventually(lambda: self.n1.hellos > 1)
        self.assertEqual(self.fake.attempts, [])
        self.fake.id = founded
        self.assertEqual(size.result(), 0)

    def test_a_refusal_of_every_given_node_ends_operations_before_their_timeout(self):
        self.n1.greeting = _codec.frame(b"\x85\x00\x2bthis port needs TLS")
        client = self.connect(self.n1, timeout=1000)
        self.assertRaisesRegex(RejectedError, "ACCESS_DENIED: .* needs TLS", client.push, "q", "a")
        self.assertEqual(self.serving(self.connect(self.n1, self.n2)), "n2")

    def test_another_protocol_at_the_address_is_named_and_logged(self):
        self.n1.greeting = b"HTTP/1.1 400 Bad Request\r\n\r\n"
        with mock.patch.object(_dispatcher, "_WARN_SECONDS", 0.1), self.assertLogs("ftqueue", "WARNING"):
            self.assertRaisesRegex(UnavailableError, "use the node's binary port", self.connect(self.n1, timeout=1.5).size, "q")
