package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.ftqueue.Tier;

/** Runs many seeds of the {@link WorkerSimulation}. {@code -Dftq.seed=N} runs only that seed, and prints its trace. */
final class SimulatedSeeds {
    private SimulatedSeeds() {}

    /**
     * Fails with each seed that has violations, and also if the seeds together miss a feature.
     *
     * @param kept seeds that have found a bug
     */
    static void check(SimulatedWorkers.Language language, int count, LongStream kept) {
        Long only = Long.getLong("ftq.seed");
        if (only != null) {
            WorkerHistory history = new WorkerSimulation(only).run(language);
            System.out.println(history.trace());
            assertThat(history.violations()).as("seed %d", only).isEmpty();
            return;
        }
        List<String> failed = new ArrayList<>();
        Set<Object> reached = new HashSet<>();
        for (long seed : LongStream.concat(kept, LongStream.of(Tier.seeds(count)))
                .distinct()
                .toArray()) {
            WorkerSimulation simulation = new WorkerSimulation(seed);
            WorkerHistory history = simulation.run(language);
            if (!history.violations().isEmpty()) {
                failed.add("\n-Dftq.seed=" + seed + ": " + history.violations());
            }
            reached.add(simulation.conditions().groups());
            reached.add(simulation.conditions().network());
            reached.add(simulation.lazyRequests() > 0 ? "lazy" : "");
            for (WorkerHistory.Delivery delivery : history.deliveries()) {
                reached.addAll(delivery.ends());
                reached.add(delivery.effects().isEmpty() ? "" : "once");
            }
        }
        assertThat(failed).as("%d seeds with violations", failed.size()).isEmpty();
        assertThat(reached)
                .as("what the seeds have reached")
                .containsAll(WorkerHistory.ENDS)
                .containsAll(List.of(WorkerSimulation.Groups.values()))
                .containsAll(List.of(WorkerSimulation.Network.values()))
                .contains("lazy", "once");
    }
}
