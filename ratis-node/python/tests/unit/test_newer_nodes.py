"""A code that this library does not know fails no request. `test_levels.py` has what a worker does with an unknown reason."""

import struct
import unittest
from unittest import mock

from ftqueue import MissingRight, Reason, RejectedError, commands
from ftqueue._connection._forms import finished
from ftqueue._wire import _codes, _details
from ftqueue._wire._codec import frame, sized
from ftqueue._worker._once import stored
from tests import LIMIT, eventually
from tests.unit.fake import WithFakeNodes, rejection

NEW = b"\xc8"


def item_state(code):
    return commands.status("q", "1-1").decode(b"\0\1" + bytes(17) + code + bytes(15)).state


def batch_state(code):
    return commands.show_batch("b").decode(b"\0" + code + bytes(36)).state


def held_by(code):
    return commands.groups("q").decode(b"\0\0\1" + bytes(37) + code + b"\0")[0].held_by


def is_in_bytes(code):
    full, _ = _details.decode(b"\x10" + sized(2, b"q") + code + bytes(24))
    return full and full.in_bytes


#: The name of the codes, a decoder of a reply with one of them, its value for the code 1, and for a new code.
TABLE = (
    ("REASONS", lambda code: _details.read_rejection(b"\0" + code)[0], Reason.NO_SUCH_QUEUE, Reason.UNKNOWN),
    ("OBSTACLES", lambda code: getattr(_details.decode(code)[0], "name", None), "PAUSED", None),
    ("UNITS", is_in_bytes, True, None),
    ("ITEM_STATES", item_state, "ready", "unknown"),
    ("ITEM_STATES", lambda code: commands.delete("q", "1-1").decode(b"\0\1" + code), ["ready"], ["unknown"]),
    ("BATCH_STATES", batch_state, "open", "unknown"),
    ("HELD_BY", held_by, "max_leased", "unknown"),
)


class CodesTest(unittest.TestCase):
    def test_each_enumeration_has_a_value_for_a_new_code(self):
        declared = {name for name, each in (vars(_codes) | vars(_details)).items() if type(each) is _codes.Codes}
        self.assertEqual({row[0] for row in TABLE}, declared)
        for name, decode, first, unknown in TABLE:
            with self.subTest(name):
                self.assertEqual((decode(b"\1"), decode(NEW)), (first, unknown))

    def test_the_next_code_of_a_state_is_not_taken_for_cancelled(self):
        self.assertEqual(item_state(b"\6"), "unknown")

    def test_a_new_right_keeps_its_name_and_a_new_detail_ends_the_details(self):
        missing = b"\x22" + sized(2, b"ann") + sized(1, b"audit") + b"\2" + sized(1, b"q")
        self.assertEqual(_details.decode(missing + NEW + b"\x25\0\1\0\1"), (MissingRight("ann", "audit", "q"), 0))

    def test_the_sweep_takes_no_job_for_ended_for_a_new_reason(self):
        cluster = mock.Mock(**{"_execute.side_effect": RejectedError(Reason.UNKNOWN, "new")})
        self.assertRaises(RejectedError, finished, stored._will_run(cluster, mock.Mock(job="1-1@1 q"), False))


class ConnectionTest(WithFakeNodes):
    def test_a_new_reason_is_a_definite_rejection_and_keeps_connection_and_session(self):
        fake = self.cluster()
        client, usual = self.connect(*fake.nodes), fake.reply_to
        fake.reply_to = lambda command: rejection(999, 1, "the moon is full", NEW + b"fields")
        with self.assertRaisesRegex(RejectedError, "^UNKNOWN: the moon is full$") as raised:
            client.push("q", "a")
        fake.reply_to = usual
        client.push("q", "b")
        self.assertEqual((raised.exception.detail, [each.number for each in fake.commands()]), (None, [1, 2]))
        self.assertEqual((fake.nodes[0].hellos, fake.opened), (1, 1))

    def test_a_goodbye_with_a_new_reason_shows_its_hint(self):
        (node,) = self.cluster().nodes
        node.greeting = frame(b"\x85" + struct.pack(">H", 999) + b"the moon is full")
        with mock.patch("ftqueue._connection._dispatcher.Dispatcher.unreachable") as unreachable:
            client = self.connect(node)
            answer = client.submit(commands.size("q"))
            eventually(lambda: unreachable.called)
        self.assertIn("refuses this client: the moon is full", unreachable.call_args_list[0].args[0])
        node.greeting = None
        self.assertEqual(answer.result(LIMIT), 0)
