package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower takes those for members that the newest configuration in its log names, whatever order its leaders sent it in. */
@Timeout(60)
class MembersInLogTest {
    private static final String ALL = "n1 n2 n3";

    @TempDir
    Path directory;

    private TestServer follower;
    private List<RaftPeer> founders;

    @BeforeEach
    void start() throws Exception {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        follower = TestServer.start(
                RaftConfig.DEFAULT, nodes.get(1), nodes, directory, new BaseStateMachine(), TestServer.NEVER_MILLIS);
        founders = List.copyOf(follower.division().getGroup().getPeers());
    }

    @AfterEach
    void stop() throws Exception {
        follower.close();
    }

    /** As when a leader was killed, had written what nobody else got, and comes back after the members were changed. */
    @Test
    void thatComeInThePlaceOfWhatALostLeaderWrote() throws Exception {
        receive(1, other(1, 0), other(1, 1), other(1, 2));

        receive(2, members(2, 1, ALL), other(2, 2), members(2, 3, "n1 n2"), other(2, 4));

        assertThat(members()).isEqualTo("n1 n2");
    }

    /** As when a connection broke: the leader begins again with what was not confirmed, and may get no further. */
    @Test
    void thatCameBeforeEarlierEntriesCameAgain() throws Exception {
        receive(1, other(1, 0), other(1, 1), members(1, 2, "n1 n2"));

        receive(1, other(1, 0), other(1, 1));

        assertThat(members()).isEqualTo("n1 n2");
    }

    /** Those were never agreed to. */
    @Test
    void notThoseThatTheLogHasNoMore() throws Exception {
        receive(1, other(1, 0), members(1, 1, "n1 n2"), other(1, 2), members(1, 3, "n2"));

        receive(2, other(2, 1));

        assertThat(members()).isEqualTo(ALL);
    }

    // ---- what a leader does

    private void receive(long term, LogEntryProto... entries) throws Exception {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeers.id(new NodeId("n1"), 1).toByteString())
                .setReplyId(follower.ratis().getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(TestServer.GROUP))
                .setCallId(entries[0].getIndex());
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header)
                .setLeaderTerm(term)
                .addAllEntries(Arrays.asList(entries))
                .setLeaderCommit(-1);
        if (entries[0].getIndex() > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(entries[0].getIndex() - 1));
        }
        AppendEntriesReplyProto reply = ((RaftServerAsynchronousProtocol) follower.ratis())
                .appendEntriesAsync(request.build())
                .get(30, TimeUnit.SECONDS);
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    private static LogEntryProto other(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(0))
                .build();
    }

    private LogEntryProto members(long term, long index, String ids) {
        List<RaftPeer> peers = new ArrayList<>(founders);
        peers.removeIf(peer -> !List.of(ids.split(" ")).contains(peer.getId().toString()));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder().addAllPeers(ProtoUtils.toRaftPeerProtos(peers)))
                .build();
    }

    private String members() throws Exception {
        return String.join(
                " ",
                follower.division().getRaftConf().getCurrentPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .sorted()
                        .toList());
    }
}
