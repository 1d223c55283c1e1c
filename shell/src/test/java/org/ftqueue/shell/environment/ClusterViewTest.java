package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.Views.Node;
import org.junit.jupiter.api.Test;

class ClusterViewTest {

    @Test
    void ofTwoLeadersTheLaterTermCounts() {
        ClusterView view = Views.of(
                Views.member(Node.of(1).leads().inTerm(4).hears(0, 250, -1)),
                Views.member(Node.of(2).leads().inTerm(5).hears(0, 250, -1)),
                Views.member(Node.of(3).inTerm(5)));
        assertThat(view.leader().map(NodeStatus::id)).contains(NodeId.parse("n2"));
    }

    @Test
    void silentNodesStayMembers() {
        ClusterView view = Views.of(Views.member(Node.of(1).candidate()), Views.dead(2), Views.dead(3));
        assertThat(view.members()).hasSize(3);
        assertThat(view.answering()).hasSize(1);
        assertThat(view.majorityAnswers()).isFalse();
        assertThat(view.leader()).isEmpty();
    }

    @Test
    void theLeaderTellsWhenANodeWasHeard() {
        ClusterView view = Views.of(Views.member(Node.of(1).leads().inTerm(4).hears(0, 250, -1)), Views.dead(2));
        assertThat(view.lastHeardMillis(NodeId.parse("n2"))).hasValue(250);
        assertThat(view.lastHeardMillis(NodeId.parse("n3")))
                .as("-1 means not known")
                .isEmpty();
    }
}
