"""Pushes exactly one result for each item of the queue 'jobs', until SIGTERM or Ctrl-C. See clients/python.md in the manual."""

import ftqueue

with ftqueue.connect() as client:
    client.create("jobs")
    client.create("results")
    client.work("jobs", lambda item: item.push("results", item.body.upper()), parallel=16, lease=5, grace=20)
