package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.NumberedQueue;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with a backlog crashes at each step of its first spill and of a snapshot, and starts again from what is left. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class BacklogRestartTest {
    private static final int MEMORY_BYTES = 16 << 10;

    private final Random random = new Random(Tier.seedOr(1));
    private final List<Crash> crashes = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private int starts;

    /** What was stored, and the state after its last entry. */
    private record Crash(CrashImage image, ReplicatedStateMachine.Frozen state) {}

    @Test
    void aPowerCutAtAnyStepOfTheFirstSpillAfterTheUpgradeLosesNothing() throws IOException {
        long atLevelTwo = upgrade();

        Set<Long> startedFrom = new HashSet<>();
        for (Crash crash : crashes) {
            try (PlayedNode node = restart(crash.image().afterPowerCut(random), crash.state())) {
                startedFrom.add(node.startedFrom);
                drain(node, 5, 70);
            }
        }
        assertThat(startedFrom)
                .as("the last snapshot of level 2, and the first of level 3")
                .hasSize(2)
                .contains(atLevelTwo);
    }

    /** The replay finds chunks that the killed process never forced, and does not write them again. */
    @Test
    void aFirstSpillThatWasKilledIsDurableWithTheNextSnapshot() throws IOException {
        upgrade();
        crashes.removeIf(crash -> !crash.image().moment().startsWith("force"));

        assertThat(crashes).isNotEmpty();
        for (Crash crash : crashes) {
            try (PlayedNode node = restart(crash.image(), crash.state())) {
                node.snapshot();
                CrashImage cut =
                        node.image("the snapshot after " + crash.image().moment());
                try (PlayedNode again = restart(cut.afterPowerCut(random), node.leader.replica.freeze())) {
                    drain(again, 5, 70);
                }
            }
        }
    }

    @Test
    void aPowerCutBetweenSnapshotPurgeAndDeletionLosesNothing() throws IOException {
        thirdSnapshot(false);

        for (Crash crash : crashes) {
            try (PlayedNode node = restart(crash.image().afterPowerCut(random), crash.state())) {
                drain(node, 40, 100);
            }
        }
    }

    @Test
    void aPopFromDiskGetsItsAnswerAgainAfterTwoSnapshotsAndAPowerCut() throws IOException {
        try (PlayedNode node = start(CrashImage.empty())) {
            NumberedQueue items = NumberedQueue.found(node.leader::order, Level.THIRD, MEMORY_BYTES);
            items.push(0, 100);
            List<ChunkName> chunks = node.leader.replica.freeze().chunks().names();
            SessionId session = new SessionId(((Outcome.Applied) node.leader.order(Envelope.open())).position());
            Envelope pop = Envelope.command(
                    Machine.QUEUE,
                    new RequestId(session, 1),
                    0,
                    QueueOps.encode(new QueueCommand.Pop(QueueRef.of(1), 10, false)));
            byte[] first = ((Outcome.Applied) node.leader.order(pop)).reply();
            items.drain(10, 100);
            node.snapshot();
            items.push(100, 101);
            node.snapshot();

            try (PlayedNode again =
                    restart(node.image("two snapshots").afterPowerCut(random), node.leader.replica.freeze())) {
                assertThat(chunks)
                        .isNotEmpty()
                        .noneMatch(again.leader.replica.freeze().chunks().names()::contains);
                assertThat(((Outcome.Applied) again.leader.order(pop)).reply()).isEqualTo(first);
            }
        }
    }

    @Test
    void afterThatPowerCutTheOlderSnapshotReplacesADamagedNewestOne() throws IOException {
        thirdSnapshot(false);
        restartWithDamagedSnapshots();
    }

    @Test
    void theOlderSnapshotAlsoReplacesADamagedOneIfChunksGoBeforeThePurge() throws IOException {
        thirdSnapshot(true);
        restartWithDamagedSnapshots();
    }

    /** Notes the crashes from the upgrade through the next snapshot. Returns the index of the last snapshot before it. */
    private long upgrade() throws IOException {
        try (PlayedNode node = start(CrashImage.empty())) {
            NumberedQueue items = NumberedQueue.found(node.leader::order, Level.SECOND, MEMORY_BYTES);
            items.push(0, 30);
            node.snapshot();
            items.push(30, 60);
            node.snapshot();
            long atLevelTwo = node.leader.replica.deliveredIndex();
            items.push(60, 70);
            items.pop(0, 5);
            assertThat(node.chunks.isEmpty()).isTrue();

            watch(node);
            node.leader.order(Rig.raiseLevel(Level.THIRD));
            node.snapshot();

            assertThat(moments()).contains("entry", "create", "write", "force", "forceDirectory");
            return atLevelTwo;
        }
    }

    /** Notes the crashes during a snapshot that frees chunks and log. The items from 40 to 100 are left. */
    private void thirdSnapshot(boolean deletesBeforePurge) throws IOException {
        try (PlayedNode node = start(CrashImage.empty())) {
            node.deletesBeforePurge = deletesBeforePurge;
            NumberedQueue items = NumberedQueue.found(node.leader::order, Level.THIRD, MEMORY_BYTES);
            items.push(0, 60);
            node.snapshot();
            items.pop(0, 25);
            items.push(60, 80);
            node.snapshot();
            items.pop(25, 40);
            items.push(80, 100);

            watch(node);
            node.snapshot();

            assertThat(moments()).contains("force", "delete");
            assertThat(crashes.stream().map(crash -> crash.image().purged()).distinct())
                    .hasSize(2);
        }
    }

    private void restartWithDamagedSnapshots() throws IOException {
        for (Crash crash : crashes) {
            CrashImage cut = crash.image().afterPowerCut(random);
            String prefix = "snapshot." + CrashImage.TERM + "_";
            long newest = cut.snapshots().keySet().stream()
                    .filter(name -> name.startsWith(prefix) && !name.endsWith(".md5"))
                    .mapToLong(name -> Long.parseLong(name.substring(prefix.length())))
                    .max()
                    .orElseThrow();
            byte[] damaged = cut.snapshots().get(prefix + newest).clone();
            damaged[random.nextInt(damaged.length)] ^= 1;
            Map<String, byte[]> files = new TreeMap<>(cut.snapshots());
            files.put(prefix + newest, damaged);

            try (PlayedNode node =
                    restart(new CrashImage(cut.moment(), cut.disk(), files, cut.log(), cut.purged()), crash.state())) {
                assertThat(node.startedFrom).as(cut.moment()).isBetween(1L, newest - 1);
                drain(node, 40, 100);
            }
        }
    }

    private void watch(PlayedNode node) {
        node.watch(image -> crashes.add(new Crash(image, node.leader.replica.freeze())));
    }

    private List<String> moments() {
        return crashes.stream()
                .map(crash -> crash.image().moment().split(" ", -1)[0])
                .toList();
    }

    private PlayedNode start(CrashImage image) throws IOException {
        return new PlayedNode(directory.resolve("start-" + starts++), image, MEMORY_BYTES);
    }

    /** Fails unless the node comes back with this state, byte for byte: that includes the digest of all entries and answers. */
    private PlayedNode restart(CrashImage image, ReplicatedStateMachine.Frozen expected) throws IOException {
        PlayedNode node = start(image);
        ReplicatedStateMachine.Frozen state = node.leader.replica.freeze();
        assertThat(state.contentDigest()).as(image.moment()).isEqualTo(expected.contentDigest());
        assertThat(Arrays.mismatch(bytes(state), bytes(expected)))
                .as(image.moment())
                .isEqualTo(-1);
        assertThat(state.chunks().names()).as(image.moment()).allMatch(node.chunks::has);
        return node;
    }

    private static byte[] bytes(ReplicatedStateMachine.Frozen state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state.writeTo(out);
        return out.toByteArray();
    }

    private static void drain(PlayedNode node, int from, int to) {
        new NumberedQueue(node.leader::order, MEMORY_BYTES).drain(from, to);
    }
}
