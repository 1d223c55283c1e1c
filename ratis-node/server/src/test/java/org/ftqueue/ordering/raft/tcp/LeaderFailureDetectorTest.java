package org.ftqueue.ordering.raft.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.tcp.PeerServerTest.answering;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.ftqueue.FreePorts;
import org.junit.jupiter.api.Test;

class LeaderFailureDetectorTest {
    private static final TermIndex LAST = TermIndex.valueOf(1, 7);

    private final RaftPeer leader = peer("n1");
    private final RaftPeer self = peer("n2");
    private final List<RaftPeer> peers = new ArrayList<>(List.of(leader, self, peer("n3")));
    private TermIndex last = LAST;
    private TermIndex stoodWith;
    private Supplier<Long> applied = LAST::getIndex;
    private long term = 1;
    private int questions;
    private int elections;

    @Test
    void aNodeStandsThoughTheOtherNoticedTheLossLate() {
        loseLeader((peer, group, patience) -> {
            if (++questions == 1) {
                throw new IOException("still has the leader");
            }
            return LAST;
        });

        assertThat(List.of(questions, elections)).containsExactly(2, 1);
    }

    @Test
    void aNodeDoesNotStandWhileTheOtherKeepsItsLeader() {
        loseLeader((peer, group, patience) -> {
            questions++;
            throw new IOException("still has the leader");
        });

        assertThat(List.of(questions, elections)).containsExactly(3, 0);
    }

    @Test
    void aNodeStopsAskingWhenAnotherTermBegins() {
        loseLeader((peer, group, patience) -> {
            questions++;
            term++;
            throw new IOException("no answer in time");
        });

        assertThat(List.of(questions, elections)).containsExactly(1, 0);
    }

    /** Otherwise it would stand as late as the node after it. */
    @Test
    void aNodeOfFiveDoesNotAskAgainAfterThreeSilences() {
        peers.addAll(List.of(peer("n4"), peer("n5")));

        loseLeader((peer, group, patience) -> {
            questions++;
            throw new IOException("no answer in time");
        });

        assertThat(List.of(questions, elections)).containsExactly(3, 0);
    }

    @Test
    void anEntryThatArrivedMeanwhileCounts() {
        loseLeader((peer, group, patience) -> {
            if (++questions == 1) {
                last = TermIndex.valueOf(1, 8);
                throw new IOException("still has the leader");
            }
            return last;
        });

        assertThat(stoodWith).isEqualTo(TermIndex.valueOf(1, 8));
    }

    @Test
    void aNodeThatReplaysItsLogLetsTheOtherStandFirst() {
        applied = () -> {
            // The other node is elected while this one waits.
            term = 2;
            return 3L;
        };

        loseLeader((peer, group, patience) -> LAST);

        assertThat(elections).isZero();
    }

    private static RaftPeer peer(String id) {
        return RaftPeer.newBuilder()
                .setId(RaftPeerId.valueOf(id))
                .setAddress("127.0.0.1:" + FreePorts.take())
                .build();
    }

    private void loseLeader(LeaderFailureDetector.Others others) {
        RaftLog log = answering(
                RaftLog.class, Map.of("getLastEntryTermIndex", () -> last, "getLastCommittedIndex", LAST::getIndex));
        DivisionInfo info = answering(
                DivisionInfo.class,
                Map.of(
                        "getLeaderId",
                        leader::getId,
                        "getCurrentTerm",
                        () -> term,
                        "isFollower",
                        () -> true,
                        "getLastAppliedIndex",
                        () -> applied.get()));
        RaftConfiguration members =
                answering(RaftConfiguration.class, Map.of("getPeer", () -> leader, "getCurrentPeers", () -> peers));
        RaftServer.Division division = answering(
                RaftServer.Division.class,
                Map.of("getRaftLog", () -> log, "getInfo", () -> info, "getRaftConf", () -> members));
        InvocationHandler calls = (proxy, method, words) -> switch (method.getName()) {
            case "getDivision" -> division;
            case "getId" -> self.getId();
            default -> {
                stoodWith = TermIndex.valueOf(((StartLeaderElectionRequestProto) words[0]).getLeaderLastEntry());
                elections++;
                yield null;
            }
        };
        RaftServer server = (RaftServer)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RaftServer.class}, calls);
        RaftRpcRequestProto.Builder call =
                RaftRpcRequestProto.newBuilder().setRequestorId(leader.getId().toByteString());
        call.getRaftGroupIdBuilder().setId(RaftGroupId.randomId().toByteString());

        new LeaderFailureDetector(server, others, () -> 0).hungUp(call.build());
    }
}
