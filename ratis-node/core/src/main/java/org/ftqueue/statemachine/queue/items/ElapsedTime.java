package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * The clock of the delays of pushes, of times to live and of access keys: replicated time plus all outages since level 9. An outage is
 * what the time of day gains on replicated time. The clock never goes back. Decision 60 has the reasons. Immutable.
 *
 * <p>Nothing is measured across an entry without a time of day. A leader writes such an entry when its clock was set.
 *
 * @param outageMillis     the sum of all outages
 * @param originMillis     the time of day at which this clock would have shown 0; {@link #UNMEASURED} if the last entry had none
 * @param behindSinceNanos the replicated time since which the time of day has been far behind this clock, or {@link Deadline#NEVER}
 */
public record ElapsedTime(long outageMillis, long originMillis, long behindSinceNanos) {
    private static final long UNMEASURED = Long.MIN_VALUE;

    /** The clock below level 9, and without a time of day: it shows replicated time. */
    public static final ElapsedTime REPLICATED = new ElapsedTime(0, UNMEASURED, Deadline.NEVER);

    /** The two clocks pass from one millisecond to the next at different moments. */
    private static final long ROUNDING_MILLIS = 1;

    private static final long FAR_BEHIND_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** A time of day that stays behind for so long is right. Until then, its return is no outage. */
    private static final long LONGEST_BEHIND_NANOS = TimeUnit.DAYS.toNanos(1);

    /** Keeps all deadlines within a long in nanoseconds, whatever the clocks do. */
    private static final long MOST_OUTAGE_MILLIS = TimeUnit.DAYS.toMillis(100 * 365);

    /** Returns the clock after an entry with this replicated time and time of day, which may be {@link TimeOfDay#UNKNOWN}. */
    public ElapsedTime after(long stampNanos, long dayMillis) {
        if (dayMillis <= TimeOfDay.UNKNOWN) {
            return with(outageMillis, UNMEASURED, Deadline.NEVER);
        }
        long origin = Math.min(dayMillis, TimeOfDay.LAST_MILLIS) - TimeUnit.NANOSECONDS.toMillis(nanosAt(stampNanos));
        if (originMillis == UNMEASURED) {
            return with(outageMillis, origin, Deadline.NEVER);
        }
        long gainedMillis = origin - originMillis;
        if (gainedMillis > ROUNDING_MILLIS) {
            return with(Math.min(outageMillis + gainedMillis, MOST_OUTAGE_MILLIS), originMillis, Deadline.NEVER);
        } else if (gainedMillis > -FAR_BEHIND_MILLIS) {
            return with(outageMillis, originMillis, Deadline.NEVER);
        }
        long sinceNanos = Math.min(behindSinceNanos, stampNanos);
        return stampNanos - sinceNanos < LONGEST_BEHIND_NANOS
                ? with(outageMillis, originMillis, sinceNanos)
                : with(outageMillis, origin, Deadline.NEVER);
    }

    private ElapsedTime with(long outages, long origin, long behindSince) {
        return outages == outageMillis && origin == originMillis && behindSince == behindSinceNanos
                ? this
                : new ElapsedTime(outages, origin, behindSince);
    }

    /** Returns how far this clock is ahead of replicated time. */
    public long outageNanos() {
        return TimeUnit.MILLISECONDS.toNanos(outageMillis);
    }

    /** Returns what this clock shows at a replicated time. */
    public long nanosAt(long stampNanos) {
        return stampNanos + outageNanos();
    }

    /** Returns the replicated time, at least 0, at which this clock reaches a deadline unless another outage comes. */
    public long stampOf(long deadlineNanos) {
        return deadlineNanos == Deadline.NEVER ? Deadline.NEVER : Math.max(0, deadlineNanos - outageNanos());
    }

    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(outageMillis);
        out.writeLong(originMillis);
        out.writeLong(behindSinceNanos);
    }

    /**
     * Reads what {@link #writeTo} has written.
     *
     * @throws IOException also if the snapshot is damaged
     */
    public static ElapsedTime read(DataInputStream in) throws IOException {
        ElapsedTime time = new ElapsedTime(in.readLong(), in.readLong(), in.readLong());
        if (time.outageMillis < 0 || time.outageMillis > MOST_OUTAGE_MILLIS) {
            throw new IOException("snapshot is damaged: the outages add up to " + time.outageMillis + " ms");
        }
        return time;
    }
}
