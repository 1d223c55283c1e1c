package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.report.HeldTake;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.wire.ConnectedWorker;

/**
 * Who on this node waits for an item of which queue. A queue of n items keeps the n longest waiters woken; a woken
 * waiter that goes away without taking its item makes room for the next. A waiter that has left its take here
 * gets its turn before the push is logged. Not part of the replicated state. Guarded by the lock of {@link Replica}.
 */
final class ItemWaiters {
    /** A woken waiter that has not gone after this time may be paused or cut off, and loses its turn. */
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A node that lags by more may hear of items late. */
    private static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The log of an idle cluster stands still. A node that was caught up this recently has missed nothing. */
    private static final long CAUGHT_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The take of a waiter that has been silent for so long is not submitted: its process may be paused. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(ConnectedWorker.SILENT_MILLIS);

    /** Of all held takes. Further waiters are woken, and send their takes themselves. */
    private static final long MOST_HELD_BYTES = 4 << 20;

    private final QueueStateMachine queues;
    private final LongSupplier nanos;

    /** Waiters of one queue. */
    private static final class Line {
        private final TreeSet<Waiting> asleep =
                new TreeSet<>(Comparator.comparingLong(Waiting::ticket).thenComparingLong(Waiting::serial));

        /** In the order in which they were woken. */
        private final Set<Waiting> woken = new LinkedHashSet<>();

        /** Whether a turn was overdue, and no check has found the queue empty since. */
        private boolean hangs;
    }

    /** One registration; {@code state} says where it is to be found. */
    static final class Waiting {
        private enum State {
            /** This node has not applied the entry after which the waiter asks. */
            BEHIND,
            ASLEEP,
            WOKEN,
            GONE
        }

        private final QueueRef queue;
        private final long afterIndex;
        private final long ticket;
        private final long serial;
        private final Runnable wake;
        private State state = State.BEHIND;
        private int queueId;
        private long wokenNanos;
        private long heardNanos;

        /** Null unless it has left a take here. */
        private HeldTake take;

        private Waiting(QueueRef queue, long afterIndex, long ticket, long serial, Runnable wake) {
            this.queue = queue;
            this.afterIndex = afterIndex;
            this.ticket = ticket;
            this.serial = serial;
            this.wake = wake;
        }

        private long ticket() {
            return ticket;
        }

        private long serial() {
            return serial;
        }
    }

    private final TreeMap<Integer, Line> lines = new TreeMap<>();
    private final TreeSet<Integer> changed = new TreeSet<>();
    private final List<Waiting> behind = new ArrayList<>();
    private long serials;
    private volatile long heldBytes;
    private volatile long caughtUpUntilNanos;

    /** @param nanos a clock that only goes forward */
    ItemWaiters(QueueStateMachine queues, LongSupplier nanos) {
        this.nanos = nanos;
        this.queues = queues;
        this.caughtUpUntilNanos = nanos.getAsLong();
    }

    /** See {@link Replica#caughtUp}. Needs no lock. */
    void caughtUp() {
        caughtUpUntilNanos = nanos.getAsLong() + CAUGHT_UP_NANOS;
    }

    /** Notes that items of the queue arrived or that it was destroyed; called while an entry is applied. */
    void changed(int queueId) {
        if (lines.containsKey(queueId)) {
            changed.add(queueId);
        }
    }

    /** The whole state was replaced: any queue may have changed. */
    void restored(long appliedIndex) {
        changed.addAll(lines.keySet());
        entryApplied(appliedIndex);
    }

    /** Wakes whom the entry just applied gives a reason to wake. */
    void entryApplied(long appliedIndex) {

        if (!behind.isEmpty()) {
            Iterator<Waiting> each = behind.iterator();
            while (each.hasNext()) {
                Waiting waiting = each.next();
                if (waiting.afterIndex <= appliedIndex) {
                    each.remove();
                    lineUp(waiting);
                }
            }
        }
        while (!changed.isEmpty()) {
            wakeFirst(changed.pollFirst());
        }
    }

    Waiting add(QueueRef queue, long afterIndex, long ticket, Runnable wake, long appliedIndex) {
        Waiting waiting = new Waiting(queue, afterIndex, ticket, serials++, wake);
        waiting.heardNanos = nanos.getAsLong();
        if (afterIndex > appliedIndex) {
            behind.add(waiting);
        } else {
            lineUp(waiting);
        }
        return waiting;
    }

    /** Returns by how much the local clock is ahead of this replicated time. Only a change of that means anything. */
    long lagNanos(long stampNanos) {
        return nanos.getAsLong() - stampNanos;
    }

    /** Returns whether this node has fallen behind since it had that lag: it may be cut off, or its disk may be slow. */
    boolean isStale(long earlierLagNanos, long stampNanos) {
        return lagNanos(stampNanos) - earlierLagNanos > STALE_NANOS && nanos.getAsLong() - caughtUpUntilNanos >= 0;
    }

