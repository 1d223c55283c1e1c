package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.configuration;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower takes those for members that the newest configuration in its log names, whatever order its leaders sent it in. */
@Timeout(Waits.TEST_SECONDS)
class MembersInLogTest {
    private static final String ALL = "n1 n2 n3";

    @TempDir
    Path directory;

    private TestServer follower;
    private PlayedPeers peers;

    @BeforeEach
    void start() throws Exception {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        follower = TestServer.start(
                RaftConfig.DEFAULT, nodes.get(1), nodes, directory, new BaseStateMachine(), TestServer.NEVER_MILLIS);
        peers = new PlayedPeers(follower.division(), true);
    }

    @AfterEach
    void stop() throws Exception {
        follower.close();
    }

    /** As when a leader was killed, had written what nobody else got, and comes back after the members were changed. */
    @Test
    void thatComeInThePlaceOfWhatALostLeaderWrote() throws Exception {
        receive(1, entry(1, 0), entry(1, 1), entry(1, 2));

        receive(2, configuration(2, 1, ALL), entry(2, 2), configuration(2, 3, "n1 n2"), entry(2, 4));

        assertThat(peers.members()).isEqualTo("n1 n2");
    }

    /** As when a connection broke: the leader begins again with what was not confirmed, and may get no further. */
    @Test
    void thatCameBeforeEarlierEntriesCameAgain() throws Exception {
        receive(1, entry(1, 0), entry(1, 1), configuration(1, 2, "n1 n2"));

        receive(1, entry(1, 0), entry(1, 1));

        assertThat(peers.members()).isEqualTo("n1 n2");
    }

    /** Those were never agreed to. */
    @Test
    void notThoseThatTheLogHasNoMore() throws Exception {
        receive(1, entry(1, 0), configuration(1, 1, "n1 n2"), entry(1, 2), configuration(1, 3, "n2"));

        receive(2, entry(2, 1));

        assertThat(peers.members()).isEqualTo(ALL);
    }

    // ---- what a leader does

    private void receive(long term, LogEntryProto... entries) throws Exception {
        long first = entries[0].getIndex();
        TermIndex previous = first == 0 ? null : TermIndex.valueOf(1, first - 1);
        assertThat(peers.append("n1", term, previous, entries).get()).isEqualTo(AppendResult.SUCCESS);
        assertThat(peers.violations()).isEmpty();
    }
}
