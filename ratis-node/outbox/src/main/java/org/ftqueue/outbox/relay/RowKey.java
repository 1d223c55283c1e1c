package org.ftqueue.outbox.relay;

/**
 * Identifies a row for ever.
 *
 * @param token random, since a table that was truncated or restored uses its ids again
 */
record RowKey(long id, long token) {}
