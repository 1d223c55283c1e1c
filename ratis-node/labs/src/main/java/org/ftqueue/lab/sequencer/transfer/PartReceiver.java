package org.ftqueue.lab.sequencer.transfer;

import java.util.Optional;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/**
 * Asks for the parts of a stream, a window at a time, and hands them out in their order. Time is passed in. Not safe for use
 * by two threads.
 */
public final class PartReceiver {
    private static final long FIRST_WAIT_NANOS = 2_000_000;
    private static final long LONGEST_WAIT_NANOS = 100_000_000;

    /** So many more are asked for at once while the stream flows. */
    private static final int MANY = Long.SIZE / 4;

    private final long incarnation;
    private final ReplyAddress address;

    /** Those from {@link #next} on that have arrived, each at its number modulo the length. */
    private final byte[][] window = new byte[Long.SIZE][];

    private long next;

    /** All below were asked for at least once. */
    private long askedBelow;

    private boolean progress;
    private long waitNanos = FIRST_WAIT_NANOS;
    private long dueNanos;
    private long askedNanos;

    /**
     * @param incarnation of this process
     * @param address     where it is reached, for those who will be told
     */
    public PartReceiver(long incarnation, ReplyAddress address, long nowNanos) {
        this.incarnation = incarnation;
        this.address = address;
        this.dueNanos = nowNanos;
    }

    /** A part arrived. One that was not asked for, or is here, is of no use. */
    public void received(Packet.StatePart part) {
        boolean isNew = part.incarnation() == incarnation
                && part.part() >= next
                && part.part() < next + Long.SIZE
                && window[slot(part.part())] == null;
        if (isNew) {
            window[slot(part.part())] = part.bytes();
            progress = true;
        }
    }

    /** The next part of the stream; empty if it is not here. */
    public Optional<byte[]> take() {
        byte[] part = window[slot(next)];
        if (part != null) {
            window[slot(next)] = null;
            next++;
        }
        return Optional.ofNullable(part);
    }

    /** What to ask now; empty if nothing. To be called after all that arrived was taken, and at {@link #wakeAtNanos}. */
    public Optional<Packet.StateQuery> ask(long nowNanos) {
        long missing;
        if (progress) {
            progress = false;
            waitNanos = FIRST_WAIT_NANOS;
            dueNanos = nowNanos + waitNanos;
            missing = next + Long.SIZE - askedBelow >= MANY ? missingFrom(askedBelow) : 0;
            if (missing == 0) {
                return Optional.empty();
            }
        } else if (nowNanos - dueNanos >= 0) {
            waitNanos = Math.min(waitNanos + waitNanos / 4, LONGEST_WAIT_NANOS);
            dueNanos = nowNanos + waitNanos;
            // Even if the window is full, because nobody takes anything: the sender must not think that this one is
            // gone.
            missing = missingFrom(next);
        } else {
            return Optional.empty();
        }
        askedBelow = next + Long.SIZE;
        askedNanos = nowNanos;
        return Optional.of(new Packet.StateQuery(incarnation, address, next, missing));
    }

    private long missingFrom(long number) {
        long missing = 0;
        for (long part = Math.max(number, next); part < next + Long.SIZE; part++) {
            if (window[slot(part)] == null) {
                missing |= 1L << part - next;
            }
        }
        return missing;
    }

    /** Something has changed that the sender should know of: asks at the next occasion. */
    public void hurry() {
        waitNanos = FIRST_WAIT_NANOS;
        dueNanos = askedNanos;
    }

    public long wakeAtNanos() {
        return dueNanos;
    }

    private static int slot(long part) {
        return (int) (part % Long.SIZE);
    }
}
