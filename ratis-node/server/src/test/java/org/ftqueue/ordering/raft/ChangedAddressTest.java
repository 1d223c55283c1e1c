package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.raft.guard.ElectionPace;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader reaches a node whose address is not what it was. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class ChangedAddressTest {
    @TempDir
    Path directory;

    private final NodeConfig n1 = TestServer.node("n1");
    private final NodeConfig n2 = TestServer.node("n2");
    private final NodeConfig n3 = TestServer.node("n3");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeaderReplacesConnectionsThatHaveGoneSilent(boolean throughGrpc) throws Exception {
        RaftConfig config = new RaftConfig(1_000, 2_000, 1, 100_000, 256, 3_600, 64, throughGrpc);
        try (VanishingLink link = new VanishingLink(n3.raftPort())) {
            List<NodeConfig> nodes = List.of(n1, n2, new NodeConfig(n3.id(), n3.host(), link.port(), 1));
            try (TestServer second = start(config, n2, nodes, TestServer.NEVER_MILLIS);
                    TestServer far = start(config, n3, nodes, TestServer.NEVER_MILLIS);
                    TestServer leader = start(config, n1, nodes, TestServer.SOON_MILLIS)) {
                leader.awaitLeading();
                awaitWrite(leader, far);
                long term = leader.division().getInfo().getCurrentTerm();

                link.silenceOpenConnections();

                awaitWrite(leader, far);
                assertThat(second.division().getInfo().getCurrentTerm())
                        .as("no election has helped")
                        .isEqualTo(term);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAddressOfAFailedAdditionDoesNotStay(boolean throughGrpc) throws Exception {
        RaftConfig config = new RaftConfig(1_000, 2_000, 1, 100_000, 256, 3_600, 64, throughGrpc);
        try (TestServer leader = start(config, n1, List.of(n1), TestServer.SOON_MILLIS);
                TestServer added = start(config, n2, List.of(), TestServer.NEVER_MILLIS)) {
            leader.awaitLeading();
            // This is what an addition leaves behind, which fails only after 30 s.
            leader.ratis().getServerRpc().addRaftPeers(RaftPeers.peer(member(TestServer.node("n2"))));

            RatisAdmin admin = new RatisAdmin(leader.ratis(), TestServer.GROUP, new ElectionPace(() -> 0));
            assertThat(admin.members(List.of("n1"), List.of(member(n1), member(n2)))
                            .get())
                    .isEmpty();

            awaitWrite(leader, added);
        }
    }

    private static Member member(NodeConfig node) {
        return new Member(node.id(), 1, node.endpoints());
    }

    private static void awaitWrite(TestServer leader, TestServer follower) throws Exception {
        assertThat(leader.write("entry").get()).isTrue();
        long index = leader.division().getRaftLog().getLastCommittedIndex();
        ThreeEngines.await().until(() -> follower.division().getRaftLog().getFlushIndex() >= index);
    }

    private TestServer start(RaftConfig config, NodeConfig self, List<NodeConfig> nodes, int firstElectionMillis)
            throws IOException {
        return TestServer.start(
                config, self, nodes, directory.resolve(self.id().value()), new BaseStateMachine(), firstElectionMillis);
    }
}
