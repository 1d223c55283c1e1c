package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.TaskName;
import org.jspecify.annotations.Nullable;

/**
 * Collects what happens to jobs during one entry, for the node to measure afterwards. No part of the state: commands only add to it, and
 * a transaction that is undone leaves nothing. Confined to the thread that applies entries.
 */
public final class JobEvents {
    private static final int ARRIVAL_SLOTS = 32;

    private final ItemStore store;

    /** Ids of queues that have an {@link Arrived} in this entry. Two that share a slot may get more, which costs only time. */
    private final int[] arrivedQueues = new int[ARRIVAL_SLOTS];

    private List<Event> events = new ArrayList<>();
    private boolean collecting;

    /** Thrown by {@link #finish}, since a meter must not interrupt a command. */
    private @Nullable RuntimeException bug;

    /** Something that happened in one queue. */
    public sealed interface Event {}

    /** How an attempt has ended. */
    public enum Ending {
        ACKNOWLEDGED,
        FAILED,
        /** Its worker gave it back at a checkpoint. It has a run time, but no outcome. */
        STOPPED
    }

    /** The items from this number on came to the queue with this entry or later. */
    public record Arrived(int queueId, long number) implements Event {}

    /**
     * An item was delivered under a lease.
     *
     * @param readyNanos replicated time at which it became ready, or up to a second earlier
     * @param balance    see {@link QueueView#balance}
     */
    public record Started(int queueId, Label queue, long number, long readyNanos, long balance) implements Event {}

    /**
     * An attempt has ended.
     *
     * @param task empty if the item is no task, or its body is on disk
     * @param holder as in {@link StoredItem}
     * @param leaseEndNanos replicated time at which its lease expires or has expired
     */
    @SuppressWarnings("ArrayRecordComponent") // Events are never compared.
    public record Ended(
            int queueId, Label queue, long number, Ending ending, String task, byte[] holder, long leaseEndNanos)
            implements Event {}

    /** The body of a leased task went to disk. */
    public record Spilled(int queueId, long number, String task) implements Event {}

    /** The queue was destroyed. */
    public record Destroyed(int queueId) implements Event {}

    JobEvents(ItemStore store) {
        this.store = store;
    }

    /** Collects events until {@link #finish}, if they are wanted. */
    public void collect(boolean wanted) {
        collecting = wanted;
    }

    /** Returns the events since {@link #collect} in their order, and collects no more. */
    public List<Event> finish() {
        List<Event> collected = events;
        events = new ArrayList<>();
        Arrays.fill(arrivedQueues, 0);
        collecting = false;
        RuntimeException thrown = bug;
        bug = null;
        if (thrown != null) {
            throw thrown;
        }
        return collected;
    }

    void arrived(int queueId, long number) {
        if (collecting && arrivedQueues[queueId & (ARRIVAL_SLOTS - 1)] != queueId) {
            arrivedQueues[queueId & (ARRIVAL_SLOTS - 1)] = queueId;
            events.add(new Arrived(queueId, number));
        }
    }

    /** Adds a {@link Started}. */
    public void started(int queueId, Label queue, long number, long readyNanos, long balance) {
        if (collecting && !RelayLabel.is(queue)) {
            events.add(new Started(queueId, queue, number, readyNanos, balance));
        }
    }

    /** Adds an {@link Ended} for the attempt of this holder. */
    public void ended(int queueId, Label queue, StoredItem item, byte[] holder, Ending ending) {
        if (collecting && !RelayLabel.is(queue)) {
            events.add(new Ended(queueId, queue, item.number(), ending, taskOf(item), holder, item.readyAtNanos()));
        }
    }

    void spilled(int queueId, StoredItem item) {
        String task = collecting && item.leaseHolds() ? taskOf(item) : "";
        if (!task.isEmpty()) {
            events.add(new Spilled(queueId, item.number(), task));
        }
    }

    /** The body of a delivered item is retained, so it is not copied. */
    private String taskOf(StoredItem item) {
        try {
            return item.isOnDisk()
                    ? ""
                    : TaskName.of(
                            store.bytesOf(item.body()),
                            item.body().length() - item.content().length());
        } catch (RuntimeException e) {
            bug = e;
            return "";
        }
    }

    void destroyed(int queueId) {
        if (collecting) {
            events.add(new Destroyed(queueId));
        }
    }

    int size() {
        return events.size();
    }

    /** Forgets all events but the first so many. */
    void truncate(int size) {
        events.subList(size, events.size()).clear();
        Arrays.fill(arrivedQueues, 0);
    }
}
