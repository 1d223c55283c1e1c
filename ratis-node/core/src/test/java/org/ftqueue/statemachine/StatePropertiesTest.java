package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine.Frozen;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What snapshots rely on, for every state machine, command and level. One seed in five reaches the size limits. */
@Slow
class StatePropertiesTest {
    /** 10, and 100 with {@code -Pfull}. */
    private static final int SEEDS = Math.min(100, Integer.getInteger("ftq.sim.seeds", 500) / 50);

    private static final int ENTRIES = 600;

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(3, SEEDS)));
    }

    /** One seed in three stays at the second level, as a cluster does that was not upgraded. */
    private static Workload workload(long seed) {
        Dice options = new Dice(seed);
        return new Workload(seed, options.oneOf(Level.SECOND, Level.NEWEST, Level.NEWEST), options.percent(20));
    }

    @Test
    void everyKindOfCommandIsApplied() {
        Set<Class<?>> applied = new HashSet<>();
        List<Class<?>> all = Stream.of(QueueCommand.class, ChatCommand.class, AccessCommand.class)
                .flatMap(StatePropertiesTest::kinds)
                .distinct()
                .toList();
        // Each seed makes half of the kinds rare, so only the seeds of -Pfull must have all.
        LongStream.of(Tier.seeds(100))
                .takeWhile(seed -> !applied.containsAll(all))
                .forEach(seed -> {
                    Workload workload = new Workload(seed);
                    workload.entries(ENTRIES);
                    applied.addAll(workload.applied);
                });
        assertThat(applied).containsExactlyInAnyOrderElementsOf(all);
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(StatePropertiesTest::kinds)
                : Stream.of(type);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFrozenStateThatIsWrittenLateEqualsTheOneWrittenAtOnce(long seed) {
        Random random = new Random(seed);
        Rig rig = new Rig();
        List<Frozen> frozen = new ArrayList<>();
        List<byte[]> atOnce = new ArrayList<>();
        for (OrderedEntry entry : workload(seed).entries(ENTRIES)) {
            rig.deliver(entry);
            // Not after each entry: a freeze makes the next change work on a copy, which would hide what is shared.
            if (random.nextInt(8) == 0) {
                frozen.add(rig.host.freeze());
                atOnce.add(digest(frozen.get(frozen.size() - 1)));
            }
        }
        for (int i = 0; i < frozen.size(); i++) {
            assertThat(digest(frozen.get(i)))
                    .as("seed %s, frozen at entry %s", seed, frozen.get(i).index())
                    .isEqualTo(atOnce.get(i));
        }
    }

    /** A second replica starts again from its own snapshot at random entries; the first never freezes until the end. */
    @ParameterizedTest
    @MethodSource("seeds")
    void restoringAtAnyEntryAndReplayingEqualsTheStraightRun(long seed) throws IOException {
        Random random = new Random(seed);
        Rig straight = new Rig();
        Rig restarted = new Rig();
        for (OrderedEntry entry : workload(seed).entries(ENTRIES)) {
            if (random.nextInt(6) == 0) {
                restarted = Rig.restored(restarted.snapshot());
                assertThat(restarted.host.nextDueNanos()).isEqualTo(straight.host.nextDueNanos());
            }
            assertThat(Rig.comparable(restarted.deliver(entry)))
                    .as("seed %s, entry %s", seed, entry.index())
                    .isEqualTo(Rig.comparable(straight.deliver(entry)));
        }
        assertThat(digest(restarted.host.freeze())).as("seed %s", seed).isEqualTo(digest(straight.host.freeze()));
    }

    private static byte[] digest(Frozen frozen) {
        return DigestChain.sha256().digest(Rig.write(frozen));
    }
}
