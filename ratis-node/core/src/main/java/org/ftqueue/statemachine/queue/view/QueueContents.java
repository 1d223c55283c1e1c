package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.command.ItemReply;
import org.ftqueue.statemachine.queue.items.QueueKind;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Reads all jobs of one queue, in a state that no log drives. Its methods block, and throw {@link ColdReader.Unavailable}. */
public final class QueueContents {
    /** The iterator begins again after reading so much, because it keeps a chunk in the heap for each group that it is in. */
    private static final long MOST_READ_BYTES = 32 << 20;

    private final QueueTable queues;
    private final QueueView queue;
    private final long nowNanos;

    /**
     * A job with its whole body.
     *
     * @param unique    the options of its unique key; none after a delivery
     * @param delivered whether it, or another job of its ordered group, may have been with a worker
     */
    public record Job(QueuedItem item, PushOptions unique, boolean delivered) {}

    public QueueContents(QueueTable queues, QueueView queue, long nowNanos) {
        this.queues = queues;
        this.queue = queue;
        this.nowNanos = nowNanos;
    }

    /** Returns the id of the queue. */
    public int queueId() {
        return queue.id();
    }

    /** Returns the number of ready, leased and delayed jobs. */
    public long size() {
        return queue.itemCount();
    }

    /** Passes each job to the sink, in the order of their arrival. */
    public void read(Chunks chunks, Consumer<Job> sink) {
        ColdReader reader = new ColdReader(chunks, queues.store());
        Set<Label> begunGroups = new TreeSet<>();
        if (queue.kind() != QueueKind.FAIR) {
            forEach(reader, item -> {
                if (item.extras().group() != null && mayHaveRun(item)) {
                    begunGroups.add(item.extras().group());
                }
            });
        }
        forEach(reader, item -> {
            QueuedItem job = whole(item, reader);
            sink.accept(new Job(
                    job,
                    queue.ledger().uniqueKeys().ofWaiting(item.number()),
                    mayHaveRun(item)
                            || job.group().filter(begunGroups::contains).isPresent()));
        });
    }

    /** A move or a retry resets the deliveries. Such a job has its id in its record. */
    private boolean mayHaveRun(StoredItem item) {
        return item.deliveries() > 0 || item.extras().id() != null;
    }

    private void forEach(ColdReader reader, Consumer<StoredItem> action) {
        Iterator<StoredItem> items = reader.itemsFrom(queue, 0, true, true);
        long begunAtBytes = reader.readBytes();
        while (items.hasNext()) {
            StoredItem item = items.next();
            action.accept(item);
            if (reader.readBytes() - begunAtBytes > MOST_READ_BYTES) {
                items = reader.itemsFrom(queue, item.number() + 1, true, true);
                begunAtBytes = reader.readBytes();
            }
        }
    }

    private QueuedItem whole(StoredItem item, ColdReader reader) {
        ItemState state = queue.tracked().stateOf(item);
        ItemReply reply = new ItemReply(queues, nowNanos, Item.MAX_BYTES);
        reply.add(new WireWriter(128), queue, reader.withBody(item), state, state);
        byte[] noCursor = ItemCodec.cursor(new WireWriter(32), Optional.empty()).toByteArray();
        return ItemCodec.decodePage(reply.result(noCursor).encode(queues.store()))
                .items()
                .get(0);
    }
}
