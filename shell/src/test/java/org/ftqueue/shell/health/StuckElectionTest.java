package org.ftqueue.shell.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;
import org.junit.jupiter.api.Test;

class StuckElectionTest {
    private static final Level CURRENT = new Level(4, "0.4.0");
    private static final Endpoints ENDPOINTS =
            new Endpoints("h:1", "h:2", Optional.empty(), Optional.empty(), Optional.empty());

    @Test
    void aHalfDoneChangeNamesTheNodesToStart() {
        ClusterView view = view(
                silent("n1"), node("n2", "electing", "n1 n2 n3", CURRENT), node("n3", "leaving", "n1 n2 n3", CURRENT));

        assertThat(StuckElection.explain(view, true, false).orElseThrow())
                .contains("half done", "'ftq node start' for n1 ");
    }

    @Test
    void anOrdinaryLossOfTheQuorumIsNotBlamedOnAChange() {
        ClusterView view = view(
                silent("n1"), node("n2", "electing", "n1 n2 n3", CURRENT), node("n3", "electing", "n1 n2 n3", CURRENT));

        assertThat(StuckElection.explain(view, false, true)).isEmpty();
    }

    @Test
    void ofTwoNodesTheOneThatStaysIsRecovered() {
        ClusterView view = view(node("n1", "leaving", "n1 n2", CURRENT), node("n2", "electing", "n1 n2", CURRENT));

        assertThat(StuckElection.explain(view, true, false).orElseThrow())
                .contains("'ftq recover DIR --apply' with the data directory of n2");
    }

    @Test
    void aMissedAdditionBlocksOnlyWithTls() {
        assertThat(StuckElection.explain(missed(CURRENT), false, false)).isEmpty();
        assertThat(StuckElection.explain(missed(CURRENT), false, true).orElseThrow())
                .contains("'touch admit-n4' in the data directory of n2");
    }

    private static ClusterView missed(Level version) {
        return view(
                silent("n1"), node("n2", "electing", "n1 n2 n3", version), node("n4", "electing", "n1 n2 n4", CURRENT));
    }

    private static ClusterView view(ClusterView.Member... members) {
        return new ClusterView(List.of(members));
    }

    private static ClusterView.Member silent(String id) {
        return member(id, Optional.empty());
    }

    private static ClusterView.Member node(String id, String state, String members, Level version) {
        List<NodeStatus.Peer> peers = Stream.of(members.split(" "))
                .map(peer -> new NodeStatus.Peer(new NodeId(peer), ENDPOINTS, -1))
                .toList();
        return member(
                id,
                Optional.of(new NodeStatus(
                        "test",
                        Optional.empty(),
                        new NodeId(id),
                        1,
                        version.since(),
                        state,
                        "candidate",
                        2,
                        Optional.empty(),
                        5,
                        5,
                        -1,
                        0,
                        0,
                        0,
                        0,
                        0,
                        peers,
                        new NodeLevels(Level.THIRD, version))));
    }

    private static ClusterView.Member member(String id, Optional<NodeStatus> status) {
        return new ClusterView.Member(
                Optional.of(new NodeId(id)), Optional.of(ENDPOINTS), new NodeAddress("h", 2), status);
    }
}
