package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;

/** Clever code against dumb code, on a bad network: what all members deliver is one list, in which each frame stands once. */
class RandomGroupTest {
    private static final int SEEDS = 300;

    @Test
    void whateverTheNetworkDoesAllMembersDeliverTheSame() {
        for (long seed : Tier.seeds(SEEDS)) {
            assertThat(whatIsWrong(seed)).as("seed %d", seed).isEmpty();
        }
    }

    /** Members that contradict each other halt: that is wrong as well. */
    private static Optional<String> whatIsWrong(long seed) {
        RandomGroup group = new RandomGroup(seed);
        try {
            group.run();
        } catch (IllegalStateException e) {
            return Optional.of(e.getMessage());
        }
        return group.whatIsWrong();
    }
}
