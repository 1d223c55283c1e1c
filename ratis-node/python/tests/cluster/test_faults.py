"""Paused nodes. A paused process still accepts connections, and then says nothing."""

import sys
import time
from unittest import mock

from ftqueue import commands
from ftqueue._connection import _dispatcher, _route
from tests import LIMIT, eventually
from tests.cluster.nodes import WithNodes, operate


def connected_to(client):
    link = client._engine().dispatcher._route._link
    return link and link.address


class PausedNodeTest(WithNodes):
    def setUp(self):
        self.client = self.connect()

    def pause(self, address):
        operate("pause", address)
        self.addCleanup(operate, "heal")

    def test_a_paused_follower_at_the_first_address_is_not_waited_for(self):
        jobs, results = self.queue("a", "b", "c"), self.queue()
        leader, *followers = operate("nodes").split()
        self.pause(followers[0])
        began = time.monotonic()
        with mock.patch.object(_route, "_GREETING_SECONDS", 1000), mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 1000):
            self.connect([*followers, leader]).work(jobs, lambda item: item.push(results, item.body), count=3)
        print(f"three jobs with a paused follower took {time.monotonic() - began:.2f} s", file=sys.stderr)
        self.assertEqual(self.client.pop(results, 9), [b"a", b"b", b"c"])

    def test_it_follows_the_leader_and_leaves_it_when_it_is_paused(self):
        queue, client = self.queue(), self.connect(operate("nodes").split()[1])
        leader = eventually(
            lambda: client.size(queue) or (connected_to(client) == operate("nodes").split()[0] and connected_to(client))
        )
        items = [b"%d" % i for i in range(600)]
        futures = [client.submit(commands.push(queue, item)) for item in items[:300]]
        self.pause(leader)
        began = time.monotonic()
        futures += [client.submit(commands.push(queue, item)) for item in items[300:]]
        self.assertEqual([future.result(LIMIT).ready for future in futures], list(range(1, 601)))
        print(f"300 pushes after the leader was paused took {time.monotonic() - began:.2f} s", file=sys.stderr)
        self.assertEqual(client.pop(queue, 1000), items)
