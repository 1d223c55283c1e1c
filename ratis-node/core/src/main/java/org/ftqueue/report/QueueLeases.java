package org.ftqueue.report;

import java.util.Map;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;

/**
 * Who holds the leases of one queue.
 *
 * @param counts the number of leases of each holder that has any
 */
public record QueueLeases(Label queue, Map<Holder, Integer> counts) {
    public QueueLeases {
        counts = Map.copyOf(counts);
    }

    /** Identity and name as in {@link QueuedItem.Holder}. */
    public record Holder(String identity, String name) {}

    /** Returns the leases of a worker. While access control is off, a lease may lack the worker's identity. */
    public int heldBy(String identity, String name) {
        int withoutIdentity = counts.getOrDefault(new Holder("", name), 0);
        return withoutIdentity + (identity.isEmpty() ? 0 : counts.getOrDefault(new Holder(identity, name), 0));
    }
}
