package org.ftqueue;

import java.util.Random;
import java.util.SplittableRandom;

/** Draws the options of a random test. Unlike with {@link Random}, the first draws of neighbouring seeds are unrelated. For one thread. */
public final class Dice {
    private final SplittableRandom random;

    public Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns one of the choices; repeat a choice to make it more likely. */
    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns true with this probability. */
    public boolean percent(int probability) {
        return random.nextInt(100) < probability;
    }

    /** Returns a number from 0 to {@code bound - 1}. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns an independent generator. */
    public Random fork() {
        return new Random(random.nextLong());
    }
}
