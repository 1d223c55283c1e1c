"""The bytes of the client are those of the golden files, which the Java client is tested with."""

import pickle
import random
import re
import struct
import sys
import types
import unittest
from datetime import datetime, timedelta, timezone
from unittest import mock
from uuid import UUID

from ftqueue import (
    Cancelled,
    DueTooLate,
    Failure,
    GroupFull,
    Item,
    LargeGroup,
    Lease,
    MissingRight,
    Moved,
    Obstacle,
    OutcomeUnknownError,
    Progress,
    Pushed,
    QueueFull,
    Reason,
    RejectedError,
    commands,
)
from ftqueue._wire import _codec, _crc32c, _details, _replies
from tests import REPOSITORY

LEASE = Lease(3, 1042, 1)
MORNING = datetime(2027, 1, 15, 8, tzinfo=timezone.utc)
ATTRIBUTES = {"to": "", "from": "é"}
SESSION = struct.pack(">QI", 5, 0)


def golden(name):
    text = (REPOSITORY / "ratis-node/client/src/test/resources/golden" / f"{name}.hex").read_text(encoding="utf-8")
    return bytes.fromhex(re.sub("#.*", "", text))


def body(name):
    (only,), rest = _codec.split_frames(golden(name))
    assert not rest
    return only


class GoldenTest(unittest.TestCase):
    def test_commands_and_queries(self):
        examples = {
            "command-create": commands.create("jobs"),
            "command-destroy": commands.destroy(1, if_empty=True),
            "command-purge": commands.purge(1),
            "command-move": commands.move(1, "jobs", 10),
            "command-push": commands.qPush(1, 42),
            "command-push-batch": commands.push("jobs", "a", b"", bytearray(b"42")),
            "command-push-with": commands.push("jobs", "42", delay=timedelta(minutes=10), key="k", key_for=3600),
            "command-push-tagged": commands.push("jobs", "42", key="k", key_for=3600, attributes=ATTRIBUTES, at=MORNING, ttl=60),
            "command-push-for-ids": commands.push(1, "42", delay=600, ids=True),
            "command-push-group": commands.push(1, "42", group="ann"),
            "command-configure-pace": commands.set_pace(1, rate=100, per=timedelta(minutes=1), max_leased=20),
            "command-pop": commands.pop(1),
            "command-take-items": commands.take(1, 10, name="h:7"),
            "command-ack": commands.ack(LEASE),
            "command-give-back": commands.release(LEASE, delay=5, reason="boom"),
            "command-extend": commands.extend(LEASE, 60),
            "command-transaction": commands.transaction([commands.ack(LEASE), commands.push(1, "42")]),
            "query-id": commands.queue_id("jobs"),
            "query-size": commands.size("jobs"),
            "query-top": commands.qTop(1),
        }
        for name, command in examples.items():
            with self.subTest(name):
                self.assertEqual(command.encoded.hex(" "), golden(name).hex(" "))
                self.assertEqual(command.is_query, name.startswith("query"))

    def test_frames_of_the_client(self):
        key = "ftqkey_1a2b3c4d_" + "00112233445566778899aabbccddeeff" * 2
        examples = {
            "hello-key": _codec.hello("doc", key),
            "submit-open": _codec.submit(1, _codec.OPEN, _codec.NO_POSITION, 0, 0, b""),
            "submit-push": _codec.submit(3, _codec.COMMAND, SESSION, 2, 1, commands.push(1, "42").encoded),
            "submit-lazy": _codec.submit(4, _codec.COMMAND, SESSION, 3, 2, commands.ack((3, 1042, 1)).encoded, lazy=True),
            "ask-status": _codec.ask_status(9),
            "submit-read": _codec.submit(6, _codec.READ, _codec.NO_POSITION, 0, 0, commands.size("jobs").encoded),
            "submit-close": _codec.submit(5, _codec.CLOSE, SESSION, 0, 0, b""),
            "submit-keep-alive": _codec.submit(6, _codec.KEEP_ALIVE, SESSION, 0, 0, b""),
            "await": _codec.await_item(8, 10, 0, commands._reference(1)),
            "cancel-await": _codec.cancel_await(8),
            "check-await": _codec.check_await(8),
            "hold": _codec.hold(9, [8], SESSION, 3, commands.take(1, 10, name="h:7").encoded),
            "want-details": _codec.want_details(),
            "ask-members": _codec.ask_members(9),
        }
        for name, frame in examples.items():
            with self.subTest(name):
                self.assertEqual(frame.hex(" "), golden(name).hex(" "))

    def test_frames_of_the_node(self):
        self.assertEqual(_codec.read_welcome(body("welcome-levels")), (UUID("00112233445566778899aabbccddeeff"), "n1", "demo"))
        self.assertEqual(_codec.read_leader(body("leader")), ("n1", "127.0.0.1:7201"))
        self.assertEqual(_codec.read_leader(body("leader-none")), ("", ""))
        self.assertEqual(_codec.read_ready(body("ready")), (8, 3))
        self.assertEqual(_details.read_rejection(body("goodbye")[1:]), (Reason.STOPPING, "node n1 is stopping"))
        self.assertEqual(_codec.read_answer(body("answer-opened")), (1, _codec.APPLIED, SESSION, b""))
        self.assertEqual(_codec.read_answer(body("answer-unknown")), (6, _codec.UNKNOWN, _codec.NO_POSITION, b"link broke"))
        rejection = _codec.read_answer(body("answer-rejected"))[3]
        self.assertEqual(_details.read_rejection(rejection), (Reason.QUEUE_EMPTY, "queue 'jobs' is empty"))
        self.assertEqual(_codec.read_members(golden("reply-members")), ["h:7201", "h:7202", "h:7203"])
        self.assertEqual(_codec.read_status(golden("reply-status") + b"\0\5\0\0\x08\0"), (5, 9, True))

    def test_details(self):
        lines = (REPOSITORY / "ratis-node/client/src/test/resources/rejection-details.txt").read_text().splitlines()
        found = {_details.decode(bytes.fromhex(line.split("|")[2])) for line in lines if line[0] != "#"}
        alone = [
            *Obstacle,
            QueueFull("q", False, 1, 2, 3),
            QueueFull("q", True, 1, 2, 3),
            GroupFull("q", "g", 1, 2, 3),
            GroupFull("q", "", 0, 2, 3),
            MissingRight("o'n", "push", "q"),
            MissingRight("ann", "take", 7),
            Moved(),
            Cancelled(),
            LargeGroup(),
            DueTooLate(),
            None,
        ]
        with_steps = {(None, 2), (MissingRight("ann", "push", "q"), 1), (QueueFull("q'", False, 0, 2, 3), 2)}
        self.assertEqual(found, {(each, 0) for each in alone} | with_steps)

    def test_replies(self):
        self.assertEqual(_replies.pushed(golden("reply-pushed")), Pushed(True, 5, ("3-1042", "3-1043")))
        taken = Item(b"42", LEASE, "3-1042", "jobs", 1, ATTRIBUTES, MORNING, None)
        self.assertEqual(commands.take(1).decode(golden("reply-taken")), [taken])
        grouped = Item(b"42", LEASE, "3-1042", "jobs", 1, {}, None, None, "ann")
        self.assertEqual(commands.take(1).decode(golden("reply-taken-group")), [grouped])
        (suspect,) = commands.take(1).decode(golden("reply-taken-expired"))
        self.assertEqual((suspect, suspect._expired_leases, suspect._is_last_attempt), (grouped, 2, True))
        transaction = commands.transaction([commands.ack(LEASE), commands.push(1, "42")])
        self.assertEqual(transaction.decode(golden("reply-transaction")), [None, Pushed(True, 1)])

    def test_long_jobs(self):
        ids = "3-1042", "1-7.9f3a1c2e"
        self.assertEqual(commands.checkpoint(LEASE, "row", 7).encoded, golden("command-checkpoint"))
        self.assertEqual(commands.cancel("jobs", *ids).encoded, golden("command-cancel"))
        self.assertEqual(commands.retry("jobs", *ids, from_start=True).encoded, golden("command-retry-from-start"))
        saved, ended = (commands.status(3, ids[0]).decode(golden(f"reply-item-{each}")) for each in ("checkpoints", "cancelled"))
        self.assertEqual((saved.checkpoints, saved.progress, ended.state), ({"row": 7}, Progress(7, 9), "cancelled"))

    def test_schedules(self):
        cron = commands.add_schedule("report", "jobs", "42", cron="0 9 * * 1-5", zone="Europe/Berlin")
        self.assertEqual(cron.encoded, golden("command-add-schedule"))
        every = commands.add_schedule("tick", "jobs", b"", every=300, replace=True)
        self.assertEqual(every.encoded, golden("command-replace-schedule"))
        self.assertEqual(commands.remove_schedule("report").encoded, golden("command-remove-schedule"))
        for command, name in ((commands.pause_schedule, "pause"), (commands.resume_schedule, "resume")):
            self.assertEqual((command("report").encoded, command("report").is_query), (golden(f"command-{name}-schedule"), False))
        for name, paused in (("reply-schedules", [False, False]), ("reply-schedules-paused", [True])):
            self.assertEqual([each.paused for each in commands.schedule_page().decode(golden(name))[0]], paused)
        self.assertEqual(commands.schedule_page("report").encoded, golden("query-schedules"))
        (report, tick), more = _replies.schedule_page(golden("reply-schedules"))
        self.assertEqual(report[:9], ("report", "jobs", b"42", "0 9 * * 1-5", "Europe/Berlin", None, "ann", 7, 0))
        self.assertEqual(report[9:], ((MORNING + timedelta(days=3),), MORNING, "3-1042", ""))
        self.assertEqual((tick.every, tick.last_item_id, tick.last_failure, more), (timedelta(minutes=5), "", "full", True))
        for wrong in ({}, {"cron": "* * * * *", "every": 5}, {"every": 5, "zone": "UTC"}, {"every": 0.5}):
            self.assertRaises(ValueError, commands.add_schedule, "tick", "jobs", "", **wrong)

    def test_an_item_with_a_failure_and_an_era(self):
        after_cursor_and_count = golden("reply-item-page")[23:]
        (item,) = _replies.taken_items(b"\x00\x01" + bytes(16) + after_cursor_and_count)
        self.assertEqual(item.id, "1-7.9f3a1c2e")
        self.assertEqual(item.failure, Failure("boom", MORNING + timedelta(seconds=2), "jobs", "h:7"))

    def test_reasons_have_the_codes_of_the_protocol(self):
        page = (REPOSITORY / "ratis-node/docs/reference/protocol.md").read_text(encoding="utf-8")
        rows = re.findall(r"(?m)^\| ([A-Z_]+) \| (\d+) \| (yes|no) \|", page)
        of_queues = {(name, int(code), retry == "yes") for name, code, retry in rows if not 60 <= int(code) < 90}
        ours = {(reason.name, reason.value, reason.retryable) for reason in Reason if reason is not Reason.UNKNOWN}
        self.assertLessEqual(ours, of_queues)
        self.assertEqual(
            {row[0] for row in of_queues - ours}, {"ALREADY_FOUNDED", "NO_SUCH_POSITION", "NO_ADMIN", "NO_SUCH_GRANT"}
        )


