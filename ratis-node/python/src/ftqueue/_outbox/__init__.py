"""The transactional outbox: its tables, its rows, and the relay of decision 27."""
