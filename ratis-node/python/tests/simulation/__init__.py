"""The real worker on the simulated cluster of the Java tests; see `PythonWorkers` there. It runs only as their child."""