class FrameTest(unittest.TestCase):
    def test_a_frame_may_arrive_in_parts(self):
        stream = golden("welcome-levels") + golden("leader")
        for cut in range(len(stream)):
            first, rest = _codec.split_frames(stream[:cut])
            self.assertEqual(first + _codec.split_frames(rest + stream[cut:])[0], [body("welcome-levels"), body("leader")])

    def test_a_wrong_checksum_or_length_is_refused(self):
        self.assertRaisesRegex(ValueError, "CRC32C", _codec.split_frames, golden("leader")[:-1] + b"x")
        self.assertRaisesRegex(ValueError, "length", _codec.split_frames, b"HTTP/1.1 400")

    def test_the_checksum_is_that_of_the_definition_at_any_length(self):
        def bit_by_bit(data):
            crc = 0xFFFFFFFF
            for byte in data:
                crc ^= byte
                for _ in range(8):
                    crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
            return crc ^ 0xFFFFFFFF

        self.assertEqual(_crc32c.in_python(b"123456789"), 0xE3069283)
        for length in (0, 1, 2, 3, 4, 7, 47, 48, 49, 511, 512, 513, 835, 836, 837, 1672, 1673, 5000, 40_001, 262_151):
            for data in (random.Random(length).randbytes(length), bytes(length), b"\xff" * length):
                self.assertEqual(_crc32c.in_python(data), bit_by_bit(data), length)

    def test_a_native_checksum_is_used_where_one_is_installed(self):
        native = types.SimpleNamespace(crc32c=lambda data: 1, value=lambda data: 2)
        for first, second, expected in (
            (native, None, native.crc32c),
            (None, native, native.value),
            (None, None, _crc32c.in_python),
        ):
            with mock.patch.dict(sys.modules, {"crc32c": first, "google_crc32c.cext": second}):
                self.assertIs(_crc32c._fastest(), expected)


