package org.ftqueue;

import java.util.stream.LongStream;

/** The counts and seeds of this run: small, or large with {@code -Pfull}. Only a hunt changes the seeds. Thread-safe. */
public final class Tier {
    private static final boolean FULL = "full".equals(System.getProperty("ftq.size"));
    private static final long FIRST_SEED = Long.getLong("ftq.firstSeed", 1);

    private Tier() {}

    /** Returns {@code full} with {@code -Pfull}, and {@code small} otherwise. */
    public static <T> T sized(T small, T full) {
        return FULL ? full : small;
    }

    /** Returns the seed of a randomised test: {@code -Dftq.seed} or {@code -Dftq.firstSeed} if set, or 1. The test must print it when it fails. */
    public static long seed() {
        return Long.getLong("ftq.seed", FIRST_SEED);
    }

    /** Returns {@code -Dftq.seed} if it is set, and otherwise this seed, also in a hunt. For a test that does not print its seed. */
    public static long seedOr(long fixed) {
        return Long.getLong("ftq.seed", fixed);
    }

    /** Returns consecutive seeds, starting at {@link #seed}. */
    public static long[] seeds(int count) {
        long first = seed();
        return LongStream.range(first, first + count).toArray();
    }
}