    /** Returns the state of a wait, and ends the overdue turns in its line. */
    WaitState check(Waiting waiting) {
        if (waiting.state != Waiting.State.ASLEEP) {
            return WaitState.RETRY;
        }
        long now = nanos.getAsLong();
        waiting.heardNanos = now;
        Line line = lines.get(waiting.queueId);
        List<Waiting> overdue = line.woken.stream()
                .takeWhile(woken -> now - woken.wokenNanos > TURN_NANOS)
                .toList();
        overdue.forEach(this::remove);
        wakeFirst(waiting.queueId);
        boolean hasItems = queues.sizeOf(waiting.queueId).orElse(0) > 0;
        line.hangs = hasItems && (line.hangs || !overdue.isEmpty());
        if (hasItems) {
            // Many waiters may belong to one paused process, so all get a try.
            return line.hangs ? WaitState.RETRY : WaitState.THROTTLED;
        }
        return queues.isThrottled(waiting.queueId) ? WaitState.THROTTLED : WaitState.EMPTY;
    }

    /** See {@link org.ftqueue.report.LocalView.Waiter#hold}. */
    void hold(Waiting waiting, HeldTake take) {
        endHold(waiting);
        if (waiting.state == Waiting.State.ASLEEP
                && heldBytes + take.bytes() <= MOST_HELD_BYTES
                && queues.deliversAgain(waiting.queueId)) {
            waiting.take = take;
            waiting.heardNanos = nanos.getAsLong();
            heldBytes += take.bytes();
        } else {
            take.end();
        }
    }

    /** Needs no lock. */
    boolean holdsTakes() {
        return heldBytes > 0;
    }

    /**
     * Gives the turn for an item that is about to be pushed to the longest waiter, if it has left a take. No later one gets it instead.
     *
     * @return what submits that take; null if there is none
     */
    Runnable takeForPush(QueueRef queue) {
        OptionalInt id = queues.idOf(queue);
        Line line = id.isEmpty() ? null : lines.get(id.getAsInt());
        if (line == null || line.asleep.isEmpty()) {
            return null;
        }
        Waiting first = line.asleep.first();
        Next next = queues.nextOf(first.queueId);
        boolean fits = (next == Next.EMPTY || next == Next.HELD_BACK) && queues.deliversAgain(first.queueId);
        Runnable submission = fits && nanos.getAsLong() - first.heardNanos < HOLD_NANOS ? endHold(first) : null;
        if (submission != null) {
            giveTurn(line);
        }
        return submission;
    }

    private Runnable endHold(Waiting waiting) {
        HeldTake take = waiting.take;
        if (take == null) {
            return null;
        }
        waiting.take = null;
        heldBytes -= take.bytes();
        return take.end();
    }

    boolean isStalled(Waiting waiting) {
        return waiting.state == Waiting.State.ASLEEP && queues.nextOf(waiting.queueId) == Next.STALLED;
    }

    /** How many wait for the queue, with those that were woken and have not gone yet, but without those that are silent. */
    int count(int queueId) {
        Line line = lines.get(queueId);
        if (line == null) {
            return 0;
        }
        long now = nanos.getAsLong();
        return (int) Stream.concat(line.asleep.stream(), line.woken.stream())
                .filter(waiting -> now - waiting.heardNanos < SILENT_NANOS)
                .count();
    }

    /** How many wait for any queue. */
    int count() {
        return lines.keySet().stream().mapToInt(this::count).sum();
    }

    void remove(Waiting waiting) {
        endHold(waiting);
        switch (waiting.state) {
            case BEHIND -> behind.remove(waiting);
            case ASLEEP -> lines.get(waiting.queueId).asleep.remove(waiting);
            case WOKEN -> {
                Line line = lines.get(waiting.queueId);
                if (line != null) {
                    line.woken.remove(waiting);
                    wakeFirst(waiting.queueId);
                }
            }
            case GONE -> {}
        }
        waiting.state = Waiting.State.GONE;
        Line line = lines.get(waiting.queueId);
        if (line != null && line.woken.isEmpty() && line.asleep.isEmpty()) {
            lines.remove(waiting.queueId);
        }
    }

    private void lineUp(Waiting waiting) {
        OptionalInt id = queues.idOf(waiting.queue);
        if (id.isEmpty()) {
            // The pop that follows will say that there is no such queue.
            waiting.state = Waiting.State.GONE;
            waiting.wake.run();
            return;
        }
        waiting.queueId = id.getAsInt();
        waiting.state = Waiting.State.ASLEEP;
        lines.computeIfAbsent(waiting.queueId, none -> new Line()).asleep.add(waiting);
        wakeFirst(waiting.queueId);
    }

    private void wakeFirst(int queueId) {
        Line line = lines.get(queueId);
        if (line == null) {
            return;
        }
        OptionalLong size = queues.sizeOf(queueId);
        // Everybody waiting for a queue that is gone is told so by their next pop.
        long items = size.orElse(Long.MAX_VALUE);
        while (!line.asleep.isEmpty() && line.woken.size() < items) {
            giveTurn(line).wake.run();
        }
    }

    private Waiting giveTurn(Line line) {
        Waiting first = line.asleep.pollFirst();
        first.state = Waiting.State.WOKEN;
        first.wokenNanos = nanos.getAsLong();
        line.woken.add(first);
        endHold(first);
        return first;
    }
}
