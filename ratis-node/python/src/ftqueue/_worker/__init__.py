"""Runs handlers on threads, in tasks or in processes, with their checkpoints, steps and `once`. Begin with `_run`."""
