package org.ftqueue.internal.wire.datagram;

/**
 * The epoch of a {@link Header}: which life of which group, and in its lowest 16 bits how often the members have changed
 * since, counted around. Whoever compares whole epochs takes a changed group for another life of it, which does no harm.
 */
public final class Epoch {
    private static final int CHANGES = 0xFFFF;

    private Epoch() {}

    /** Whether both belong to one life of one group. */
    public static boolean isSameLife(long one, long other) {
        return (one ^ other) >>> 16 == 0;
    }

    /** After the next change of the members. */
    public static long next(long epoch) {
        return epoch & ~CHANGES | epoch + 1 & CHANGES;
    }

    /** Whether the members have changed since; of two epochs of the same life. */
    public static boolean isNewer(long one, long other) {
        return (short) (one - other) > 0;
    }
}
