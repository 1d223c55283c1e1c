package org.ftqueue.lab.sequencer.net;

/**
 * What befalls datagrams on their way, on real sockets: each is rolled for by itself, by a seeded chance.
 *
 * @param loss           share of datagrams that vanish, 0 to 1
 * @param duplication    share that arrive twice
 * @param reordering     share that are held back for {@value #HELD_BACK_MILLIS} ms, so that later ones overtake them
 * @param minDelayMillis each datagram is late by at least this
 * @param maxDelayMillis and by at most this
 * @param direction      which datagrams are meant, as seen from this process
 * @param seed           the same seed draws the same chances
 */
public record DatagramFaults(
        double loss,
        double duplication,
        double reordering,
        int minDelayMillis,
        int maxDelayMillis,
        Direction direction,
        long seed) {
    /** How long a datagram is held back when it is chosen for reordering. */
    public static final int HELD_BACK_MILLIS = 3;

    private static final int LONGEST_DELAY_MILLIS = 60_000;

    /** As the network delivers. */
    public static final DatagramFaults NONE = new DatagramFaults(0, 0, 0, 0, 0, Direction.BOTH, 0);

    /** Which way a datagram goes. */
    public enum Direction {
        IN,
        OUT,
        BOTH
    }

    public DatagramFaults {
        requireShare("loss", loss);
        requireShare("duplication", duplication);
        requireShare("reordering", reordering);
        if (minDelayMillis < 0 || maxDelayMillis < minDelayMillis || maxDelayMillis > LONGEST_DELAY_MILLIS) {
            throw new IllegalArgumentException("a delay is a range of 0 to " + LONGEST_DELAY_MILLIS
                    + " ms, the smaller number first, not " + minDelayMillis + " to " + maxDelayMillis);
        }
    }

    private static void requireShare(String name, double share) {
        // Also refuses what is not a number.
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(name + " must be a fraction from 0 to 1, not " + share);
        }
    }

    boolean befall(Direction way) {
        boolean any = loss > 0 || duplication > 0 || reordering > 0 || maxDelayMillis > 0;
        return any && (direction == Direction.BOTH || direction == way);
    }
}
