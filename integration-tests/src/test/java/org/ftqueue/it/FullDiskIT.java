package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.FileUtils;
import org.awaitility.Awaitility;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes, each with a disk of its own that can be filled. */
@NeedsRoot
@Tag("release")
class FullDiskIT {
    private static final int DISK_MEBIBYTES = 48;
    private static final QueueRef QUEUE = QueueRef.of(Label.of("big"));
    private static final byte[] LARGE = new byte[256 << 10];
    private static final int SNAPSHOT_EVERY = 200;
    private static final long KEPT_FREE_BYTES = 6 << 20;
    private static final int HARDLY_ANY_KIBIBYTES = 2048;

    /** Below half of what is kept free, a follower accepts no entries while the others commit without it. */
    private static final int FOR_ENTRIES_KIBIBYTES = 4096;

    private static final int SMALLER_KIBIBYTES = 12 << 10;
    private static final int FILL_BYTES = 2 << 20;
    private static final int HALTED = 74;
    private static final int REFUSED = 7;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(ClusterSpec.ofThree()
            .withSmallDisks(DISK_MEBIBYTES)
            .withItemMemory(0)
            .withSnapshotEvery(SNAPSHOT_EVERY));

    /** Large items are pushed until they are refused, and popped until they are accepted again. Nobody dies. */
    @Test
    void writesAreRefusedBeforeTheDiskIsFullAndPopsMakeRoom() {
        SCENARIO.recordingClient().perform(new Operation.Create("big")).join();
        FtqClient client = SCENARIO.client();
        int pushed = 0;
        Outcome last;
        while ((last = push(client)) instanceof Outcome.Applied) {
            pushed++;
        }

        assertThat(last).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE);
            // The disks fill together, so those of the followers may be first.
            assertThat(refusal.hint())
                    .containsAnyOf(
                            "MiB of free disk space and needs a reserve of ",
                            "no majority of the nodes has free disk space");
        });
        Outcome.Applied size = applied(client.read(new QueueCommand.Query.Size(QUEUE)));
        assertThat(QueueReplies.decodeNumber(size.reply())).isEqualTo(pushed);
        for (int i = 0; i < pushed; i++) {
            pop(client);
        }
        // Nobody writes any more, so no entry makes a snapshot due.
        TestCluster cluster = SCENARIO.cluster();
        Awaitility.await("the space of the snapshots and the log to be free")
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> cluster.smallDisk(node).freeBytes() >= 2 * KEPT_FREE_BYTES));
        Awaitility.await("room again").until(() -> push(client) instanceof Outcome.Applied);
        pop(client);
        cluster.assertNoneDied();
    }

    /** What takes its disk is a snapshot of large items that are gone by now, and nobody writes any more. */
    @Test
    @Tag("hunt")
    void aFollowerWithHardlyAnyRoomMakesSome() {
        TestCluster cluster = SCENARIO.cluster();
        SCENARIO.recordingClient().perform(new Operation.Create("big")).join();
        FtqClient client = SCENARIO.client();
        // Two small snapshots, and then two of several MiB.
        writeLittle(client, 2 * SNAPSHOT_EVERY);
        for (int i = 0; i < 40; i++) {
            assertThat(push(client)).isInstanceOf(Outcome.Applied.class);
        }
        NodeId full = cluster.followers().get(0);
        cluster.smallDisk(full).leaveFreeOfPresentSpace(HARDLY_ANY_KIBIBYTES);
        Awaitility.await(full + " to delete its older snapshot and log")
                .until(() -> cluster.smallDisk(full).freeBytes() > KEPT_FREE_BYTES);
        int before = cluster.log(full).length();
        cluster.smallDisk(full).leaveFree(FOR_ENTRIES_KIBIBYTES);
        writeLittle(client, SNAPSHOT_EVERY);
        Awaitility.await("a snapshot without room")
                .until(() -> cluster.log(full).substring(before).contains("does not fit"));
        cluster.smallDisk(full).leaveFree(FOR_ENTRIES_KIBIBYTES);

        for (int i = 0; i < 40; i++) {
            pop(client);
        }

        Awaitility.await(full + " to make room")
                .until(() -> cluster.smallDisk(full).freeBytes() > KEPT_FREE_BYTES);
        cluster.smallDisk(full).giveBack();
        SCENARIO.conclude();
    }

    private static void writeLittle(FtqClient client, int entries) {
        for (int i = 0; i < entries; i++) {
            client.submit(new QueueCommand.Push(QueueRef.of(1_000_000), List.of(new byte[1])))
                    .join();
        }
    }

    private static void pop(FtqClient client) {
        applied(client.submit(new QueueCommand.Pop(QUEUE, 1, false)));
    }

    private static Outcome push(FtqClient client) {
        return client.submit(new QueueCommand.Push(QUEUE, List.of(LARGE)))
                .join()
                .outcome();
    }

    private static Outcome.Applied applied(CompletableFuture<Answer> answer) {
        Outcome outcome = answer.join().outcome();
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }

    /** The others have room, so they go on. */
    @Test
    @Tag("hunt")
    void aFollowerWhoseLogCannotBeWrittenEnds() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        NodeId full = cluster.followers().get(0);
        // Until then it writes down whom it has met, and would end because of that.
        Awaitility.await(full + " to have met the others")
                .until(() -> cluster.log(full).split(" has met ").length
                        == cluster.nodes().size());
        // It frees files where it can, so somebody else has to take those too.
        for (int i = 0; i < 100 && !cluster.hasExited(full); i++) {
            cluster.smallDisk(full).allowNoMoreFiles();
            awaitRoomOnAllBut(full);
            fillLog();
        }

        assertThat(cluster.awaitEnded(full)).isEqualTo(HALTED);

        assertThat(cluster.log(full)).contains("node " + full + " halts: ").contains("No space left on device");
        SCENARIO.recorder().awaitFurtherAnswers(100);
        cluster.smallDisk(full).allowMoreFiles();
        cluster.smallDisk(full).leaveFree(0);
        assertRefusesToStart(full, "0 MiB of free disk space");
        cluster.smallDisk(full).giveBack();
        load.finish();
        SCENARIO.conclude();
    }

    /** There are no chunks: log and snapshots fill the disk. With the other follower down, the majority needs this one. */
    @Test
    void pushesAreRefusedBeforeTheSmallerDiskOfANeededFollowerIsFull() {
        TestCluster cluster = SCENARIO.cluster();
        SCENARIO.recordingClient().perform(new Operation.Create("big")).join();
        FtqClient client = SCENARIO.client();
        List<NodeId> followers = cluster.followers();
        cluster.kill(followers.get(1));
        cluster.smallDisk(followers.get(0)).leaveFree(SMALLER_KIBIBYTES);
        int pushed = 0;
        Outcome last;
        while ((last = push(client)) instanceof Outcome.Applied) {
            pushed++;
        }

        assertThat(last)
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.NO_SPACE));
        for (int i = 0; i < pushed; i++) {
            pop(client);
        }
        cluster.assertNoneDied();
        cluster.smallDisk(followers.get(0)).giveBack();
        cluster.restart(followers.get(1));
        cluster.awaitCaughtUp(followers.get(1));
        awaitRoomOnAllBut(followers.get(1));
    }

    /** It has bytes, so it refuses nothing, but its next segment cannot be created. Another leads on. */
    @Test
    void aLeaderWhoseLogCannotBeWrittenEndsAndAcknowledgesNothingMore() {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        NodeId leader = cluster.awaitLeader();
        cluster.smallDisk(leader).allowNoMoreFiles();
        fillLog();

        assertThat(cluster.awaitEnded(leader)).isEqualTo(HALTED);

        assertThat(cluster.log(leader)).contains("No space left on device");
        SCENARIO.recorder().awaitFurtherAnswers(100);
        cluster.smallDisk(leader).allowMoreFiles();
        load.finish();
        SCENARIO.conclude();
    }

    @Test
    void aNodeWhoseDirectoryIsGoneOrReadOnlySaysSo() throws IOException {
        TestCluster cluster = SCENARIO.cluster();
        NodeId node = cluster.followers().get(0);
        Path raft = cluster.dataOf(node).resolve("raft");
        Path away = cluster.dataOf(node).resolve("away");
        Path group = RaftDirectory.in(raft).get(0).root();
        Files.move(raft, away);
        // As a snapshot from the leader does.
        Files.createDirectories(group.resolve("tmp"));

        assertThat(cluster.awaitEnded(node)).isEqualTo(HALTED);

        assertThat(cluster.log(node)).contains("halts: " + group.resolve("current") + " is gone");
        FileUtils.deleteFully(raft);
        Files.move(away, raft);
        cluster.smallDisk(node).readOnly();
        assertRefusesToStart(node, "Read-only file system");
        cluster.smallDisk(node).writable();
        SCENARIO.conclude();
    }

    /** Their logs may be long from before, until the next snapshot, and a leader with little room refuses to add. */
    private static void awaitRoomOnAllBut(NodeId full) {
        TestCluster cluster = SCENARIO.cluster();
        Awaitility.await("room on the nodes beside " + full)
                .until(() -> cluster.nodes().stream()
                        .filter(node -> !node.equals(full))
                        .allMatch(node -> cluster.smallDisk(node).freeBytes() > KEPT_FREE_BYTES + 2 * FILL_BYTES));
        QueueCommand probe = new QueueCommand.Push(QueueRef.of(1_000_000), List.of(new byte[1]));
        FtqClient client = SCENARIO.client();
        Awaitility.await("the leader to hear of it")
                .until(() -> !(client.submit(probe).join().outcome() instanceof Outcome.Rejected refusal
                        && refusal.reason() == Reason.NO_SPACE));
    }

    /** What is refused because there is no such queue stands in the log all the same. */
    private static void fillLog() {
        FtqClient client = SCENARIO.client();
        QueueCommand push = new QueueCommand.Push(QueueRef.of(1_000_000), List.of(LARGE));
        for (int i = 0; i < FILL_BYTES / LARGE.length; i++) {
            assertThat(client.submit(push).join().outcome())
                    .isInstanceOfSatisfying(
                            Outcome.Rejected.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(Reason.NO_SUCH_QUEUE));
        }
    }

    private static void assertRefusesToStart(NodeId node, String why) {
        TestCluster cluster = SCENARIO.cluster();
        int before = cluster.log(node).length();
        cluster.restart(node);
        assertThat(cluster.awaitEnded(node)).isEqualTo(REFUSED);
        assertThat(cluster.log(node).substring(before)).contains(why);
    }
}
