package org.ftqueue.statemachine.queue.view;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.FailureNote;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Reads the first item of a queue from this node's chunks for a stale {@code top}, which can neither order a load nor wait. The
 * first request starts the read, and the client's next attempt gets the item. No part of the state.
 */
public final class StaleTops {

    private static final int MOST_KEPT = 4;

    private record Place(int queueId, long number) {}

    private final ItemStore store;
    private final Chunks chunks;
    private final Map<Place, CompletableFuture<Body>> reads = new LinkedHashMap<>();

    public StaleTops(ItemStore store, Chunks chunks) {
        this.store = store;
        this.chunks = chunks;
    }

    /** Returns the body of the first ready item, which is on disk, without its attributes; null if it has not been read yet. */
    public @Nullable Body of(QueueView queue) {
        Place place = new Place(queue.id(), ReadyItems.firstOnDisk(queue));
        CompletableFuture<Body> read = reads.computeIfAbsent(place, absent -> read(queue, place.number()));
        if (read.isDone()) {
            reads.remove(place);
            return read.isCompletedExceptionally() ? null : read.join();
        }
        if (reads.size() > MOST_KEPT) {
            reads.remove(reads.keySet().iterator().next());
        }
        return null;
    }

    private CompletableFuture<Body> read(QueueView queue, long number) {
        StoredItem tracked = queue.tracked().get(number);
        if (tracked != null) {
            ColdBody cold = (ColdBody) tracked.body();
            return chunks.read(cold.chunk(), cold.offset(), cold.storedBytes(), cold.crc())
                    .thenApply(body -> FailureNote.loaded(tracked, body, store).content());
        }
        ColdPart part = Objects.requireNonNull(queue.partAt(number));
        return chunks.read(part.chunk()).thenApply(pack -> {
            try {
                return part.itemsIn(pack, store).get(0).item().content().retained();
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
    }
}
