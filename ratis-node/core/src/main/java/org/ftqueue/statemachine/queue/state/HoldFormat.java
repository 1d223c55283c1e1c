package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.items.Hold;

/** The {@link Hold}s and the {@link ReturnedItems} of a queue in a snapshot, from level 9 on. */
public final class HoldFormat {
    private HoldFormat() {}

    public static void write(DataOutputStream out, QueueView queue) throws IOException {
        out.writeInt(queue.heldGroups().all().size());
        for (Hold hold : queue.heldGroups().all()) {
            SnapshotFormat.writeBytes(out, hold.group().utf8());
            out.writeLong(hold.place());
            out.writeInt(hold.id().queueId());
            out.writeLong(hold.id().number());
            out.writeInt(hold.id().era());
            out.writeInt(hold.deadQueueId());
            out.writeLong(hold.sinceNanos());
        }
        queue.ledger().returned().writeTo(out);
    }

    /** Adds them to a queue that has all its items. */
    public static void read(DataInputStream in, Queue queue) throws IOException {
        for (int left = SnapshotFormat.readCount(in, "held groups", Integer.MAX_VALUE); left > 0; left--) {
            Label group = Label.ofUtf8(SnapshotFormat.readBytes(in, "group", Label.MAX_BYTES));
            long place = in.readLong();
            ItemId id = new ItemId(in.readInt(), in.readLong(), in.readInt());
            queue.hold(group, place, id, in.readInt(), in.readLong());
        }
        queue.ledger().setReturned(ReturnedItems.read(in));
    }
}
