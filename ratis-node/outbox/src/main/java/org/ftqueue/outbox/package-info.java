/**
 * Pushes that commit with a database transaction. {@link org.ftqueue.outbox.Outbox} writes them to a table, and
 * {@link org.ftqueue.outbox.OutboxRelay} moves each to the cluster once.
 */
package org.ftqueue.outbox;
