package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.DistantLink;
import org.ftqueue.ordering.raft.rpc.PlayedLeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader sends entries to its only follower, a distant one, without waiting for the replies to earlier ones. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class DistantFollowerTest {
    /** No heartbeat and no timeout comes between the steps of a test. */
    private static final RaftConfig CONFIG = TestServer.patient(1, false);

    @TempDir
    Path directory;

    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);
    private int followerPort;
    private DistantLink link;
    private TestServer leader;
    private TestServer follower;

    @BeforeEach
    void start() throws Exception {
        NodeConfig n1 = TestServer.node("n1");
        NodeConfig n2 = TestServer.node("n2");
        followerPort = n2.raftPort();
        link = new DistantLink(followerPort);
        List<NodeConfig> nodes = List.of(n1, new NodeConfig(n2.id(), "127.0.0.1", link.port(), 1));
        follower = TestServer.start(
                CONFIG, n2, nodes, directory.resolve("n2"), TestServer.onDisk(() -> disk), TestServer.NEVER_MILLIS);
        leader = TestServer.start(
                CONFIG, n1, nodes, directory.resolve("n1"), new BaseStateMachine(), TestServer.SOON_MILLIS);
        leader.awaitLeading();
        assertThat(leader.write("first").get()).isTrue();
        // Then no heartbeat with the commit index is in flight or still to come.
        await().until(() ->
                leader.division().getCommitInfos().stream().allMatch(node -> node.getCommitIndex() == lastIndex()));
    }

    @AfterEach
    void stop() throws IOException {
        disk.complete(null);
        link.passAnswers();
        leader.close();
        follower.close();
        link.close();
    }

    private long lastIndex() {
        try {
            return leader.division().getRaftLog().getNextIndex() - 1;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes two entries, the second when the first is on the link. */
    private List<CompletableFuture<Boolean>> writeInTwoAppends() throws IOException {
        List<CompletableFuture<Boolean>> committed = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            int before = link.appendsWithEntries();
            committed.add(leader.write("entry " + i));
            await().until(() -> link.appendsWithEntries() > before);
        }
        return committed;
    }

    private void assertSameLogs() throws IOException {
        RaftLog own = leader.division().getRaftLog();
        RaftLog copy = follower.division().getRaftLog();
        assertThat(copy.getFlushIndex()).isEqualTo(lastIndex());
        for (long index = 0; index <= lastIndex(); index++) {
            assertThat(copy.get(index)).isEqualTo(own.get(index));
        }
    }

    @Test
    void entriesInFlightAreCommittedOnlyWithTheirReplies() throws Exception {
        link.holdAnswers();
        List<CompletableFuture<Boolean>> committed = writeInTwoAppends();
        await().until(() -> follower.division().getRaftLog().getFlushIndex() == lastIndex());
        assertThat(committed).noneMatch(CompletableFuture::isDone);

        link.passAnswers();
        assertThat(committed).allMatch(CompletableFuture::join);
        assertSameLogs();
    }

    @Test
    void theFollowerTakesTheSecondAppendWhenTheFirstIsOnDisk() throws Exception {
        disk = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> committed = writeInTwoAppends();
        await().until(() -> follower.division().getRaftLog().getNextIndex() >= lastIndex());
        assertThat(follower.division().getRaftLog().getNextIndex()).isEqualTo(lastIndex());
        assertThat(committed).noneMatch(CompletableFuture::isDone);

        disk.complete(null);
        assertThat(committed).allMatch(CompletableFuture::join);
        assertSameLogs();
    }

    @Test
    void entriesInFlightOnABrokenConnectionAreSentAgain() throws Exception {
        disk = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> committed = writeInTwoAppends();
        int before = link.appendsWithEntries();
        link.breakConnections();
        await().until(() -> link.appendsWithEntries() > before);
        committed.add(leader.write("after"));
        assertThat(committed).noneMatch(CompletableFuture::isDone);

        disk.complete(null);
        assertThat(committed).allMatch(CompletableFuture::join);
        assertSameLogs();
    }

    /** Stepping down holds the monitor and waits for the appenders to end. */
    @Test
    void anAppenderThatHearsOfANewTermDoesNotWaitForTheMonitor() throws Exception {
        RaftServer.Division deposed = leader.division();
        long term = deposed.getInfo().getCurrentTerm();
        RaftPeerId next = RaftPeers.id(new NodeId("n3"), 1);
        synchronized (deposed) {
            try (PlayedLeader successor = PlayedLeader.connect(
                    false,
                    followerPort,
                    TestServer.GROUP,
                    next,
                    follower.ratis().getId())) {
                successor.append(term + 1, null, List.of()).get();
            }
            int before = link.appendsWithEntries();
            var unused = leader.write("late");
            await().until(() -> link.appendsWithEntries() > before + 1);
        }
        await().until(() -> deposed.getInfo().getCurrentTerm() > term);
    }

    /** It would reply out of order, and from two threads at once. */
    @Test
    void aFollowerThatWentBackToAnOlderVersionGetsOneAppendAtATime() throws Exception {
        link.rollBackFollower();
        List<CompletableFuture<Boolean>> committed = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            int before = link.appendsWithEntries();
            committed.add(leader.write("entry " + i));
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> link.appendsWithEntries() > before);
        }
        assertThat(committed).allMatch(CompletableFuture::join);
        assertThat(link.mostInFlight()).isOne();
        assertSameLogs();
    }
}
