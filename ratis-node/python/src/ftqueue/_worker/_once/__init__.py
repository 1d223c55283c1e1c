"""Commits the writes of a job once, together with a row of the table `ftq_once`.

The logic is written once, as coroutines. With a blocking connection they never suspend, so they run without an event loop.
"""
