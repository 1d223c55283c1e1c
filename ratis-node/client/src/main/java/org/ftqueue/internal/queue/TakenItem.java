package org.ftqueue.internal.queue;

import org.ftqueue.api.Lease;
import org.ftqueue.api.QueuedItem;

/**
 * An item that a worker got, with its record and its whole body.
 *
 * @param lease its {@code delivery} is higher than the item's {@code deliveries} if some were given back uncounted
 */
public record TakenItem(Lease lease, QueuedItem item, ExpiredLeases expired) {}
