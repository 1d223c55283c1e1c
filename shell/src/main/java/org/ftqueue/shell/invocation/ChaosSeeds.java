package org.ftqueue.shell.invocation;

import java.util.OptionalLong;
import org.ftqueue.internal.env.Randomness;

/**
 * The seeds of a shell's {@code chaos} commands that have no {@code --seed}. They count up from the first, so one number repeats a whole
 * script. Thread-safe.
 */
public final class ChaosSeeds {
    private OptionalLong first;
    private long used;

    /** Creates seeds that begin with {@code first}, or with a random number if that is empty. */
    public ChaosSeeds(OptionalLong first) {
        this.first = first;
    }

    /** Returns the seed for the next command. */
    public synchronized long next() {
        if (first.isEmpty()) {
            first = OptionalLong.of(Randomness.system().below(1_000_000_000));
        }
        return first.getAsLong() + used++;
    }

    /** Returns the seed that repeats all commands so far; empty if no command has used a seed. */
    public synchronized OptionalLong firstUsed() {
        return used == 0 ? OptionalLong.empty() : first;
    }
}
