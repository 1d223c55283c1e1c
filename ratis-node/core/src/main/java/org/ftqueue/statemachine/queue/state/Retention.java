package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Deadline;

/**
 * Knows which items of a queue are older than its retention period, without a record for each: it notes 32 times in a period how many
 * items have arrived. It uses replicated time, so neither a wrong clock nor an outage deletes anything. Immutable.
 *
 * <p>From level 9 on the period begins when an item is first ready. So each mark has a second, lower number, below which no delay of a
 * push has ended since. Below that level these numbers are 0.
 *
 * @param marks        the oldest first
 * @param expiredBelow items with lower numbers arrived a period ago
 * @param readyBelow   items with lower numbers were first ready a period ago, unless they have never been ready
 * @param sweptBelow   where the search for expired tracked items goes on; 0 between two searches
 * @param dueNanos     when to look again; {@link Deadline#NEVER} if the queue has no retention period
 */
public record Retention(List<Mark> marks, long expiredBelow, long readyBelow, long sweptBelow, long dueNanos) {
    public static final Retention NONE = new Retention(List.of(), 0, 0, 0, Deadline.NEVER);

    private static final int MARKS_PER_PERIOD = 32;

    /** Is reached only after the period was lengthened several times. */
    private static final int MOST_MARKS = 128;

    /** The items with numbers below {@code pushed} had arrived by {@code nanos}. None below {@code ready} was first ready later. */
    record Mark(long nanos, long pushed, long ready) {}

    /** Returns it for a period that has just been set. Nothing counts as expired until a mark is as old as that period. */
    public Retention changedAt(long stampNanos) {
        return new Retention(marks, 0, 0, 0, stampNanos);
    }

    /**
     * Returns it at a later time, when the queue has got so many items in all.
     *
     * @param fromReady whether the period begins when an item is first ready
     */
    public Retention at(long stampNanos, long periodNanos, long pushed, boolean fromReady) {
        List<Mark> kept = new ArrayList<>(marks);
        long intervalNanos = periodNanos / MARKS_PER_PERIOD;
        Mark expired = new Mark(stampNanos - intervalNanos, expiredBelow, readyBelow);
        while (!kept.isEmpty() && kept.get(0).nanos() + periodNanos <= stampNanos) {
            Mark oldest = kept.remove(0);
            expired = new Mark(expired.nanos(), oldest.pushed(), oldest.ready());
        }
        Mark last = kept.isEmpty() ? expired : kept.get(kept.size() - 1);
        if (pushed > (fromReady ? last.ready() : last.pushed())
                && last.nanos() + intervalNanos <= stampNanos
                && kept.size() < MOST_MARKS) {
            kept.add(new Mark(stampNanos, pushed, fromReady ? pushed : 0));
        }
        return new Retention(
                List.copyOf(kept), expired.pushed(), expired.ready(), sweptBelow, stampNanos + intervalNanos);
    }

    /** Returns whether {@link #firstReadyNow} would change it. */
    boolean countsAsReady(long number) {
        return number
                < (marks.isEmpty() ? readyBelow : marks.get(marks.size() - 1).ready());
    }

    /** Returns it after the delay of the item with this number has ended, or the item has returned to its place from a dead-letter queue. */
    Retention firstReadyNow(long number) {
        List<Mark> lowered = marks.stream()
                .map(mark -> new Mark(mark.nanos(), mark.pushed(), Math.min(mark.ready(), number)))
                .toList();
        return new Retention(lowered, expiredBelow, Math.min(readyBelow, number), sweptBelow, dueNanos);
    }

    /** Returns the replicated time from which an item that is there at {@code stampNanos} can expire. */
    public long firstExpiryNanos(long stampNanos, long periodNanos) {
        return (marks.isEmpty() ? stampNanos : marks.get(0).nanos()) + periodNanos;
    }

    /** Returns the replicated time from which a leased item with this number can expire. It may be one that arrives at {@code stampNanos}. */
    long expiryNanos(long number, long stampNanos, long periodNanos, boolean fromReady) {
        if (number < (fromReady ? readyBelow : expiredBelow)) {
            return stampNanos;
        }
        return periodNanos
                + marks.stream()
                        .filter(mark -> number < (fromReady ? mark.ready() : mark.pushed()))
                        .mapToLong(Mark::nanos)
                        .findFirst()
                        .orElse(stampNanos);
    }

    public Retention dueAt(long nanos) {
        return new Retention(marks, expiredBelow, readyBelow, sweptBelow, nanos);
    }

    /** Returns it with another {@link #sweptBelow}. */
    public Retention sweptTo(long number) {
        return new Retention(marks, expiredBelow, readyBelow, number, dueNanos);
    }

    long heldBytes() {
        return dueNanos == Deadline.NEVER ? 0 : 72 + 44L * marks.size();
    }

    void writeTo(WireWriter out, Level level) {
        out.u8(marks.size());
        marks.forEach(mark -> out.u64(mark.nanos()).u64(mark.pushed()));
        out.u64(expiredBelow).u64(dueNanos);
        if (LevelRule.RETENTION_FROM_READY.appliesAt(level)) {
            marks.forEach(mark -> out.u64(mark.ready()));
            out.u64(readyBelow).u64(sweptBelow);
        }
    }

    static Retention read(WireReader in, Level level) {
        List<Mark> marks = in.list(in.u8("mark count"), each -> new Mark(each.i64("time"), each.i64("pushed"), 0));
        long expiredBelow = in.i64("expired below");
        long dueNanos = in.i64("due");
        if (!LevelRule.RETENTION_FROM_READY.appliesAt(level)) {
            return new Retention(List.copyOf(marks), expiredBelow, 0, 0, dueNanos);
        }
        List<Mark> whole = new ArrayList<>();
        for (Mark mark : marks) {
            whole.add(new Mark(mark.nanos(), mark.pushed(), in.i64("ready")));
        }
        return new Retention(List.copyOf(whole), expiredBelow, in.i64("ready below"), in.i64("swept below"), dueNanos);
    }
}