class ArgumentTest(unittest.TestCase):
    def test_wrong_arguments_are_refused_before_anything_is_sent(self):
        cases = [
            ("1 to 255 bytes", lambda: commands.create("")),
            ("1 to 255 bytes", lambda: commands.size("é" * 128)),
            ("a str or an int, not bytes", lambda: commands.take(b"jobs")),
            ("not list; pass a list of items as", lambda: commands.push("q", [b"a"])),
            ("bytes or a str, not int", lambda: commands.push("q", 7)),
            ("number of items must be 1 to 10,000, not 0", lambda: commands.push("q")),
            ("not 1,048,577", lambda: commands.push("q", bytes(1 << 20), b"x")),
            ("both key and key_for", lambda: commands.push("q", "a", key="k")),
            ("delay must be 0 seconds to 366 days", lambda: commands.push("q", "a", delay=-1)),
            ("ttl must be 0 seconds to 366 days", lambda: commands.push("q", "a", ttl=float("nan"))),
            ("time zone", lambda: commands.push("q", "a", at=datetime(2027, 1, 1))),
            ("combined with delay", lambda: commands.push("q", "a", at=MORNING, delay=1)),
            ("a str as its value", lambda: commands.push("q", "a", attributes={"n": 1})),
            ("characters out of", lambda: commands.push("q", "a", attributes={"a b": ""})),
            ("push fewer items", lambda: commands.push("q", *["a"] * 100, attributes={"a": "x" * 16_000})),
            ("a group must have 1 to 255 bytes", lambda: commands.push("q", "a", group="")),
            ("give rate, max_leased or both", lambda: commands.set_pace("q")),
            ("rate must be an int, not str", lambda: commands.set_pace("q", rate="100/s")),
            ("per in milliseconds must be 1,000 to", lambda: commands.set_pace("q", rate=1, per=0.5)),
            ("max_leased must be 0 to 1,000,000", lambda: commands.set_pace("q", max_leased=-1)),
            ("count must be 1 to 10,000", lambda: commands.pop("q", 0)),
            ("count must be an int, not float", lambda: commands.pop("q", 1.0)),
            ("0 seconds to 7 days", lambda: commands.take("q", lease=timedelta(days=8))),
            ("an int item must be", lambda: commands.qPush(1, 2**31)),
            ("size of a transaction", lambda: commands.transaction([commands.push("q", bytes(600_000))] * 2)),
        ]
        for message, call in cases:
            with self.subTest(message):
                self.assertRaisesRegex((ValueError, TypeError), message, call)

    def test_a_long_reason_is_cut_between_characters(self):
        self.assertTrue(commands.reject(LEASE, reason="x" + "é" * 600).encoded.endswith(b"\x03\xffx" + "é".encode() * 511))

    def test_errors_can_be_passed_between_processes(self):
        command = commands.transaction([commands.ack(LEASE), commands.push(1, "42")])
        unknown = pickle.loads(pickle.dumps(OutcomeUnknownError("late", "5-0.2", command, None)))
        self.assertEqual((unknown.request_id, unknown.command.decode(golden("reply-transaction"))[1].ready), ("5-0.2", 1))
        self.assertEqual(str(pickle.loads(pickle.dumps(RejectedError(Reason.BUSY, "wait")))), "BUSY: wait")
