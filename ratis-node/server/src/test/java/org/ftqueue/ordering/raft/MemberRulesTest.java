package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of members are made, and why others are not. The leader is n1. */
class MemberRulesTest {
    private static final long PATIENCE_MILLIS = 1_800;

    @Test
    void oneNodeComesOrGoesOrIsReplaced() {
        assertThat(refusal("n1 n2 n3", "n1 n2 n3 n4", "")).isEmpty();
        assertThat(refusal("n1 n2 n3", "n1 n2", "")).isEmpty();
        assertThat(refusal("n1 n2 n3", "n1 n2 n4", "")).isEmpty();
        assertThat(refusal("n1 n2 n3", "n1 n2 n3.7", "n3")).isEmpty();
        assertThat(refusal("n1", "n1 n2", "")).isEmpty();
    }

    @Test
    void notTwoAtOnce() {
        assertThat(refusal("n1 n2 n3", "n1 n2 n3 n4 n5", "")).contains(Reason.LIMIT_EXCEEDED);
        assertThat(refusal("n1 n2 n3", "n1", "")).contains(Reason.LIMIT_EXCEEDED);
    }

    @Test
    void oneOfTwoIsReplacedOnlyUnderAnotherId() {
        assertThat(refusal("n1 n2", "n1 n3", "")).isEmpty();
        assertThat(refusal("n1", "n2", "")).isEmpty();
        assertThat(refusal("n1 n2", "n1 n2.7", "")).contains(Reason.LIMIT_EXCEEDED);
        assertThat(refusal("n1", "n1.7", "")).contains(Reason.LIMIT_EXCEEDED);
    }

    @Test
    void theMembersBetweenTheStepsOfAReplacementHaveAQuorum() {
        assertThat(refusal("n1 n2 n3", "n1 n2 n4", "n2")).isEmpty();
        assertThat(refusal("n1 n2 n3", "n1 n2 n3.7", "n2")).contains(Reason.QUORUM_AT_RISK);
    }

    @ParameterizedTest
    @CsvSource({
        "n1 n2 n4, n1 n2 n3, n1 n2 n3, n1 n2 n3 n4",
        "n1 n2 n4, n1 n2 n3, n1 n2, n1 n2",
        "n1 n2 n3.7, n1 n2 n3, n1 n2 n3, n1 n2",
        "n1 n2 n3.7, n1 n2, n1 n2, n1 n2 n3.7",
        "n1 n2 n4, n1 n2 n3 n4, n1 n2 n4, n1 n2 n4"
    })
    void aReplacementAdvancesByOneNode(String goal, String now, String heard, String next) {
        ClusterChange.Members change = new ClusterChange.Members(names("n1 n2 n3"), members(goal), false);

        assertThat(MemberRules.refusal(change, membership(now, false), hearing(heard), PATIENCE_MILLIS))
                .isEmpty();
        assertThat(new MemberSteps(change).next(members(now), hearing(heard).heard(PATIENCE_MILLIS)))
                .isEqualTo(new ClusterChange.Members(names(now), members(next), false));
    }

    @Test
    void aRefusalOfTheSecondStepNamesTheFirst() {
        MemberSteps steps = new MemberSteps(new ClusterChange.Members(names("n1 n2 n3"), members("n1 n2 n4"), false));
        Outcome refusal = Outcome.rejected(Reason.NOT_JOINING, "n4 is silent");

        assertThat(steps.explained(refusal, membership("n1 n2 n3", false))).isEqualTo(refusal);
        assertThat(steps.explained(refusal, membership("n1 n2", false)))
                .isEqualTo(Outcome.rejected(
                        Reason.NOT_JOINING,
                        "n4 is silent; n3 was removed already, and the same command finishes the replacement"));
    }

    @Test
    void aClusterHasMembersAndEachIdOnce() {
        assertThat(refusal("n1", "", "")).contains(Reason.MALFORMED);
        assertThat(refusal("n1 n2 n3", "n1 n2 n3 n3.7", "")).contains(Reason.MALFORMED);
    }

    @Test
    void whoWouldBeLeftHasAQuorum() {
        assertThat(refusal("n1 n2 n3", "n1 n3", "n3")).contains(Reason.QUORUM_AT_RISK);
        assertThat(refusal("n1 n2 n3", "n1 n2", "n3")).isEmpty();
        assertThat(refusal("n1 n2 n3 n4 n5", "n1 n2 n3 n4", "n3 n4")).contains(Reason.QUORUM_AT_RISK);
        assertThat(refusal("n1 n2 n3 n4 n5", "n1 n2 n3 n4", "n4 n5")).isEmpty();
    }

    @Test
    void unlessSomebodyKnowsBetter() {
        ClusterChange.Members forced = new ClusterChange.Members(List.of("n1", "n2", "n3"), members("n1 n3"), true);
        assertThat(MemberRules.refusal(forced, membership("n1 n2 n3", false), hearing("n1 n2"), PATIENCE_MILLIS))
                .isEmpty();
    }

    @Test
    void theMembersAreThoseThatTheOperatorSaw() {
        ClusterChange.Members change = new ClusterChange.Members(List.of("n1", "n2", "n3"), members("n1 n2"), false);
        assertThat(reason(MemberRules.refusal(
                        change, membership("n1 n2 n3.7", false), hearing("n1 n2 n3"), PATIENCE_MILLIS)))
                .contains(Reason.MEMBERS_DIFFER);
        assertThat(reason(MemberRules.refusal(
                        change, membership("n1 n2 n3", true), hearing("n1 n2 n3"), PATIENCE_MILLIS)))
                .contains(Reason.CHANGE_GOING_ON);
    }

    /** @param silent members that the leader has not heard for long */
    private static Optional<Reason> refusal(String before, String after, String silent) {
        ClusterChange.Members change = new ClusterChange.Members(names(before), members(after), false);
        String heard = String.join(
                " ",
                names(before).stream()
                        .filter(name -> !names(silent).contains(name))
                        .toList());
        return reason(MemberRules.refusal(change, membership(before, false), hearing(heard), PATIENCE_MILLIS));
    }

    private static Optional<Reason> reason(Optional<Outcome> refusal) {
        return refusal.map(outcome -> ((Outcome.Rejected) outcome).reason());
    }

    private static Membership membership(String names, boolean changing) {
        return new Membership(new UUID(1, 1), 5, changing, members(names));
    }

    private static List<Member> members(String names) {
        return names(names).stream().map(MemberRulesTest::member).toList();
    }

    private static Member member(String name) {
        String[] parts = name.split("\\.");
        Endpoints endpoints = new Endpoints("h:1", "h:2", Optional.empty(), Optional.empty(), Optional.empty());
        return new Member(new NodeId(parts[0]), parts.length == 1 ? 1 : Integer.parseInt(parts[1]), endpoints);
    }

    private static List<String> names(String names) {
        return Stream.of(names.split(" ")).filter(name -> !name.isEmpty()).toList();
    }

    private static RaftStatus hearing(String names) {
        Map<NodeId, Long> heard = new TreeMap<>();
        members(names).forEach(member -> heard.put(member.id(), 20L));
        members("n1 n2 n3 n4 n5").forEach(member -> heard.putIfAbsent(member.id(), PATIENCE_MILLIS + 1));
        return new RaftStatus("running", "leader", 1, Optional.of(new NodeId("n1")), 5, 5, -1, heard);
    }
}
