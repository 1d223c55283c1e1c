"""Named functions on top of a worker: their queues, hooks and schedules, and the command that runs them."""
