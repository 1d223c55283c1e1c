package org.ftqueue.lab.clock.plan;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.Choices;
import org.ftqueue.lab.clock.Die;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.text.Unit;

/** What was said of a run, in words not yet understood. What was not said is as shipped. */
public final class PlanWords {
    private static final int DEFAULT_MACHINES = 3;
    private static final int SLOWEST_RATE = 1;
    private static final int FASTEST_RATE = 6;
    private static final long DEFAULT_SECONDS = 60;
    private static final long MOST_SECONDS = 1_000_000_000;
    private static final long MOST_NETWORK_MICROS = 1_000_000_000;
    private static final int MOST_TICKS_PER_SECOND = 1_000_000;
    /** A command that reports a run has all of it in memory. */
    private static final long MOST_TICKS = 500_000;

    private static final int MOST_SIDES = 1_000_000;
    private static final long MICRO_NANOS = 1_000;

    /** Short enough to be typed again. */
    private static final int SEEDS = 1_000_000;

    private final Map<PlanKey, Word> words = new EnumMap<>(PlanKey.class);

    /** @param origin where it was said, as a message names it: {@code --die} or {@code clock-3.yaml: 'die'} */
    private record Word(String text, String origin) {}

    private record RateRange(int slowest, int fastest) {}

    /** @param text may be null, if it was not said */
    public PlanWords add(PlanKey key, String text, String origin) {
        if (text != null) {
            words.put(key, new Word(text.strip(), origin));
        }
        return this;
    }

    public boolean says(PlanKey key) {
        return words.containsKey(key);
    }

    /** These words, and where they are silent the others. */
    public PlanWords over(PlanWords weaker) {
        PlanWords both = new PlanWords();
        both.words.putAll(words);
        weaker.words.forEach((key, word) -> {
            if (!key.alternative().map(words::containsKey).orElse(false)) {
                both.words.putIfAbsent(key, word);
            }
        });
        return both;
    }

    /**
     * The run that they ask for.
     *
     * @param chance draws a seed if none was said
     * @throws IllegalArgumentException that says which word is wrong, and what would be right
     */
    public RunPlan plan(Randomness chance) {
        exclude(PlanKey.RATES, PlanKey.RATE_RANGE);
        exclude(PlanKey.DIE, PlanKey.INTERNAL);
        long seed = number(PlanKey.SEED, Long.MIN_VALUE, Long.MAX_VALUE).orElseGet(() -> chance.below(SEEDS));
        RunSettings settings = new RunSettings(
                rates(seed),
                die(),
                choices(),
                number(PlanKey.SECONDS, 1, MOST_SECONDS).orElse(DEFAULT_SECONDS) * RunSettings.SECOND,
                number(PlanKey.NETWORK_MICROS, 0, MOST_NETWORK_MICROS).orElse(RunSettings.LOOPBACK_NANOS / MICRO_NANOS)
                        * MICRO_NANOS);
        checkTicks(settings);
        RunPlan.World world = choice(PlanKey.WORLD, "real", RunPlan.World.REAL, "virtual", RunPlan.World.VIRTUAL);
        return new RunPlan(settings, seed, world);
    }

    /** Before a long run, not after it. */
    private static void checkTicks(RunSettings settings) {
        if (settings.ticks() > MOST_TICKS) {
            throw new IllegalArgumentException(
                    ("%d s with rates of %s are %d ticks, and a report holds at most %d: use fewer seconds"
                                    + " or lower rates")
                            .formatted(
                                    settings.durationNanos() / RunSettings.SECOND,
                                    settings.rates(),
                                    settings.ticks(),
                                    MOST_TICKS));
        }
    }

    private void exclude(PlanKey one, PlanKey other) {
        if (words.containsKey(one) && words.containsKey(other)) {
            throw new IllegalArgumentException(words.get(one).origin + " and " + words.get(other).origin
                    + " say the same thing in two ways: give one of them");
        }
    }

