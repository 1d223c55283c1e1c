package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** How many items of a queue were cancelled, and which of them were leased, so that their workers hear the cause. Immutable. */
final class Cancellations {

    static final Cancellations NONE = new Cancellations(0, List.of());

    private static final int MOST_LEASED = QueueCommand.MAX_IDS;
    private static final int OBJECT_BYTES = 64;
    private static final int BYTES_PER_LEASE = 28;

    private final long count;

    /** The last leases that were cancelled, the oldest first. An earlier delivery of such an item had lost its lease before. */
    private final List<Delivery> leased;

    private record Delivery(long item, int number) {}

    private Cancellations(long count, List<Delivery> leased) {
        this.count = count;
        this.leased = List.copyOf(leased);
    }

    Cancellations plus(StoredItem item, long leaseNumber) {
        if (!item.leaseHolds()) {
            return new Cancellations(count + 1, leased);
        }
        List<Delivery> after = new ArrayList<>(leased.subList(leased.size() == MOST_LEASED ? 1 : 0, leased.size()));
        after.add(new Delivery(leaseNumber, item.deliveries()));
        return new Cancellations(count + 1, after);
    }

    long count() {
        return count;
    }

    boolean include(Lease lease) {
        return leased.contains(new Delivery(lease.item(), lease.delivery()));
    }

    long heldBytes() {
        return count == 0 ? 0 : OBJECT_BYTES + (long) leased.size() * BYTES_PER_LEASE;
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(count);
        out.writeInt(leased.size());
        for (Delivery delivery : leased) {
            out.writeLong(delivery.item());
            out.writeInt(delivery.number());
        }
    }

    static Cancellations read(DataInputStream in) throws IOException {
        long count = in.readLong();
        List<Delivery> leased = new ArrayList<>();
        for (int left = SnapshotFormat.readCount(in, "cancelled leases", MOST_LEASED); left > 0; left--) {
            leased.add(new Delivery(in.readLong(), in.readInt()));
        }
        return new Cancellations(count, leased);
    }
}
