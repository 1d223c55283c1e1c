package org.ftqueue.shell.command.labs.sequencer.multicast;

import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/** What one member was delivered: how many messages, in which order, and how late its own. Other threads only read. */
final class DeliveryMeter implements TotalOrder.Listener {
    /** The order is remembered in steps of so many messages. */
    static final int STEP = 4096;

    private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int DIGITS = 3;
    private static final long HASH_FACTOR = 0x100000001B3L;

    private final int self;
    private final int members;
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong own = new AtomicLong();
    private final Semaphore marks = new Semaphore(0);
    private final Histogram ownNanos = new Histogram(MAX_NANOS, DIGITS);

    /** Thread of deliveries only. */
    private long count;

    private long ownCount;
    private long hash;
    private volatile long lastHash;
    private volatile long[] hashes = new long[1 << 10];

    DeliveryMeter(int self, int members) {
        this.self = self;
        this.members = members;
    }

    @Override
    public void delivered(byte[] bytes, int offset) {
        long id = Message.id(bytes, offset);
        hash = (hash ^ id) * HASH_FACTOR;
        count++;
        if (count % STEP == 0) {
            keepHash((int) (count / STEP));
        }
        if (Message.sender(id) == self && !Message.isMark(id)) {
            long sentNanos = Message.sentNanos(bytes, offset);
            if (sentNanos != 0) {
                ownNanos.recordValue(Math.min(MAX_NANOS, System.nanoTime() - sentNanos));
            }
            own.lazySet(++ownCount);
        }
        // Ordered, but without the fence that a plain set would cost a million times a second.
        delivered.lazySet(count);
        if (Message.isMark(id)) {
            lastHash = hash;
            marks.release();
        }
    }

    private void keepHash(int step) {
        long[] kept = hashes;
        if (step >= kept.length) {
            kept = Arrays.copyOf(kept, 2 * kept.length);
        }
        kept[step] = hash;
        hashes = kept;
    }

    long delivered() {
        return delivered.get();
    }

    long own() {
        return own.get();
    }

    /** Waits until every member's mark was delivered, and with it everything before; false if time was up. */
    boolean awaitMarks(int seconds) throws InterruptedException {
        return marks.tryAcquire(members, seconds, TimeUnit.SECONDS);
    }

    /** How long the member's own messages took that say when they were sent. To be called when all were delivered. */
    Histogram ownNanos() {
        return ownNanos;
    }

    /**
     * Of the first so many messages, in their order.
     *
     * @param messages a multiple of {@link #STEP}, or all, of which the last is a mark
     */
    long hashOf(long messages) {
        return messages % STEP == 0 ? hashes[(int) (messages / STEP)] : lastHash;
    }
}
