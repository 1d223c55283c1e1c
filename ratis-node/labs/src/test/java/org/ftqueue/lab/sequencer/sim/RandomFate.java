package org.ftqueue.lab.sequencer.sim;

import java.util.SplittableRandom;
import org.ftqueue.EventQueue;

/** Loses, repeats, delays, reorders and mutes as the conditions say, until the calm; then it is a good network. */
final class RandomFate implements Network.Fate {
    private static final long[] LOST = {};

    private final Conditions conditions;
    private final SplittableRandom random;
    private final EventQueue time;

    RandomFate(Conditions conditions, SplittableRandom random, EventQueue time) {
        this.conditions = conditions;
        this.random = random;
        this.time = time;
    }

    @Override
    public long[] delaysNanos(int from, int to) {
        if (time.nowNanos() >= conditions.calmAtNanos()) {
            return new long[] {delay()};
        }
        if (random.nextInt(100) < conditions.lossPercent() || muted(from, to)) {
            return LOST;
        }
        return random.nextInt(100) < conditions.duplicationPercent()
                ? new long[] {delay(), delay() + random.nextLong(1 + conditions.latestDuplicateNanos())}
                : new long[] {delay()};
    }

    private boolean muted(int from, int to) {
        for (Conditions.Mute mute : conditions.mutes()) {
            if (mute.from() == from && mute.to() == to && mute.when().contains(time.nowNanos())) {
                return true;
            }
        }
        return false;
    }

    private long delay() {
        long shortest = conditions.shortestDelayNanos();
        return shortest + random.nextLong(1 + conditions.longestDelayNanos() - shortest);
    }
}
