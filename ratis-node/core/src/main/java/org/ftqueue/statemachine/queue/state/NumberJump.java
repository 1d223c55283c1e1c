package org.ftqueue.statemachine.queue.state;

/**
 * Says how many queue ids and item numbers a restored cluster leaves out. The old cluster has given out some after the backup, and clients
 * still hold them. The fixed part of a jump passes those. The random part keeps two restores of one backup apart.
 *
 * @param random bits that are the same on all replicas
 */
public record NumberJump(int random) {
    private static final long FEWEST_QUEUES = 1_000_000;
    private static final long RANDOM_QUEUES = 20_000_000;
    private static final long FEWEST_ITEMS = 100_000_000_000L;

    /** With 2^32 values, the random part for items is below 10^13. */
    private static final long ITEMS_PER_VALUE = 2_328;

    /** Jumps shrink towards this id, which leaves over 500 million for new queues. */
    private static final long HIGHEST_QUEUE = 1_600_000_000;

    /** Likewise; JavaScript reads numbers up to twice this one exactly. */
    private static final long HIGHEST_ITEM = 1L << 52;

    /** A jump takes at most this part of the remaining numbers, so that restores never use them up. */
    private static final int PARTS = 32;

    /** Returns how many queue ids after this one are left out. */
    public int queuesAfter(int lastId) {
        return (int) within(HIGHEST_QUEUE - lastId, FEWEST_QUEUES + Integer.toUnsignedLong(random) % RANDOM_QUEUES);
    }

    /** Returns how many item numbers from this one on are left out. */
    public long itemsFrom(long next) {
        return within(HIGHEST_ITEM - next, FEWEST_ITEMS + Integer.toUnsignedLong(random) * ITEMS_PER_VALUE);
    }

    private static long within(long remaining, long jump) {
        return Math.max(1, jump % Math.max(1, remaining / PARTS));
    }
}
