package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.RequestId;
import org.ftqueue.shell.command.labs.sequencer.Groups;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.ftqueue.shell.targets.RaftView;
import org.ftqueue.shell.targets.TargetView;
import org.junit.jupiter.api.Test;

class NoQuorumTest {
    private static final Failure UNAVAILABLE = new Failure(ExitCode.UNAVAILABLE, "node n1 has known no leader");

    @Test
    void tellsHowManyAnswerAndHowManyMust() {
        assertThat(NoQuorum.explained(UNAVAILABLE, raft(2, 5), Optional.empty()))
                .hasMessage("no quorum: 2 of 5 nodes answer, 3 are needed;"
                        + " not answering: n3 (127.0.0.1:7203), n4 (127.0.0.1:7204), n5 (127.0.0.1:7205)")
                .extracting(Failure::code)
                .isEqualTo(ExitCode.UNAVAILABLE);
    }

    @Test
    void leavesAnUnknownOutcomeUnknown() {
        Optional<RequestId> request = Optional.of(RequestId.parse("12-0.1"));
        Failure unknown = new Failure(ExitCode.UNKNOWN, "it may have happened or not: silence", request, null);
        Failure explained = NoQuorum.explained(unknown, raft(1, 3), Optional.empty());
        assertThat(explained)
                .hasMessageStartingWith("it may have happened or not: no quorum: 1 of 3 nodes answer, 2 are");
        assertThat(explained.code()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(explained.request()).isEqualTo(request);
    }

    @Test
    void saysNothingWhereThatIsNotTheReason() {
        assertThat(NoQuorum.explained(UNAVAILABLE, raft(3, 5), Optional.empty()))
                .isSameAs(UNAVAILABLE);
        assertThat(NoQuorum.explained(UNAVAILABLE, raft(0, 5), Optional.empty()))
                .isSameAs(UNAVAILABLE);
    }

    /** Paused nodes keep their connections, and the client cannot say who was silent. */
    @Test
    void namesTheNodesIfNoneAnswers() {
        Failure silence = Failures.of(new OutcomeUnknownException(null, "no answer in time"));
        assertThat(NoQuorum.explained(silence, raft(0, 2), Optional.empty()))
                .hasMessage("no node answers: n1 (127.0.0.1:7201), n2 (127.0.0.1:7202)");
    }

    @Test
    void aGroupThatWaitsForAMemberSaysForWhich() {
        Failure explained = NoQuorum.explained(UNAVAILABLE, Groups.view(true, false, true), Optional.empty());
        assertThat(explained)
                .hasMessage("the group is blocked: 2 of 3 members answer, all are needed;"
                        + " not answering: 1 (127.0.0.1:9001)");
        assertThat(explained.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(NoQuorum.explained(UNAVAILABLE, Groups.view(true, true), Optional.empty()))
                .isSameAs(UNAVAILABLE);
        assertThat(NoQuorum.explained(UNAVAILABLE, Groups.view(false, false), Optional.empty()))
                .hasMessage("no member of the group answers: 0 (127.0.0.1:9000), 1 (127.0.0.1:9001)");
    }

    private static ClusterView view(int answering, int nodes) {
        return new ClusterView(IntStream.rangeClosed(1, nodes)
                .mapToObj(number ->
                        number <= answering ? Views.member(Node.of(number).candidate()) : Views.dead(number))
                .toList());
    }

    private static TargetView raft(int answering, int nodes) {
        return new RaftView(view(answering, nodes));
    }
}
