package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.report.QueueLeases;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Reads who holds the leases of a queue. It reads no chunk, so it misses leases that a full heap has moved to disk. */
public final class LeaseHolders {
    /** Leased and delayed items share one order, by their due times. This bounds the time for a queue with millions of delayed ones. */
    private static final int MOST_DELAYED_ITEMS_PASSED = 100_000;

    private LeaseHolders() {}

    /** Counts the leases of each holder. Any thread, if the queue is frozen. */
    public static QueueLeases of(QueueView queue) {
        Map<QueueLeases.Holder, Integer> counts = new LinkedHashMap<>();
        Iterator<StoredItem> items = queue.tracked().inHeap().until(Due.READY, Long.MAX_VALUE, StoredItem.NO_NUMBER);
        int missing = queue.leasedCount();
        int passed = 0;
        while (missing > 0 && passed < MOST_DELAYED_ITEMS_PASSED && items.hasNext()) {
            StoredItem item = items.next();
            if (item.leaseHolds()) {
                counts.merge(holderOf(item), 1, Integer::sum);
                missing--;
            } else {
                passed++;
            }
        }
        return new QueueLeases(queue.label(), counts);
    }

    /** Returns the holder of a lease of this queue; empty if the lease is not valid. */
    public static Optional<QueueLeases.Holder> of(QueueView queue, Lease lease) {
        return Optional.ofNullable(queue.itemOf(lease))
                .filter(item -> !item.isOnDisk() && item.leaseHolds() && item.deliveries() == lease.delivery())
                .map(LeaseHolders::holderOf);
    }

    private static QueueLeases.Holder holderOf(StoredItem item) {
        if (item.holder().length == 0) {
            return new QueueLeases.Holder("", "");
        }
        QueuedItem.Holder holder = ItemCodec.holder(new WireReader(item.holder()));
        return new QueueLeases.Holder(holder.identity(), holder.worker());
    }
}
