package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedLeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node whose disk is slow acknowledges nothing that is not on it, whatever leaders send meanwhile. The node is real, with the
 * settings of any other; the leaders are played.
 */
@Timeout(Waits.TEST_SECONDS)
@Slow
class SlowDiskTest {
    private static final RaftPeerId SELF = RaftPeers.id(new NodeId("n1"), 1);
    private static final RaftPeerId LEADER = RaftPeers.id(new NodeId("n2"), 1);
    private static final RaftPeerId NEXT_LEADER = RaftPeers.id(new NodeId("n3"), 1);

    @TempDir
    Path directory;

    private final NodeConfig self = TestServer.node("n1");

    /** What the log waits for each time that it forces entries to the disk. */
    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    private TestServer server;

    private void start(boolean throughGrpc, String... members) throws IOException {
        // Nothing is sent to the others, so any address will do.
        List<NodeConfig> nodes = Arrays.stream(members)
                .map(name -> new NodeConfig(new NodeId(name), "127.0.0.1", self.raftPort(), 1))
                .toList();
        int firstElectionMillis = members.length == 1 ? TestServer.SOON_MILLIS : TestServer.NEVER_MILLIS;
        server = TestServer.start(
                TestServer.patient(1, throughGrpc),
                self,
                nodes,
                directory,
                TestServer.onDisk(() -> disk),
                firstElectionMillis);
    }

    @AfterEach
    void stop() throws IOException {
        disk.complete(null);
        server.close();
    }

    private PlayedLeader connect(boolean throughGrpc, RaftPeerId leader) throws IOException {
        return PlayedLeader.connect(throughGrpc, self.raftPort(), TestServer.GROUP, leader, SELF);
    }

    private RaftLog log() throws IOException {
        return server.division().getRaftLog();
    }

    private static List<LogEntryProto> entries(long term, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> {
                    LogEntryProto.Builder entry =
                            LogEntryProto.newBuilder().setTerm(term).setIndex(index);
                    entry.getStateMachineLogEntryBuilder()
                            .setClientId(TestServer.CLIENT.toByteString())
                            .setLogData(ByteString.copyFromUtf8("entry " + index));
                    return entry.build();
                })
                .toList();
    }

    /** As a leader does whose connection broke, and to which more has come meanwhile. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsSentAgainWithMoreBehindItIsWritten(boolean throughGrpc) throws Exception {
        start(throughGrpc, "n1", "n2", "n3");
        disk = new CompletableFuture<>();
        try (PlayedLeader broken = connect(throughGrpc, LEADER)) {
            broken.append(1, null, entries(1, 1));
            broken.append(1, null, List.of()).get();
        }
        try (PlayedLeader leader = connect(throughGrpc, LEADER)) {
            CompletableFuture<AppendEntriesReplyProto> reply = leader.append(1, null, entries(1, 3));
            // Answered at once, and so the entries before it were received.
            leader.append(1, null, List.of()).get();
            assertThat(reply).isNotDone();
            disk.complete(null);

            assertThat(reply.get().getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(reply.get().getNextIndex()).isEqualTo(3);
            assertThat(log().getFlushIndex()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEntryOfTheNextLeaderIsNotTakenForOneOfTheLast(boolean throughGrpc) throws Exception {
        start(throughGrpc, "n1", "n2", "n3");
        disk = new CompletableFuture<>();
        try (PlayedLeader before = connect(throughGrpc, LEADER);
                PlayedLeader leader = connect(throughGrpc, NEXT_LEADER)) {
            CompletableFuture<AppendEntriesReplyProto> outdated = before.append(1, null, entries(1, 1));
            before.append(1, null, List.of()).get();
            CompletableFuture<AppendEntriesReplyProto> reply = leader.append(2, null, entries(2, 1));
            leader.append(2, null, List.of()).get();
            disk.complete(null);

            assertThat(outdated.get().getResult()).isEqualTo(AppendResult.NOT_LEADER);
            assertThat(reply.get().getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(log().getTermIndex(0)).isEqualTo(TermIndex.valueOf(2, 0));
        }
    }

    /** The log of a leader has an entry before its disk has it, and another leader may send the same one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacedLeaderRefusesWhatItHasInMemoryOnly(boolean throughGrpc) throws Exception {
        start(throughGrpc, "n1");
        server.awaitLeading();
        TermIndex previous = log().getLastEntryTermIndex();
        disk = new CompletableFuture<>();
        server.write("entry");
        Awaitility.await().until(() -> log().getLastEntryTermIndex().getIndex() > previous.getIndex());
        List<LogEntryProto> same = List.of(log().get(previous.getIndex() + 1));
        long term = previous.getTerm() + 1;

        try (PlayedLeader leader = connect(throughGrpc, LEADER)) {
            CompletableFuture<AppendEntriesReplyProto> early = leader.append(term, previous, same);
            assertThatThrownBy(early::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("is not on the disk of n1 yet");
        }
        disk.complete(null);
        Awaitility.await().until(() -> log().getFlushIndex() > previous.getIndex());
        try (PlayedLeader leader = connect(throughGrpc, LEADER)) {
            assertThat(leader.append(term, previous, same).get().getResult()).isEqualTo(AppendResult.SUCCESS);
        }
    }
}
