"""Prints the number of bookings in shop.db, for 'expect'."""

import sqlite3

print(sqlite3.connect("shop.db").execute("SELECT count(*) FROM bookings").fetchone()[0])
