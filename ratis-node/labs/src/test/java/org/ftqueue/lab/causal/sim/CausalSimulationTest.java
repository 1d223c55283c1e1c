package org.ftqueue.lab.causal.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Three to five data centres in virtual time, with delays up to 5 s, cuts and crashes. {@code -Dftq.seed=N} runs one seed,
 * {@code -Dftq.causal.seeds=COUNT} so many.
 */
@Slow
class CausalSimulationTest {
    private static final int SEEDS = Integer.getInteger("ftq.causal.seeds", 2_000);

    /** What the runs must have come across, or they have shown little. */
    private static final List<String> MET =
            List.of("stalls", "crashes", "asked again", "long contexts", "reports", "nearest dependencies");

    @Test
    void everySeedKeepsEveryRule(TestReporter reporter) {
        Long only = Long.getLong("ftq.seed");
        Map<String, Long> tally = new TreeMap<>();
        (only == null ? LongStream.of(Tier.seeds(SEEDS)) : LongStream.of(only))
                .forEach(seed ->
                        Seeds.run(seed, Build.SHIPPED).forEach((what, count) -> tally.merge(what, count, Long::sum)));
        reporter.publishEntry(tally.toString());
        if (only == null) {
            assertThat(tally).containsEntry("runs", (long) SEEDS).containsKeys(MET.toArray(String[]::new));
            assertThat(tally.get("all dependencies")).isGreaterThan(10 * tally.get("nearest dependencies"));
        }
    }

    @Test
    void theSameSeedIsTheSameRun() {
        assertThat(Seeds.run(7, Build.SHIPPED)).isEqualTo(Seeds.run(7, Build.SHIPPED));
    }
}
