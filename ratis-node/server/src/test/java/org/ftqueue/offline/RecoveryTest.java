package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileTree;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.ThreeNodes;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.DamagedTail;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SegmentFile;
import org.ftqueue.statemachine.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What stopped directories tell, and that looking changes nothing. {@code BackupIT} recovers a cluster under load. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class RecoveryTest {
    private static final int PUSHES = 100;

    @TempDir
    Path data;

    private static void assertThatAKnownLossEndsTheMajority(Recovery both) throws IOException {
        Recovery.Survivor behind = both.survivors().get(0);
        RaftDirectory ofNewest = both.newest().log().directory();
        Map<String, Long> known = CommitsFile.read(ofNewest);
        assertThat(both.isOlderCopy(behind)).isFalse();

        CommitsFile.write(ofNewest, Map.of(behind.id().value(), behind.log().index() + 1));

        assertThat(List.of(both.majority(), both.isOlderCopy(behind))).containsExactly(false, true);
        CommitsFile.write(ofNewest, known);
    }

    @Test
    void theNewestLogIsChosenAndReplayedToItsEnd() throws Exception {
        Path one = data.resolve("n1");
        Path two = data.resolve("n2");
        Path three = data.resolve("n3");
        try (ThreeNodes cluster = new ThreeNodes(data, 40).startAll()) {
            FtqClient client = cluster.patientClient();
            QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).get());
            push(client, queue);
            assertThatThrownBy(() -> Recovery.of(List.of(one)))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage("another process uses " + one + "; stop it first");
            cluster.stop(N1);
            push(client, queue);
            cluster.stop(N2);
            assertThat(doubts(two, one)).anyMatch(doubt -> doubt.startsWith("n3 still runs at "));
        }
        assertThat(doubts(two, one, three)).isEmpty();

        try (Recovery alone = Recovery.of(List.of(one))) {
            assertThat(alone.majority()).isFalse();
            assertThat(alone.lost()).containsExactly(N2, N3);
        }
        try (Recovery both = Recovery.of(List.of(one, two))) {
            assertThat(both.majority()).isTrue();
            assertThat(both.lost()).containsExactly(N3);
            assertThatAKnownLossEndsTheMajority(both);
            assertThat(both.newest().id()).isEqualTo(N2);
            assertThat(both.committedIndex())
                    .isBetween(PUSHES / 2L, both.newest().log().index());
            Replica state = new Replica(task -> {});
            both.newest().log().replay(state);
            assertThat(state.figures().items()).isEqualTo(2 * PUSHES);
        }
        aDamagedTailIsLeftOut(two);
        purgedEntriesAreReportedAsDropped(one, two);
        Path foreign = data.resolve("foreign");
        aNodeOfAnotherCluster(foreign);
        assertThatThrownBy(() -> Recovery.of(List.of(three, foreign)))
                .isInstanceOf(NodeStartException.class)
                .hasMessageMatching(".*foreign belongs to cluster .*, and .*n3 to cluster .*");
        assertThatThrownBy(() -> Recovery.of(List.of(three, three)))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("is given twice");

        Object place = Files.readAttributes(three, BasicFileAttributes.class).fileKey();
        Path unfinished = Files.createDirectories(three.resolve("recovering/raft"));
        Recovery.Recovered recovered;
        try (Recovery alone = Recovery.of(List.of(three))) {
            recovered = alone.apply(new UUID(1, 2));
        }
        assertThat(Files.readAttributes(three, BasicFileAttributes.class).fileKey())
                .as("a disk of its own cannot be renamed")
                .isEqualTo(place);
        assertThat(data).isDirectoryNotContaining(file -> file.toString().contains("recover"));
        assertThat(unfinished).doesNotExist();
        assertThat(recovered.kept()).isEqualTo(three.toRealPath().resolve("before-recovery-1"));
        try (StoppedNode before = StoppedNode.open(recovered.kept())) {
            assertThat(before.verify()).extracting(StoppedNode.Part::name).contains("vote", "log");
        }
        assertThat(Files.readString(three.resolve("node.json")))
                .contains(recovered.clusterId().toString());
        try (Recovery again = Recovery.of(List.of(three))) {
            assertThat(again.newest().log().index()).isEqualTo(recovered.index());
            assertThat(again.newest().log().members()).extracting(Member::id).containsExactly(N3);
            assertThat(again.majority()).isTrue();
        }
    }

    @Test
    void aRemovedOrReplacedNodeMakesNoMajority() throws IOException {
        Path one = seed(N1, List.of(member(N1, 1), member(N2, 2)));
        for (NodeId former : List.of(N2, N3)) {
            Path other = seed(former, List.of(member(N1, 1), member(N2, 1), member(N3, 1)));
            try (Recovery recovery = Recovery.of(List.of(one, other))) {
                assertThat(recovery.startable()).containsExactly(N1);
                assertThat(recovery.majority()).isFalse();
                assertThat(recovery.lost()).containsExactly(N2);
            }
        }
    }

    @Test
    void anIdThatIsNotStoredYetComesFromTheLog() throws Exception {
        Path directory = data.resolve("n1");
        try (ThreeNodes cluster = new ThreeNodes(data, 1_000).startAll()) {
            cluster.patientClient().create(Label.of("jobs")).get();
            await().until(() -> NodeIdentity.read(directory).clusterId().isPresent());
        }
        NodeIdentity was = NodeIdentity.read(directory);
        new NodeIdentity(
                        was.cluster(),
                        was.id(),
                        1,
                        Optional.empty(),
                        was.group(),
                        true,
                        true,
                        Set.of(),
                        Level.FIRST,
                        false,
                        Set.of())
                .write(directory);
        try (Recovery recovery = Recovery.of(List.of(directory))) {
            assertThat(was.clusterId()).contains(recovery.newest().clusterId());
        }

        FileTree.delete(directory.resolve("raft"));
        assertThatThrownBy(() -> Recovery.of(List.of(directory))).hasMessageContaining("was never founded");
    }

    private static List<String> doubts(Path... directories) throws IOException {
        try (Recovery recovery = Recovery.of(List.of(directories))) {
            RecoveryPlan.Changes changes =
                    new RecoveryPlan.Changes(OptionalLong.empty(), List.of(Label.of("jobs")), Optional.of(false));
            return new RecoveryPlan(recovery, changes, (state, paused) -> List.of()).doubts();
        }
    }

    private static Member member(NodeId id, int incarnation) {
        return new Member(id, incarnation, new NodeConfig(id, id.value(), 1, 2).endpoints());
    }

    private Path seed(NodeId id, List<Member> members) throws IOException {
        Replica state = new Replica(task -> {});
        state.restore(new ByteArrayInputStream(Golden.bytes("snapshot")));
        state.raiseRestored();
        Path directory = data.resolve(id.value());
        new ClusterSeed("test", new UUID(3, 4), members, state, directories -> {}).writeTo(directory, id);
        return directory;
    }

    private static void purgedEntriesAreReportedAsDropped(Path halted, Path ahead) throws IOException {
        try (Recovery both = Recovery.of(List.of(halted, ahead))) {
            long index = both.survivors().get(0).log().index();
            String range = index + " to " + both.newest().log().index();
            for (SegmentFile segment : both.newest().log().directory().segments()) {
                Files.delete(segment.path());
            }
            assertThat(String.join("\n", new DroppedEntries(both, index).lines()))
                    .contains("dropped: " + range, "n2 has applied entries " + range, "at least 0");
        }
    }

    private static void aDamagedTailIsLeftOut(Path directory) throws IOException {
        long last;
        Path segment;
        try (Recovery whole = Recovery.of(List.of(directory))) {
            last = whole.newest().log().index();
            List<SegmentFile> segments = whole.newest().log().directory().segments();
            segment = segments.get(segments.size() - 1).path();
        }
        byte[] tail = new byte[2048];
        Arrays.fill(tail, 0, 8, (byte) 1);
        Arrays.fill(tail, 1536, 2048, (byte) 1);
        Files.write(segment, tail, StandardOpenOption.APPEND);
        try (Recovery torn = Recovery.of(List.of(directory))) {
            assertThat(torn.newest().log().index()).isEqualTo(last);
            assertThat(torn.newest().log().tail()).map(DamagedTail::first).contains(last + 1);
            Replica state = new Replica(task -> {});
            torn.newest().log().replay(state);
            assertThat(state.figures().items()).isEqualTo(2 * PUSHES);
        }
    }

    private static void push(FtqClient client, QueueRef queue) throws Exception {
        for (int i = 0; i < PUSHES; i++) {
            client.push(queue, List.of(Item.of(i))).get();
        }
    }

    private static void aNodeOfAnotherCluster(Path directory) throws IOException {
        Replica state = new Replica(task -> {});
        state.restore(new ByteArrayInputStream(Golden.bytes("snapshot")));
        state.raiseRestored();
        NodeConfig node = new NodeConfig(N1, "h", 1, 2);
        new ClusterSeed("other", new UUID(3, 4), List.of(new Member(N1, 1, node.endpoints())), state, directories -> {})
                .writeTo(directory, N1);
    }
}
