package org.ftqueue.lab.clock;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ftqueue.internal.env.Randomness;

/**
 * What a run is made of, but for chance.
 *
 * @param rates         nominal ticks per second of each machine, at least 1
 * @param durationNanos ticks at or after this end do not happen
 * @param networkNanos  how long every message is on its way, in virtual time
 */
public record RunSettings(List<Integer> rates, Die die, Choices choices, long durationNanos, long networkNanos) {
    public static final long SECOND = 1_000_000_000;

    /** A message on the way to a process of the same computer. */
    public static final long LOOPBACK_NANOS = 100_000;

    public RunSettings {
        rates = List.copyOf(rates);
        Objects.requireNonNull(die, "die");
        Objects.requireNonNull(choices, "choices");
        if (rates.size() < 2 || rates.size() > MachineNames.MOST_MACHINES) {
            throw new IllegalArgumentException(
                    "a run has 2 to %d machines, not %d".formatted(MachineNames.MOST_MACHINES, rates.size()));
        }
        for (int rate : rates) {
            if (rate < 1) {
                throw new IllegalArgumentException("a machine ticks at least once a second, not " + rate + " times");
            }
        }
        if (durationNanos < 1 || networkNanos < 0) {
            throw new IllegalArgumentException(
                    "a run of %d ns with messages that take %d ns".formatted(durationNanos, networkNanos));
        }
    }

    /** The shipped choices, die and network. */
    public static RunSettings of(List<Integer> rates, long seconds) {
        return new RunSettings(rates, Die.CLASSIC, Choices.SHIPPED, seconds * SECOND, LOOPBACK_NANOS);
    }

    /** A rate for each machine, every one from {@code slowest} to {@code fastest} as likely as another. */
    public static List<Integer> drawRates(int machines, int slowest, int fastest, Randomness randomness) {
        if (slowest < 1 || fastest < slowest) {
            throw new IllegalArgumentException("no rates from %d to %d".formatted(slowest, fastest));
        }
        List<Integer> rates = new ArrayList<>();
        for (int machine = 0; machine < machines; machine++) {
            rates.add(slowest + randomness.below(fastest - slowest + 1));
        }
        return rates;
    }

    public int machines() {
        return rates.size();
    }

    /** Nominal, of all machines. */
    public long ticks() {
        return rates.stream().mapToLong(Integer::longValue).sum() * (durationNanos / SECOND);
    }

    public RunSettings withDie(int sides) {
        return new RunSettings(rates, new Die(sides), choices, durationNanos, networkNanos);
    }

    public RunSettings withChoices(Choices other) {
        return new RunSettings(rates, die, other, durationNanos, networkNanos);
    }
}
