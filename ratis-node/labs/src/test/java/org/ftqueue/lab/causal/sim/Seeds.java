package org.ftqueue.lab.causal.sim;

import java.util.Map;
import java.util.Optional;

/** Runs simulations by their seeds. */
public final class Seeds {
    private Seeds() {}

    /** A seed whose run broke a rule, and which. */
    public record Caught(long seed, String rule) {}

    /** @throws AssertionError that says which rule does not hold, and how to repeat the run */
    static Map<String, Long> run(long seed, Build build) {
        try {
            return new Simulation(Conditions.of(seed), seed, build).run();
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(
                    "seed %d: %s%nunder %s%nRepeat it: mvn -q test -pl ratis-node/labs -am -Dtest=CausalSimulationTest -Dftq.seed=%d"
                            .formatted(seed, broken, Conditions.of(seed), seed),
                    broken);
        }
    }

    /** The first of the seeds from 1 on that shows what is wrong with a build. */
    public static Optional<Caught> firstToCatch(Build build, int mostSeeds) {
        for (long seed = 1; seed <= mostSeeds; seed++) {
            try {
                new Simulation(Conditions.of(seed), seed, build).run();
            } catch (AssertionError | RuntimeException broken) {
                return Optional.of(new Caught(seed, broken.toString()));
            }
        }
        return Optional.empty();
    }
}
