"""Pushes 'job 0', 'job 1' and so on to the queue 'jobs', ten at a time. Argument: how many. See clients/python.md."""

import sys

import ftqueue

with ftqueue.connect() as client:
    client.create("jobs")
    jobs = [f"job {number}" for number in range(int(sys.argv[1]) if sys.argv[1:] else 10)]
    for first in range(0, len(jobs), 10):
        client.push("jobs", *jobs[first : first + 10])