    private List<Integer> rates(long seed) {
        Optional<List<Integer>> rates =
                Optional.ofNullable(words.get(PlanKey.RATES)).map(PlanWords::list);
        OptionalLong machines = number(PlanKey.MACHINES, 2, MachineNames.MOST_MACHINES);
        if (rates.isEmpty()) {
            RateRange range = rateRange();
            // Not the stream that machines have; and seeds that follow each other begin with nearly the same number.
            Randomness chance = Randomness.seeded(Randomness.seeded(~seed).bits64());
            return RunSettings.drawRates(
                    (int) machines.orElse(DEFAULT_MACHINES), range.slowest(), range.fastest(), chance);
        }
        int given = rates.get().size();
        if (machines.isPresent() && machines.getAsLong() != given) {
            throw new IllegalArgumentException("%s is %d, but %s has %d: one rate for each machine"
                    .formatted(
                            words.get(PlanKey.MACHINES).origin,
                            machines.getAsLong(),
                            words.get(PlanKey.RATES).origin,
                            given));
        }
        if (given < 2 || given > MachineNames.MOST_MACHINES) {
            throw new IllegalArgumentException(
                    "%s is one rate for each of 2 to %d machines, separated by commas, not '%s'"
                            .formatted(
                                    words.get(PlanKey.RATES).origin,
                                    MachineNames.MOST_MACHINES,
                                    words.get(PlanKey.RATES).text));
        }
        return rates.get();
    }

    private static List<Integer> list(Word word) {
        List<Integer> rates = new ArrayList<>();
        for (String part : word.text.split(",", -1)) {
            rates.add((int) number(new Word(part.strip(), word.origin), 1, MOST_TICKS_PER_SECOND));
        }
        return rates;
    }

    private RateRange rateRange() {
        Word word = words.get(PlanKey.RATE_RANGE);
        if (word == null) {
            return new RateRange(SLOWEST_RATE, FASTEST_RATE);
        }
        String[] ends = word.text.split("\\.\\.", -1);
        if (ends.length != 2) {
            throw new IllegalArgumentException(word.origin + " is a range such as 1..6, not '" + word.text + "'");
        }
        RateRange range = new RateRange((int) number(new Word(ends[0], word.origin), 1, MOST_TICKS_PER_SECOND), (int)
                number(new Word(ends[1], word.origin), 1, MOST_TICKS_PER_SECOND));
        if (range.fastest < range.slowest) {
            throw new IllegalArgumentException(
                    word.origin + " goes from the slowest rate to the fastest, not " + word.text);
        }
        return range;
    }

    private Die die() {
        OptionalLong internal = number(PlanKey.INTERNAL, 1, MOST_SIDES - Die.TO_ALL);
        if (internal.isPresent()) {
            return new Die(Die.TO_ALL + (int) internal.getAsLong());
        }
        Word word = words.get(PlanKey.DIE);
        return word == null ? Die.CLASSIC : new Die((int) number(word, Die.FEWEST_SIDES, MOST_SIDES));
    }

    private Choices choices() {
        return new Choices(
                choice(PlanKey.SEND_TO_ALL, "once", Choices.SendToAll.ONCE, "each", Choices.SendToAll.FOR_EACH_MESSAGE),
                choice(
                        PlanKey.QUEUE_LENGTH,
                        "after",
                        Choices.QueueLength.AFTER_TAKE,
                        "before",
                        Choices.QueueLength.BEFORE_TAKE),
                choice(PlanKey.STAMP, "after", Choices.Stamp.CLOCK_OF_SEND, "before", Choices.Stamp.CLOCK_BEFORE_SEND));
    }

    /** The first is as shipped. */
    private <T> T choice(PlanKey key, String firstName, T first, String secondName, T second) {
        Word word = words.get(key);
        if (word == null || word.text.equals(firstName)) {
            return first;
        }
        if (word.text.equals(secondName)) {
            return second;
        }
        throw new IllegalArgumentException(
                "%s is %s or %s, not '%s'".formatted(word.origin, firstName, secondName, word.text));
    }

    private OptionalLong number(PlanKey key, long least, long most) {
        Word word = words.get(key);
        ToLongFunction<String> parse = key == PlanKey.SECONDS
                ? Unit.SECONDS::parse
                : key == PlanKey.NETWORK_MICROS ? Unit.MICROSECONDS::parse : Long::parseLong;
        return word == null ? OptionalLong.empty() : OptionalLong.of(number(word, least, most, parse));
    }

    private static long number(Word word, long least, long most) {
        return number(word, least, most, Long::parseLong);
    }

    private static long number(Word word, long least, long most, ToLongFunction<String> parse) {
        try {
            long value = parse.applyAsLong(word.text);
            if (value >= least && value <= most) {
                return value;
            }
        } catch (IllegalArgumentException none) {
            // Told as any other value that is not wanted.
        }
        throw new IllegalArgumentException("%s is %s, not '%s'"
                .formatted(
                        word.origin,
                        least == Long.MIN_VALUE ? "a whole number" : "a whole number from " + least + " to " + most,
                        word.text));
    }
}
