package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** How many items of a queue were cancelled, and which of them were leased, so that their workers hear the cause. Immutable. */
final class Cancellations {

    static final Cancellations NONE = new Cancellations(0, new long[0]);

    private static final int MOST_LEASED = QueueCommand.MAX_IDS;
    private static final int OBJECT_BYTES = 24;

    private final long count;

    /** The numbers of the last leased items, the oldest first. */
    private final long[] leased;

    private Cancellations(long count, long[] leased) {
        this.count = count;
        this.leased = leased;
    }

    Cancellations plus(StoredItem item) {
        if (!item.leaseHolds()) {
            return new Cancellations(count + 1, leased);
        }
        long[] after = Arrays.copyOfRange(leased, leased.length == MOST_LEASED ? 1 : 0, leased.length + 1);
        after[after.length - 1] = item.number();
        return new Cancellations(count + 1, after);
    }

    long count() {
        return count;
    }

    boolean include(Lease lease) {
        return Arrays.stream(leased).anyMatch(number -> number == lease.item());
    }

    long heldBytes() {
        return count == 0 ? 0 : OBJECT_BYTES + HeapSize.bytes(leased.length * Long.BYTES);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(count);
        out.writeInt(leased.length);
        for (long number : leased) {
            out.writeLong(number);
        }
    }

    static Cancellations read(DataInputStream in) throws IOException {
        long count = in.readLong();
        long[] leased = new long[SnapshotFormat.readCount(in, "cancelled leases", MOST_LEASED)];
        for (int i = 0; i < leased.length; i++) {
            leased[i] = in.readLong();
        }
        return new Cancellations(count, leased);
    }
}
