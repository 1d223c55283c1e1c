package org.ftqueue.statemachine.queue.state;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand.AcknowledgeAndKeep;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.DoneNote;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/**
 * Keeps acknowledged and cancelled items. They move to a second queue as dead letters do, and go to disk and are found in the same way.
 * That queue has the negated id of the first, and cannot be named by a request. It exists while the first keeps done items, or from the
 * first acknowledgement that asks for it. All its items are kept equally long, so they leave in the order in which they came.
 */
public record DoneItems(QueueTable queues) {
    /** Most items or parts that one eviction removes singly. */
    private static final int MOST_STEPS = 20_000;

    /** The list knows the time of an item to a second. */
    private static final long RESOLUTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final QueueSettings FOR_A_DAY = QueueSettings.DEFAULT.withKeepDone(AcknowledgeAndKeep.KEPT_MILLIS);

    /** Must be called when a command has set the time for which a queue keeps done items. 0 also removes those that asked to be kept. */
    public void follow(QueueView queue) {
        long millis = queue.settings().keepDoneMillis();
        if (millis == 0) {
            queues.destroyDone(queue);
        } else {
            queues.writeDone(queue).setSettings(QueueSettings.DEFAULT.withKeepDone(millis));
        }
    }

    /** Removes an item that its worker has finished, and returns whether it is kept. */
    public boolean acknowledge(Queue queue, StoredItem item, Optional<byte[]> result, long stampNanos) {
        measure(queue, item, item.holder());
        queue.remove(item, Departure.ACKNOWLEDGED);
        return keep(queue, item, item.counted(), result, false, stampNanos);
    }

    /** As {@link #acknowledge}, and keeps the item for a day if its queue keeps none. A sequencer group has no disk for it. */
    public boolean acknowledgeAndKeep(Queue queue, StoredItem item, Optional<byte[]> result, long stampNanos) {
        boolean kept = acknowledge(queue, item, result, stampNanos);
        if (kept || queues.timeOfDay().millis() == TimeOfDay.UNKNOWN) {
            return kept;
        }
        queues.writeDone(queue).setSettings(FOR_A_DAY);
        add(queue, item, item.counted(), result, false, stampNanos);
        return true;
    }

    /** As {@link #acknowledgeUnkept}, for a worker that has asked to keep the item. */
    public void acknowledgeEvicted(Queue queue, StoredItem item, long stampNanos) {
        if (!acknowledge(queue, item, Optional.empty(), stampNanos)) {
            queue.ledger().evicted(1);
        }
    }

    /** Removes an item that the worker of this delivery has finished, also if it has failed or was delivered again since. */
    public void acknowledgeDelivery(Queue queue, StoredItem item, int delivery, long stampNanos) {
        boolean holds = item.leaseHolds() && delivery == item.deliveries();
        measure(queue, item, holds ? item.holder() : lastFailedHolder(item));
        queue.remove(item, Departure.ACKNOWLEDGED);
        keep(queue, item, item.counted(), Optional.empty(), false, stampNanos);
    }

    /** Of the earlier deliveries, an item knows only the last that failed. */
    private static byte[] lastFailedHolder(StoredItem item) {
        StoredFailure failure = item.extras().failure();
        return failure == null ? StoredItem.NOBODY : failure.holder();
    }

    private void measure(Queue queue, StoredItem item, byte[] holder) {
        queues.jobEvents().ended(queue.id(), queue.label(), item, holder, JobEvents.Ending.ACKNOWLEDGED);
    }

    /** Removes an item that is cancelled. */
    public void cancel(Queue queue, StoredItem item, long stampNanos) {
        queue.remove(item, Departure.CANCELLED);
        keep(queue, item, item.counted(), Optional.empty(), true, stampNanos);
    }

    /** Removes a dead letter that a worker of its source has finished after all, in one of so many deliveries. */
    public void acknowledgeDead(Queue deadLetters, StoredItem item, Queue source, int deliveries, long stampNanos) {
        measure(source, item, lastFailedHolder(item));
        deadLetters.remove(item, Departure.ACKNOWLEDGED);
        deadLetters.ledger().creditAcknowledgement(item.extras(), source.ledger());
        keep(source, item, deliveries, Optional.empty(), false, stampNanos);
    }

    private boolean keep(
            Queue queue,
            StoredItem ended,
            int deliveries,
            Optional<byte[]> result,
            boolean cancelled,
            long stampNanos) {
        if (queue.settings().keepDoneMillis() == 0) {
            return false;
        }
        add(queue, ended, deliveries, result, cancelled, stampNanos);
        return true;
    }

