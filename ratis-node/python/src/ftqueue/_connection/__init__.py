"""Gets each command answered once: sockets, the search for the leader, the session, and the thread that runs them."""
