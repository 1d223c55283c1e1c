package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.HeldElection;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The thread of an election goes on after its node has ceased to be that candidate. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class LateElectionTest {
    private static final TermIndex LAST = TermIndex.valueOf(1, 0);

    @TempDir
    Path directory;

    private final List<TestServer> servers = new ArrayList<>();

    /** Starts n1 and n2 of three members, and returns n1. */
    private RaftServer.Division start(boolean throughGrpc) throws IOException {
        List<NodeConfig> nodes =
                Stream.of("n1", "n2", "n3").map(TestServer::node).toList();
        for (NodeConfig node : nodes.subList(0, 2)) {
            servers.add(TestServer.start(
                    TestServer.patient(1, throughGrpc),
                    node,
                    nodes,
                    directory.resolve(node.id().value()),
                    new BaseStateMachine(),
                    TestServer.NEVER_MILLIS));
        }
        return servers.get(0).division();
    }

    @AfterEach
    void stop() throws IOException {
        for (TestServer server : servers) {
            server.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWinnerOfOneTermDoesNotLeadTheNext(boolean throughGrpc) throws Exception {
        RaftServer.Division node = start(throughGrpc);

        leadLate(node);

        assertThat(node.getInfo().isFollower()).isTrue();
        assertThat(node.getRaftLog().getNextIndex()).isZero();
        HeldElection.timeOut(node);
        servers.get(0).awaitLeading();
        assertThat(node.getRaftLog().getTermIndex(0).getTerm()).isGreaterThan(2);
    }

    @Test
    void theOnlyMemberHaltsBeforeItAppends() throws Exception {
        try (ThreeEngines cluster = new ThreeEngines(directory, 1, TestServer.patient(1, false))) {
            NodeId only = new NodeId("n1");
            RaftServer.Division node = cluster.engine(only).division().orElseThrow();

            leadLate(node);

            assertThat(cluster.halted.get(only)).startsWith("Ratis made it leader, but");
            assertThat(node.getRaftLog().getNextIndex()).isZero();
        }
    }

    /** If this fails, Ratis has been fixed. No guard sees a single node with a plain state machine. */
    @Test
    void ratisAloneLeadsTheTermOfAnotherNode() throws Exception {
        NodeConfig only = TestServer.node("n1");
        servers.add(TestServer.start(
                TestServer.patient(1, false),
                only,
                List.of(only),
                directory,
                new BaseStateMachine(),
                TestServer.NEVER_MILLIS));
        RaftServer.Division node = servers.get(0).division();

        leadLate(node);

        assertThat(node.getRaftLog().getTermIndex(0)).isEqualTo(TermIndex.valueOf(2, 0));
    }

    /** The node wins term 1, hears of term 2, and is a candidate again when the first election ends. */
    private static void leadLate(RaftServer.Division node) throws Exception {
        try (HeldElection won = new HeldElection(node, HeldElection.Step.LEAD)) {
            HeldElection.hearOfTerm(node, 2);
            try (HeldElection next = new HeldElection(node, HeldElection.Step.PRE_VOTE)) {
                won.finish();
                next.finish();
            }
        }
    }

    /** Otherwise the earlier thread would raise the term of a leader, whose next entries would have that term. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noElectionIsWonWhileAnEarlierOneCanRaiseTheTerm(boolean throughGrpc) throws Exception {
        RaftServer.Division node = start(throughGrpc);
        try (HeldElection earlier = new HeldElection(node, HeldElection.Step.RAISE_TERM)) {
            HeldElection.hearOfTerm(node, 1);

            new HeldElection(node, HeldElection.Step.PRE_VOTE).finish();

            assertThat(node.getInfo().isFollower()).isTrue();
            assertThat(servers.get(1).division().getInfo().getCurrentTerm()).isZero();
            earlier.finish();
        }
        HeldElection.timeOut(node);
        servers.get(0).awaitLeading();
    }

    @Test
    void nothingIsPromisedWhileAnEarlierElectionCanOverwriteTheVote() throws Exception {
        RaftServer.Division node = start(false);
        PlayedPeers peers = new PlayedPeers(node, true);
        try (HeldElection earlier = new HeldElection(node, HeldElection.Step.RAISE_TERM)) {
            HeldElection.hearOfTerm(node, 1);

            assertThatThrownBy(() -> peers.vote("n3", 2, LAST)).hasMessageContaining("has not ended yet");
            assertThatThrownBy(peers.append("n3", 2, null, PlayedPeers.entry(2, 0))::get)
                    .hasMessageContaining("has not ended yet");
            earlier.finish();
        }
        assertThat(peers.vote("n3", 4, LAST)).isTrue();
    }

    /** The contents are those that a late write leaves, and two writes at once. */
    @ParameterizedTest
    @ValueSource(strings = {"term=1\nvotedFor=n1\n", "term=2\nvotedFor=\n1\n"})
    void anOverwrittenVoteIsStoredAgainBeforeTheReply(String overwritten) throws Exception {
        RaftServer.Division node = start(false);
        Path file =
                node.getRaftStorage().getStorageDir().getCurrentDir().toPath().resolve("raft-meta");
        PlayedPeers peers = new PlayedPeers(node, true);
        new PlayedPeers(node, false).vote("n3", 2, LAST);

        Files.writeString(file, overwritten);
        assertThat(peers.vote("n3", 2, LAST)).isTrue();
        assertThat(file).content().contains("term=2", "votedFor=n3");

        Files.writeString(file, overwritten);
        assertThat(peers.append("n3", 2, null, PlayedPeers.entry(2, 0)).get()).isEqualTo(AppendResult.SUCCESS);
        assertThat(file).content().contains("term=2", "votedFor=n3");
    }
}
