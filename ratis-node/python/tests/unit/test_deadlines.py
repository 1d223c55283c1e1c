"""A relay's wait for a silent database ends."""

import queue
import socket
import threading
import unittest
from unittest import mock

from ftqueue._outbox import deadlines
from tests import LIMIT


class DeadlinesTest(unittest.TestCase):
    def test_a_statement_that_ignores_its_cancellation_loses_its_socket(self):
        near, far = socket.socketpair()
        near.settimeout(LIMIT)
        driver = mock.Mock(spec=["fileno", "cancel"], fileno=near.fileno)
        raises = self.assertRaisesRegex(TimeoutError, "has not answered")
        with near, far, mock.patch.object(deadlines, "GRACE_SECONDS", 0), raises, deadlines.Watchdog().watching(driver, 0):
            raise ConnectionError(near.recv(1))
        driver.cancel.assert_called_once()

    def test_a_connection_that_comes_too_late_is_discarded(self):
        accepted, discarded = threading.Event(), queue.SimpleQueue()
        with self.assertRaisesRegex(TimeoutError, "has not accepted"):
            deadlines.within(0, lambda: accepted.wait(LIMIT) and "connection", discarded.put)
        accepted.set()
        self.assertEqual("connection", discarded.get(timeout=LIMIT))
