package org.ftqueue.lab.clock;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Randomness;

/**
 * When a machine ticks. Every tick is counted from the phase, so that a period which is no whole number of nanoseconds, or
 * a tick that comes late, adds up to no error.
 *
 * @param rate       ticks per second
 * @param phaseNanos of the first tick, in the first period
 */
public record TickSchedule(int rate, long phaseNanos) {
    private static final long SECOND = RunSettings.SECOND;

    public TickSchedule {
        if (rate < 1 || phaseNanos < 0) {
            throw new IllegalArgumentException("a tick %d times a second from %d ns on".formatted(rate, phaseNanos));
        }
    }

    /** @param chance of the machine; this is the first that is drawn from it */
    public static TickSchedule draw(int rate, Randomness chance) {
        return new TickSchedule(rate, chance.below((int) (SECOND / rate)));
    }

    /** The chance of each machine of a run: a phase, and the falls of its die. */
    public static List<Randomness> chances(long seed, int machines) {
        Randomness seeds = Randomness.seeded(seed);
        List<Randomness> chances = new ArrayList<>();
        for (int machine = 0; machine < machines; machine++) {
            chances.add(Randomness.seeded(seeds.bits64()));
        }
        return chances;
    }

    /** @param tick from 0 */
    public long nanosOf(long tick) {
        return phaseNanos + tick * SECOND / rate;
    }

    /** The last tick that should have been made by this time; -1 before the first. */
    public long latestAt(long nanos) {
        // Seconds and their rest apart: the product of a long run and a high rate is too large for one number.
        long above = nanos - phaseNanos + 1;
        return above < 1 ? -1 : above / SECOND * rate + Math.floorDiv(above % SECOND * rate - 1, SECOND);
    }
}
