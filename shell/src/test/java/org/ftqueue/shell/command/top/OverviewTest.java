package org.ftqueue.shell.command.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.health.Availability;
import org.ftqueue.shell.health.Problem;
import org.junit.jupiter.api.Test;

class OverviewTest {

    private static Overview overview(Look before, Look now) {
        return Overview.of(Optional.ofNullable(before), now, OptionalLong.empty(), List.of(), OptionalLong.empty());
    }

    @Test
    void aSecondLookTellsHowFastNodesApply() {
        Overview first = overview(null, Looks.at(1, "n2", 100, 110, 100));
        assertThat(first.nodes())
                .allSatisfy(node -> assertThat(node.appliedPerSecond()).isEmpty());
        Overview second = overview(Looks.at(1, "n2", 100, 110, 100), Looks.at(3, "n2", 300, 310, 90));
        assertThat(second.nodes())
                .extracting(NodeRow::appliedPerSecond)
                .containsExactly(OptionalDouble.of(100), OptionalDouble.of(100), OptionalDouble.empty());
        assertThat(second.nodes())
                .extracting(NodeRow::lag)
                .containsExactly(OptionalLong.of(10), OptionalLong.of(0), OptionalLong.of(220));
    }

    @Test
    void aNodeThatWasStartedAgainHasNoRateYet() {
        Look before = Looks.of(1, "n1", 1_000, 100, 100, 100);
        Look now = Looks.of(2, "n1", 2_000, 900, 900, 900);
        assertThat(overview(before, now).nodes())
                .allSatisfy(node -> assertThat(node.appliedPerSecond()).isEmpty());
    }

    @Test
    void aSilentNodeIsARow() {
        Overview overview = overview(null, Looks.at(1, "n2", -1, 110, 100));
        assertThat(overview.health().availability()).isEqualTo(Availability.LED);
        assertThat(overview.health().leader().map(NodeStatus::id)).contains(Views.id(2));
        NodeRow silent = overview.nodes().get(0);
        assertThat(silent.health().has(Problem.SILENT)).isTrue();
        assertThat(silent.applied()).isEmpty();
        assertThat(silent.health().lastHeardMillis()).hasValue(41_200);
    }

    @Test
    void standingIsWhatAMajoritySays() {
        assertThat(overview(null, Looks.at(1, "", 1, 1, 1)).health().availability())
                .isEqualTo(Availability.NO_LEADER);
        // Who leads alone does not know yet that nobody follows.
        Overview alone = overview(null, Looks.at(1, "n1", 1, -1, -1));
        assertThat(alone.health().availability()).isEqualTo(Availability.NO_QUORUM);
        assertThat(alone.health().leader()).isEmpty();
        assertThat(alone.queues()).hasValue(2);
        Overview gone = overview(null, Looks.at(1, "", -1, -1, -1));
        assertThat(gone.health().availability()).isEqualTo(Availability.UNREACHABLE);
        assertThat(gone.queues()).isEmpty();
    }

    @Test
    void totalsAreTheSumsOfWhatIsKnown() {
        QueueRow known = Looks.row(1, "a", 1, 3, 1, 2);
        QueueRow fresh = Looks.row(2, "b", 1);
        Look now = Looks.at(1, "n1", 1, 1, 1);
        OptionalLong none = OptionalLong.empty();
        Overview both = Overview.of(Optional.empty(), now, none, List.of(known, fresh), none);
        assertThat(both.pushesPerSecond()).hasValue(3);
        assertThat(both.bytes()).isEqualTo(20);
        assertThat(Overview.of(Optional.empty(), now, none, List.of(fresh), none)
                        .pushesPerSecond())
                .isEmpty();
    }

    @Test
    void aNodeThatIsCutOffFromTheLeaderIsNamedInTheFirstLine() {
        Look look = new Look(
                0,
                Optional.of("demo"),
                Views.of(
                        Views.member(Views.Node.of(1).leads().hears(0, 12, 45_000)),
                        Views.member(Views.Node.of(2)),
                        Views.member(Views.Node.of(3).candidate())));
        Overview overview = Overview.of(Optional.empty(), look, OptionalLong.empty(), List.of(), OptionalLong.empty());
        assertThat(Drawing.block(overview, Drawing.View.of(Sort.values()[0], Duration.ofSeconds(1)), 80)
                        .get(0)
                        .text())
                .contains("3 of 3 nodes answer, cut off: n3");
    }
}
