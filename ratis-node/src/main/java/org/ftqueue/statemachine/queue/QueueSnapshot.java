package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.store.ItemStore;

/**
 * The queue machine's part of a snapshot.
 *
 * @param level at level 1 a queue has only its items
 */
record QueueSnapshot(Level level, ItemStore store, QueueLimits limits, int lastId, Collection<Queue> queues)
        implements StateMachine.Frozen {

    /** What stands before the queues. */
    record Header(QueueLimits limits, int lastId) {}

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(limits.maxQueues());
        out.writeLong(limits.maxItemsPerQueue());
        out.writeLong(limits.maxBytesPerQueue());
        out.writeInt(lastId);
        out.writeInt(queues.size());
        for (Queue queue : queues) {
            out.writeInt(queue.id());
            SnapshotFormat.writeBytes(out, queue.label().utf8());
            out.writeLong(queue.pushed());
            out.writeLong(queue.popped());
            queue.fresh().items().writeTo(out);
            if (level.isAtLeast(Level.SECOND)) {
                queue.fresh().writeNumbersTo(out);
                queue.tracked().writeTo(out, store);
                queue.keys().writeTo(out);
                out.writeInt(queue.options().maxDeliveries());
                SnapshotFormat.writeBytes(
                        out, queue.options().deadLetters().map(Label::utf8).orElse(new byte[0]));
            }
        }
    }

    static Header read(DataInputStream in, Level level, ItemStore store, Totals totals, Consumer<Queue> queues)
            throws IOException {
        try {
            QueueLimits limits = new QueueLimits(in.readInt(), in.readLong(), in.readLong());
            int lastId = in.readInt();
            int count = SnapshotFormat.readCount(in, "queues", Integer.MAX_VALUE);
            for (int i = 0; i < count; i++) {
                queues.accept(queue(in, level, store, totals));
            }
            return new Header(limits, lastId);
        } catch (IllegalArgumentException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage());
        }
    }

    private static Queue queue(DataInputStream in, Level level, ItemStore store, Totals totals) throws IOException {
        int id = in.readInt();
        Label label = Label.ofUtf8(SnapshotFormat.readBytes(in, "label", Label.MAX_BYTES));
        long pushed = in.readLong();
        long popped = in.readLong();
        if (!level.isAtLeast(Level.SECOND)) {
            FreshItems fresh = new FreshItems(store.readList(in), pushed);
            Queue.Content content = new Queue.Content(fresh, new TrackedItems(), new PushKeys());
            return new Queue(id, label, QueueOptions.DEFAULT, totals, content, pushed, popped);
        }
        Queue.Content content =
                new Queue.Content(FreshItems.read(in, store), TrackedItems.read(in, store), PushKeys.read(in));
        int maxDeliveries = in.readInt();
        byte[] deadLetters = SnapshotFormat.readBytes(in, "label", Label.MAX_BYTES);
        QueueOptions options = new QueueOptions(
                maxDeliveries, deadLetters.length == 0 ? Optional.empty() : Optional.of(Label.ofUtf8(deadLetters)));
        return new Queue(id, label, options, totals, content, pushed, popped);
    }
}
