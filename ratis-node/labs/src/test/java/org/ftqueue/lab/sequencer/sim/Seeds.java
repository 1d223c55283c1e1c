package org.ftqueue.lab.sequencer.sim;

import java.util.List;
import java.util.Optional;

/** Runs simulations by their seeds. */
public final class Seeds {
    private static final int LINES_SHOWN = 400;

    private Seeds() {}

    /** A seed whose run broke a rule, and which. */
    public record Caught(long seed, String rule) {}

    /** @throws AssertionError that says which rule does not hold, how to repeat the run, and what happened in it */
    static Tally run(long seed, Build build) {
        try {
            return simulation(seed, build, false).run();
        } catch (Violation | RuntimeException broken) {
            throw new AssertionError(report(seed, build, broken), broken);
        }
    }

    /** The same with all that happens. */
    static List<String> trace(long seed, Build build) {
        Simulation simulation = simulation(seed, build, true);
        try {
            simulation.run();
        } catch (Violation | RuntimeException broken) {
            simulation.trace().say(broken::toString);
        }
        return simulation.trace().lines();
    }

    /** The first of these seeds that shows what is wrong with a build. */
    public static Optional<Caught> firstToCatch(Build build, int firstSeed, int lastSeed) {
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            try {
                simulation(seed, build, false).run();
            } catch (Violation | RuntimeException broken) {
                return Optional.of(new Caught(seed, broken.toString()));
            }
        }
        return Optional.empty();
    }

    static Simulation simulation(long seed, Build build, boolean traced) {
        return new Simulation(Conditions.of(seed), seed, build, RandomFate::new, traced);
    }

    private static String report(long seed, Build build, Throwable broken) {
        List<String> lines = trace(seed, build);
        int from = Math.max(0, lines.size() - LINES_SHOWN);
        return "seed %d: %s%nunder %s%nRepeat it: mvn -q test -pl ratis-node/labs -Dtest=SequencerSimulationTest -Dftq.seed=%d%n%s"
                .formatted(
                        seed,
                        broken.getMessage(),
                        Conditions.of(seed),
                        seed,
                        String.join("\n", lines.subList(from, lines.size())));
    }
}
