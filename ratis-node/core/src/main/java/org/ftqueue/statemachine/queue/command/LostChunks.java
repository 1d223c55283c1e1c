package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.QueueCommand.SkipLost;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemIndex;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Handles the command that gives up a chunk which no node has. */
public final class LostChunks {

    private final QueueTable queues;

    public LostChunks(QueueTable queues) {
        this.queues = queues;
    }

    public List<Handler<?>> handlers() {
        return List.of(new Handler<>(ManagementOps.SKIP_LOST, this::lacking, (call, skip) -> skip(skip.queue())));
    }

    /** Returns whether the body of an item of the queue is in the chunk. Passes over its parts. */
    public static boolean needs(QueueView queue, ChunkName chunk) {
        return !partsIn(queue, chunk).isEmpty()
                || !queue.tracked().onDisk().useOf(chunk).isEmpty();
    }

    /**
     * Returns the chunk that the command could give up in the next entry. The time of that entry passes first: it can bring a chunk
     * at which the queue was stalled earlier back to the front, or bring a dead letter from a stalled queue.
     */
    public static Optional<Backlog.Skip> atRisk(QueueTable queues, QueueRef ref, QueueAccess access) {
        if (access.needs(Right.MANAGE, ref) != null) {
            return Optional.empty();
        }
        QueueView queue = queues.read(ref);
        ChunkName own = queue == null ? null : queue.missingChunk();
        if (queue != null && own != null && needs(queue, own)) {
            return Optional.of(new Backlog.Skip(own, ReadyItems.isMissing(queue)));
        }
        Optional<QueueRef> byLabel = Optional.of(queue == null ? ref : QueueRef.of(queue.label()));
        for (QueueView source : queues.freeze().values()) {
            ChunkName missing = source.missingChunk();
            if (missing != null
                    && source.deadLetters().map(QueueRef::of).equals(byLabel)
                    && !source.tracked().onDisk().useOf(missing).isEmpty()) {
                return Optional.of(new Backlog.Skip(missing, false));
            }
        }
        return Optional.empty();
    }

    private static List<ColdPart> partsIn(QueueView queue, ChunkName chunk) {
        return queue.parts().filter(part -> part.chunk().equals(chunk)).toList();
    }

    /** Returns the chunk at which the queue is stalled; null if it is not, or does not exist. */
    private @Nullable ChunkName lostChunk(QueueRef ref) {
        QueueView queue = queues.read(ref);
        return queue != null && ReadyItems.isMissing(queue) ? queue.missingChunk() : null;
    }

    /** An item keeps its body on disk when it moves to another queue, so there may be several. */
    private List<Integer> queuesWith(ChunkName chunk) {
        return queues.freezeWithDone().values().stream()
                .filter(queue -> needs(queue, chunk))
                .map(QueueView::id)
                .toList();
    }

    private @Nullable String lacking(QueueAccess access, SkipLost skip) {
        String lacking = access.needs(Right.MANAGE, skip.queue());
        ChunkName chunk = lostChunk(skip.queue());
        return lacking != null || chunk == null
                ? lacking
                : access.each(queuesWith(chunk), (same, id) -> access.needs(Right.MANAGE, QueueRef.of(Math.abs(id))));
    }

    private Result skip(QueueRef ref) {
        if (queues.read(ref) == null) {
            return Result.noSuchQueue(ref);
        }
        ChunkName chunk = lostChunk(ref);
        long deleted = 0;
        if (chunk != null) {
            for (int id : queuesWith(chunk)) {
                Queue queue = queues.write(id);
                long items = delete(queue, chunk);
                deleted += queue.holdsDone() ? 0 : items;
            }
        }
        return Result.number(deleted);
    }

    private static long delete(Queue queue, ChunkName chunk) {
        long before = queue.itemCount();
        for (ColdPart part : partsIn(queue, chunk)) {
            queue.remove(part, Departure.LOST);
        }
        ItemIndex index = queue.tracked().onDisk();
        index.in(index.useOf(chunk)).forEachRemaining(item -> queue.remove(item, Departure.LOST));
        if (chunk.equals(queue.missingChunk())) {
            BlockedGroups.endStall(queue);
        }
        return before - queue.itemCount();
    }
}