    private void add(
            Queue queue,
            StoredItem ended,
            int deliveries,
            Optional<byte[]> result,
            boolean cancelled,
            long stampNanos) {
        ItemStore store = queues.context().store;
        // An acknowledgement waits for no load. Checkpoints on disk stay there, and no reply shows them.
        StoredItem item = ended.isOnDisk() ? ended : StoredCheckpoints.without(ended, store);
        boolean apart = item.isOnDisk()
                || item.body().length() + result.map(bytes -> bytes.length).orElse(0)
                        > Item.MAX_BYTES - DoneNote.MOST_BYTES;
        DoneNote note = new DoneNote(
                apart,
                cancelled,
                TimeUnit.NANOSECONDS.toMillis(stampNanos),
                queues.timeOfDay().millis(),
                deliveries,
                Optional.ofNullable(item.extras().group()),
                result);
        Body stored = store.add(note.after(apart ? null : item.body(), store));
        Queue done = queues.writeDone(queue);
        done.arrive(
                item.with(stored).with(kept(apart ? ItemExtras.NONE : item.extras(), queue.idOf(item))), stampNanos);
        if (apart) {
            done.arrive(item.with(kept(item.extras(), null).withTies(Ties.BODY_OF_DONE)), stampNanos);
        }
        done.ledger().noteDone(stampNanos);
    }

    /** Leaves out all that would make the item wait for a time, a group or a batch. */
    private static ItemExtras kept(ItemExtras extras, @Nullable ItemId id) {
        StoredFailure failure = extras.failure();
        return ItemExtras.of(
                        id,
                        extras.attributeBytes(),
                        ItemExtras.NO_TTL,
                        failure == null ? null : failure.asDead(false),
                        null)
                .withLarge(extras.largeBytes());
    }

    /** Removes an item that its worker has finished, and for whose result there is no space. */
    public void acknowledgeUnkept(Queue queue, StoredItem item, long stampNanos) {
        if (queues.follows(LevelRule.DONE_ITEM_KEPT_WITHOUT_RESULT)) {
            acknowledge(queue, item, Optional.empty(), stampNanos);
            return;
        }
        measure(queue, item, item.holder());
        queue.remove(item, Departure.ACKNOWLEDGED);
        queue.ledger().evicted(queue.settings().keepDoneMillis() == 0 ? 0 : 1);
    }

    /** Removes the oldest of these done items until the others have at most so many bytes, as far as one command may. */
    void evict(Queue done, long keptBytes) {
        long before = countIn(done);
        if (keptBytes <= 0) {
            done.removeAll(Departure.PURGED);
        }
        for (int steps = 0; steps < MOST_STEPS && done.bytes() > Math.max(0, keptBytes); steps++) {
            removeOldest(done);
        }
        queues.write(-done.id()).ledger().evicted(before - countIn(done));
    }

    /** Returns how many done items their queue has; 0 for null. */
    public static long countIn(@Nullable QueueView done) {
        return done == null ? 0 : done.itemCount() - done.ledger().countOf(Ties.BODY_OF_DONE);
    }

    /** Removes the oldest item, or the part on disk that begins with it. */
    static void removeOldest(Queue done) {
        StoredItem tracked = oldestIfTracked(done);
        ColdPart part = tracked == null ? done.fresh().coldHead() : null;
        if (part == null) {
            done.remove(tracked == null ? done.fresh().firstInHeap().firstItem() : tracked, Departure.DELETED);
        } else {
            done.remove(part, Departure.DELETED);
        }
    }

    /** Returns when all that {@link #removeOldest} would remove has been kept for its time, or {@link Deadline#NEVER}. */
    static long dueNanos(QueueView done) {
        if (!done.holdsDone() || done.itemCount() == 0) {
            return Deadline.NEVER;
        }
        StoredItem tracked = oldestIfTracked(done);
        long sinceNanos = tracked == null ? newestOfHead(done) : tracked.readyAtNanos();
        return sinceNanos
                + RESOLUTION_NANOS
                + TimeUnit.MILLISECONDS.toNanos(done.settings().keepDoneMillis());
    }

    private static @Nullable StoredItem oldestIfTracked(QueueView done) {
        StoredItem item = done.tracked().firstReady();
        return item == null || (done.fresh().size() > 0 && done.fresh().first() < item.number()) ? null : item;
    }

    /** A part knows the time of its first item only, so the next item stands in for its last. */
    private static long newestOfHead(QueueView done) {
        FreshListView list = done.fresh();
        ColdPart head = list.coldHead();
        Map.Entry<Long, ColdPart> next = head == null ? null : list.cold().higherEntry(head.last());
        FreshItemsView inHeap = list.firstInHeap();
        return Math.min(
                inHeap.size() == 0 ? done.ledger().lastDoneNanos() : inHeap.firstSinceNanos(),
                next == null ? Long.MAX_VALUE : next.getValue().sinceNanos());
    }
}
