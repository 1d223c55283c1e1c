package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.ProtoUtils;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.junit.jupiter.api.Test;

/** What Ratis keeps of a member is the whole member. */
class RaftPeersTest {
    private static final NodeId N3 = new NodeId("n3");

    @Test
    void aMemberComesBackFromTheLogAsItWas() {
        Endpoints all =
                new Endpoints("[::1]:1", "[::1]:2", Optional.of("[::1]:3"), Optional.of("[::1]:4"), Optional.of("h:5"));
        Endpoints fewest = new Endpoints("h:1", "h:2", Optional.empty(), Optional.empty(), Optional.empty());
        for (Member member : List.of(new Member(N3, 1, all), new Member(N3, 12, fewest))) {
            RaftPeer logged = ProtoUtils.toRaftPeer(ProtoUtils.toRaftPeerProtos(List.of(RaftPeers.peer(member)))
                    .iterator()
                    .next());
            assertThat(RaftPeers.member(logged)).contains(member);
            assertThat(RaftPeers.node(logged.getId())).isEqualTo(N3);
        }
    }

    @Test
    void incarnationsAreDifferentPeers() {
        assertThat(RaftPeers.id(N3, 1)).hasToString("n3");
        assertThat(RaftPeers.id(N3, 2)).hasToString("n3.2");
    }

    @Test
    void aPeerOfAnOldLogHasNoPorts() {
        RaftPeer old = RaftPeer.newBuilder().setId("n3").setAddress("h:1").build();
        assertThat(RaftPeers.member(old)).isEmpty();
        assertThat(RaftPeers.member(ProtoUtils.toRaftPeer(
                        ProtoUtils.toRaftPeerProtos(List.of(old)).iterator().next())))
                .isEmpty();
    }
}
