"""A shop that sends one receipt for each order."""
