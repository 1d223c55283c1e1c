package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk that hangs does not fill the heap, and a node that was away does not delay an election. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class TransportLimitsTest {
    @TempDir
    Path directory;

    private final List<NodeConfig> nodes = List.of(TestServer.node("n1"), TestServer.node("n2"));

    @ParameterizedTest
    @CsvSource({"1048576, 32", "1, 256"})
    void aFollowerWhoseDiskHangsRefusesFurtherEntries(int bytes, int mayWait) throws Exception {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(1);
        entry.getStateMachineLogEntryBuilder()
                .setClientId(TestServer.CLIENT.toByteString())
                .setLogData(ByteString.copyFrom(new byte[bytes]));
        try (TestServer follower = start(0, false, TestServer.onDisk(() -> disk))) {
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            List<CompletableFuture<AppendResult>> waiting = new ArrayList<>();
            try {
                for (int i = 0; i < mayWait; i++) {
                    waiting.add(peers.append("n2", 1, null, entry.build()));
                }
                assertThat(peers.append("n2", 1, null, entry.build())).isCompletedExceptionally();
                assertThat(peers.heartbeat("n2", 1, null, -1).get()).isEqualTo(AppendResult.SUCCESS);
            } finally {
                disk.complete(null);
            }

            assertThat(waiting).allMatch(reply -> reply.join() == AppendResult.SUCCESS);
            assertThat(peers.append("n2", 1, null, entry.build()).get()).isEqualTo(AppendResult.SUCCESS);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstVoteRequestAfterANodeReturnsReachesIt(boolean throughGrpc) throws Exception {
        try (TestServer candidate = start(0, throughGrpc, new BaseStateMachine())) {
            assertThatThrownBy(() -> candidate.askForPreVote("n1", "n2")).hasStackTraceContaining("refused");

            try (TestServer voter = start(1, throughGrpc, new BaseStateMachine())) {
                assertThat(candidate.askForPreVote("n1", voter.ratis().getId().toString()))
                        .isTrue();
            }
        }
    }

    private TestServer start(int node, boolean throughGrpc, StateMachine machine) throws IOException {
        return TestServer.start(
                TestServer.patient(1, throughGrpc),
                nodes.get(node),
                nodes,
                directory.resolve("node" + node),
                machine,
                TestServer.NEVER_MILLIS);
    }
}
