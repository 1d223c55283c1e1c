"""Places orders as four customers would, and repeats each request until the shop has answered it."""

import argparse
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection, HTTPException

SITE = os.environ.get("SHOP_ADDRESS", "127.0.0.1:8000")
TIMEOUT_SECONDS = 120


def place(number):
    """Returns False if the payment was declined."""
    deadline, told = time.monotonic() + TIMEOUT_SECONDS, False
    while time.monotonic() < deadline:
        try:
            with closing(HTTPConnection(SITE, timeout=10)) as site:
                site.request("POST", f"/orders/{number}")
                outcome = site.getresponse().status
        except (OSError, HTTPException) as error:
            outcome = error
        if outcome in (200, 402):
            return outcome == 200
        if not told:
            print(f"order {number}: {outcome}; trying again", file=sys.stderr)
            told = True
        time.sleep(0.2)
    sys.exit(f"the site at {SITE} has not accepted order {number} in {TIMEOUT_SECONDS} s; start it and its database")


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("last", type=int, help="number of the last order")
parser.add_argument("--first", type=int, default=1, help="number of the first order (default: 1)")
flags = parser.parse_args()
with ThreadPoolExecutor(4) as customers:
    placed = list(customers.map(place, range(flags.first, flags.last + 1)))
print(f"{placed.count(True)} placed, {placed.count(False)} declined")
