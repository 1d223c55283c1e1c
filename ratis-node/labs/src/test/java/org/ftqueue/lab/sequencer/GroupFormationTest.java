package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.LongPredicate;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet.Hello;
import org.junit.jupiter.api.Test;

class GroupFormationTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long CONFIGURATION = 77;

    private final GroupFormation[] members = {member(0, 100), member(1, 101), member(2, 102)};

    private static GroupFormation member(int self, long incarnation) {
        return new GroupFormation(new GroupIdentity("g", 3, self, CONFIGURATION, incarnation));
    }

    private static InetSocketAddress address(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    private GroupFormation.Verdict tell(int to, int from, long nowNanos) {
        return members[to].heard(from, members[from].epoch(), members[from].hello(0), address(9_000 + from), nowNanos);
    }

    private void everybodyTellsEverybody() {
        for (int from = 0; from < members.length; from++) {
            for (int to = 0; to < members.length; to++) {
                tell(to, from, 0);
            }
        }
    }

    private void runAll() {
        everybodyTellsEverybody();
        everybodyTellsEverybody();
    }

    private static GroupFormation.Verdict.TurnAway turnedAway(GroupFormation.Verdict verdict) {
        assertThat(verdict).isInstanceOf(GroupFormation.Verdict.TurnAway.class);
        return (GroupFormation.Verdict.TurnAway) verdict;
    }

    @Test
    void allRunInOneEpochOnceEverybodyHasHeardEverybody() {
        runAll();
        assertThat(members).allSatisfy(member -> {
            assertThat(member.running()).isTrue();
            assertThat(member.epoch()).isEqualTo(members[0].epoch()).isNotZero();
            assertThat(member.waitingFor()).isEmpty();
        });
    }

    @Test
    void nobodyRunsBeforeAllWereHeard() {
        for (int round = 0; round < 10; round++) {
            tell(0, 1, 0);
            tell(1, 0, 0);
        }
        assertThat(members[0].running()).isFalse();
        assertThat(members[0].waitingFor()).isEqualTo("waiting for member 2 of 0..2");
        assertThat(members[2].waitingFor()).isEqualTo("waiting for members 0, 1 of 0..2");
        assertThat(members[0].unheard()).containsExactly(2);
    }

    @Test
    void havingHeardAllIsNotEnoughWhileOneHasNot() {
        tell(0, 1, 0);
        tell(0, 2, 0);
        assertThat(members[0].running()).isFalse();
        assertThat(members[0].waitingFor()).isEqualTo("waiting until members 1, 2 of 0..2 heard from all members");
    }

    @Test
    void whoMissedTheOthersHearsItFromOneThatRuns() {
        everybodyTellsEverybody();
        tell(0, 1, 0);
        tell(0, 2, 0);
        assertThat(members[0].running()).isTrue();
        assertThat(members[1].running()).isFalse();
        assertThat(tell(0, 1, 0)).isEqualTo(new GroupFormation.Verdict.Welcome(true));
        tell(1, 0, 0);
        assertThat(members[1].epoch()).isEqualTo(members[0].epoch());
    }

    @Test
    void aGroupOfOneRunsAtOnce() {
        assertThat(new GroupFormation(new GroupIdentity("g", 1, 0, CONFIGURATION, 5)).running())
                .isTrue();
    }

    @Test
    void anotherProcessOfAMemberMakesAnotherEpoch() {
        runAll();
        long before = members[0].epoch();
        members[0] = member(0, 100);
        members[1] = member(1, 101);
        members[2] = member(2, 999);
        runAll();
        assertThat(members[0].epoch()).isNotZero().isNotEqualTo(before);
    }

    @Test
    void aMemberMayBeStartedAgainWhileTheGroupIsWaitedFor() {
        tell(0, 1, 0);
        members[1] = member(1, 555);
        assertThat(tell(0, 1, 0)).isEqualTo(new GroupFormation.Verdict.Welcome(false));
        assertThat(members[0].hello(0).heard()).containsExactly(100L, 555L, 0L);
    }

    @Test
    void aMemberThatWasStartedAgainWhileTheGroupRunsIsRefusedByName() {
        runAll();
        members[1] = member(1, 555);
        GroupFormation.Verdict.TurnAway away = turnedAway(tell(0, 1, 0));
        assertThat(away.tell()).isTrue();
        assertThat(away.why()).isEqualTo(JoinRefusal.RESTARTED);
        assertThat(away.hint()).contains("member 1 was restarted").contains("restart the whole group");
        assertThat(away.line()).contains("member 1 at 127.0.0.1:9001");
        assertThat(members[0].running()).isTrue();
    }

    @Test
    void twoProcessesWithOneIdAreNamed() {
        tell(0, 1, 0);
        GroupFormation twin = member(1, 555);
        GroupFormation.Verdict.TurnAway away =
                turnedAway(members[0].heard(1, 0, twin.hello(0), address(9_999), SECOND / 2));
        assertThat(away.why()).isEqualTo(JoinRefusal.SAME_ID);
        assertThat(away.line()).contains("9001").contains("9999");
        assertThat(turnedAway(members[1].heard(1, 0, twin.hello(0), address(9_999), 0))
                        .why())
                .isEqualTo(JoinRefusal.SAME_ID);
        // The first has gone.
        assertThat(members[0].heard(1, 0, twin.hello(0), address(9_999), 2 * SECOND))
                .isInstanceOf(GroupFormation.Verdict.Welcome.class);
    }

    @Test
    void itsOwnHelloIsAnEcho() {
        assertThat(tell(1, 1, 0)).isEqualTo(new GroupFormation.Verdict.Echo());
    }

    @Test
    void whatDiffersIsSaid() {
        List<Long> unheard = List.of(0L, 0L, 0L);
        Hello otherGroup = new Hello("h", 3, CONFIGURATION, 9, unheard);
        Hello otherCount = new Hello("g", 4, CONFIGURATION, 9, List.of(0L, 0L, 0L, 0L));
        Hello otherFile = new Hello("g", 3, 78, 9, unheard);
        Hello stranger = new Hello("g", 3, CONFIGURATION, 9, unheard);
        assertThat(objection(1, otherGroup).why()).isEqualTo(JoinRefusal.OTHER_GROUP);
        assertThat(objection(3, otherCount).why()).isEqualTo(JoinRefusal.OTHER_COUNT);
        assertThat(objection(3, otherCount).line()).contains("4 members").contains("this group has 3");
        assertThat(objection(1, otherFile).why()).isEqualTo(JoinRefusal.OTHER_CONFIGURATION);
        assertThat(objection(3, stranger).why()).isEqualTo(JoinRefusal.NO_SUCH_ID);
        assertThat(objection(3, stranger).hint()).isEqualTo("there is no member 3; the ids are 0..2");
        assertThat(members[0].hello(0).heard()).containsExactly(100L, 0L, 0L);
    }

    private GroupFormation.Verdict.TurnAway objection(int sender, Hello hello) {
        return turnedAway(members[0].heard(sender, 0, hello, address(9_001), 2 * SECOND));
    }

    @Test
    void ofTwoThatDisagreeTheNewcomerGoes() {
        Hello other = new Hello("g", 3, 78, 9, List.of(0L, 0L, 0L));
        LongPredicate goesAt = nanos ->
                turnedAway(members[0].heard(1, 0, other, address(9_001), nanos)).tell();

        assertThat(goesAt).as("it has not said anything itself yet").rejects(5 * SECOND);
        members[0].hello(0);
        assertThat(goesAt).rejects(SECOND - 1).accepts(SECOND);
    }
}
