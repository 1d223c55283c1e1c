"""`batch.py FILE` makes a job of each line and prints the follow-up's counts. `batch.py` alone is a worker; start several."""

import sys
import uuid
from itertools import islice

import ftqueue


def send(item):
    if "," in item.text:  # A list of addresses: each becomes a job of the same batch.
        item.push("mails", *item.text.split(","), batch=item.batch)
    elif "@" not in item.text:
        raise ftqueue.PermanentFailureError("not an address")


with ftqueue.connect(timeout=300) as client:
    client.create("mails")
    client.create("reports")
    if len(sys.argv) == 1:
        client.work("mails", send, parallel=64, lease=5, grace=20)
    else:
        name = f"mailing-{uuid.uuid4()}"
        client.batches.open(name, "reports", sys.argv[1], always=True)  # The report also counts the failures.
        with open(sys.argv[1], "rb") as file:
            while lines := [line.strip() for line in islice(file, 1000)]:
                client.push("mails", *lines, batch=name)
        client.batches.close(name)
        client.work("reports", lambda report: print("{done} done, {failed} failed".format(**report.attributes)), count=1)
