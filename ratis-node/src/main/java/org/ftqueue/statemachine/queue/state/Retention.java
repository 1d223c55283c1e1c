package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;

/**
 * Knows which items of a queue are older than its retention period, without a record for each: it notes 32 times in a period how many
 * items have arrived. It uses replicated time, so a wrong clock deletes nothing. Immutable.
 *
 * @param marks        the oldest first
 * @param expiredBelow items with lower numbers are too old
 * @param dueNanos     when to look again; {@link Deadline#NEVER} if the queue has no retention period
 */
public record Retention(List<Mark> marks, long expiredBelow, long dueNanos) {
    public static final Retention NONE = new Retention(List.of(), 0, Deadline.NEVER);

    private static final int MARKS_PER_PERIOD = 32;

    /** Is reached only after the period was lengthened several times. */
    private static final int MOST_MARKS = 128;

    /** The items with numbers below {@code pushed} had arrived by {@code nanos}. */
    record Mark(long nanos, long pushed) {}

    /** Returns it for a period that has just been set. Nothing counts as expired until a mark is as old as that period. */
    public Retention changedAt(long stampNanos) {
        return new Retention(marks, 0, stampNanos);
    }

    /** Returns it at a later time, when the queue has got so many items in all. */
    public Retention at(long stampNanos, long periodNanos, long pushed) {
        List<Mark> kept = new ArrayList<>(marks);
        long expired = expiredBelow;
        while (!kept.isEmpty() && kept.get(0).nanos() + periodNanos <= stampNanos) {
            expired = kept.remove(0).pushed();
        }
        long intervalNanos = periodNanos / MARKS_PER_PERIOD;
        Mark last = kept.isEmpty() ? new Mark(stampNanos - intervalNanos, expired) : kept.get(kept.size() - 1);
        if (pushed > last.pushed() && last.nanos() + intervalNanos <= stampNanos && kept.size() < MOST_MARKS) {
            kept.add(new Mark(stampNanos, pushed));
        }
        return new Retention(List.copyOf(kept), expired, stampNanos + intervalNanos);
    }

    /** Returns the replicated time from which an item that is there at {@code stampNanos} can expire. */
    public long firstExpiryNanos(long stampNanos, long periodNanos) {
        return (marks.isEmpty() ? stampNanos : marks.get(0).nanos()) + periodNanos;
    }

    /** Returns the replicated time from which the item with this number can expire. It may be one that arrives at {@code stampNanos}. */
    long expiryNanos(long number, long stampNanos, long periodNanos) {
        if (number < expiredBelow) {
            return stampNanos;
        }
        return periodNanos
                + marks.stream()
                        .filter(mark -> number < mark.pushed())
                        .mapToLong(Mark::nanos)
                        .findFirst()
                        .orElse(stampNanos);
    }

    public Retention dueAt(long nanos) {
        return new Retention(marks, expiredBelow, nanos);
    }

    long heldBytes() {
        return dueNanos == Deadline.NEVER ? 0 : 56 + 36L * marks.size();
    }

    void writeTo(WireWriter out) {
        out.u8(marks.size());
        marks.forEach(mark -> out.u64(mark.nanos()).u64(mark.pushed()));
        out.u64(expiredBelow).u64(dueNanos);
    }

    static Retention read(WireReader in) {
        List<Mark> marks = in.list(in.u8("mark count"), each -> new Mark(each.i64("time"), each.i64("pushed")));
        return new Retention(List.copyOf(marks), in.i64("expired below"), in.i64("due"));
    }
}
