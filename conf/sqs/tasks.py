"""An ordinary Celery application. Set CELERY_BROKER_URL=sqs://HOST:PORT and the AWS variables of docs/clients/sqs.md.

Worker:   celery -A tasks worker
Producer: seq 100 | python3 tasks.py
"""

import sys

from celery import Celery

app = Celery("tasks")
# Delete a message after its job has run, so that the job of a crashed worker runs again.
app.conf.task_acks_late = True


@app.task
def work(job):
    print(f"done {job}")


if __name__ == "__main__":
    for line in sys.stdin:
        work.delay(line.strip())
