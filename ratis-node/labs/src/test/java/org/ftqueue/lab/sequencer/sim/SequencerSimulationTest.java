package org.ftqueue.lab.sequencer.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * The core in virtual time: groups of 1 to 7 members, some of which grow and shrink, under loss, duplication, delay,
 * reordering, mutes and pauses, with every rule checked after every event. {@code -Dftq.seed=N} runs one seed, {@code -Dftq.sim.seeds=COUNT} so many.
 */
@Slow
class SequencerSimulationTest {
    private static final int SEEDS = Integer.getInteger("ftq.sim.seeds", 2_000);

    /** What a run must have come across, or it has shown little. */
    private static final List<String> MET =
            List.of("nacks", "repairs", "probes", "busy", "given up", "unknown client", "reply gone", "joined", "left");

    @Test
    void everySeedKeepsEveryRule(TestReporter reporter) {
        Long only = Long.getLong("ftq.seed");
        if (only != null) {
            System.out.println(Conditions.of(only));
            Seeds.trace(only, Build.SHIPPED).forEach(System.out::println);
        }
        Tally tally = new Tally();
        (only == null ? LongStream.of(Tier.seeds(SEEDS)) : LongStream.of(only))
                .forEach(seed -> tally.add(Seeds.run(seed, Build.SHIPPED)));
        reporter.publishEntry(tally.toString());
        if (only == null) {
            assertThat(tally.of("runs")).isEqualTo(SEEDS);
            assertThat(MET)
                    .allSatisfy(what -> assertThat(tally.of(what))
                            .as("%s, of %s", what, tally)
                            .isPositive());
        }
    }

    @Test
    void theSameSeedIsTheSameRun() {
        List<String> once = Seeds.trace(7, Build.SHIPPED);
        assertThat(once).hasSizeGreaterThan(100);
        assertThat(Seeds.trace(7, Build.SHIPPED).equals(once)).isTrue();
    }
}
