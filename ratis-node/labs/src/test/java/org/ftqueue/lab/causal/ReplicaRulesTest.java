package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.lab.causal.Replicas.put;
import static org.ftqueue.lab.causal.Replicas.write;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One test for each rule of the replica. */
class ReplicaRulesTest {
    @Test
    void aWriteIsLaterThanItsHomeAndItsClient() {
        CausalReplica one = Replicas.of(1);
        assertThat(Replicas.kept(one.onPut(put("a", 4), 0)).get(0).version()).isEqualTo(new Version(5, 1));
        one.onReplicate(2, write("b", 9, 2, 1), 0);
        assertThat(Replicas.kept(one.onPut(put("a", 0), 0)).get(0).version()).isEqualTo(new Version(10, 1));
    }

    @Test
    void itIsKeptBeforeItIsSentOrAnswered() {
        CausalReplica one = Replicas.of(1);
        one.onLinkUp(2, Replicas.of(2).greeting(1));
        List<Action> actions = one.onPut(put("a", 0), 0);
        assertThat(actions.get(0)).isInstanceOf(Action.Keep.class);
        assertThat(Replicas.sent(actions, 2)).containsExactly(1L);
        assertThat(Replicas.sent(actions, 3)).isEmpty();
        assertThat(Replicas.answers(actions)).singleElement().isInstanceOf(Answer.Written.class);
    }

    /** A concurrent larger version of the key is here, what it is to depend on and its past are not. */
    @Test
    void aNewerVersionDoesNotMeetADependency() {
        CausalReplica three = Replicas.of(3);
        Write needed = write("a", 2, 1, 1);
        three.onReplicate(2, write("a", 9, 2, 1), 0);
        assertThat(Replicas.shown(three.onReplicate(2, write("b", 10, 2, 2, needed.asDependency()), 0)))
                .isEmpty();
        assertThat(Replicas.shown(three.onReplicate(1, needed, 0))).containsExactly("a", "b");
    }

    /** The same with the loser first, which must count. */
    @Test
    void theLargerVersionStays() {
        CausalReplica three = Replicas.of(3);
        Write larger = write("a", 2, 2, 1);
        Write smaller = write("a", 2, 1, 1);
        three.onReplicate(2, larger, 0);
        assertThat(three.onReplicate(1, smaller, 0)).contains(new Action.Show(smaller, false));
        assertThat(three.contents()).containsEntry("a", larger);
        assertThat(Replicas.shown(three.onReplicate(1, write("b", 3, 1, 2, smaller.asDependency()), 0)))
                .containsExactly("b");
    }

    /** Each dependency is exact, whatever else of its origin is here or not. */
    @Test
    void whatCameAheadOfOthersCountsByItself() {
        CausalReplica three = Replicas.of(3);
        Write second = write("a", 2, 1, 2);
        three.onReplicate(1, second, 0);
        assertThat(Replicas.shown(three.onReplicate(2, write("b", 3, 2, 1, second.asDependency()), 0)))
                .containsExactly("b");
        assertThat(three.greeting(1).received()).isEqualTo(new Held(0, List.of(2L)));
    }

    @Test
    void aWriteThatWaitsForSeveralIsShownAfterTheLast() {
        CausalReplica three = Replicas.of(3);
        Write a = write("a", 1, 1, 1);
        Write b = write("b", 1, 2, 1);
        three.onReplicate(2, write("c", 2, 2, 2, a.asDependency(), b.asDependency()), 0);
        assertThat(Replicas.shown(three.onReplicate(1, a, 0))).containsExactly("a");
        assertThat(Replicas.shown(three.onReplicate(2, b, 0))).containsExactly("b", "c");
    }

    @Test
    void whatCameBeforeIsIgnored() {
        CausalReplica three = Replicas.of(3);
        three.onReplicate(1, write("a", 1, 1, 1), 0);
        assertThat(three.onReplicate(1, write("a", 1, 1, 1), 0)).isEmpty();
    }

    @Test
    void afterACutThePeerGetsExactlyWhatItLacks() {
        CausalReplica one = Replicas.of(1);
        for (int i = 0; i < 5; i++) {
            one.onPut(put("a", 0), 0);
        }
        PeerMessage.Applied nothing = new PeerMessage.Applied(Map.of());
        assertThat(Replicas.sent(one.onLinkUp(2, new PeerMessage.Greeting(new Held(1, List.of(3L, 5L)), nothing)), 2))
                .containsExactly(2L, 4L);
        one.onLinkDown(2);
        assertThat(Replicas.sent(one.onPut(put("a", 0), 0), 2)).isEmpty();
        assertThat(Replicas.sent(one.onLinkUp(2, new PeerMessage.Greeting(new Held(5, List.of()), nothing)), 2))
                .containsExactly(6L);
    }

    @Test
    void whatAllHaveAppliedIsNeitherKeptForSendingNorNamed() {
        CausalReplica one = Replicas.of(1);
        Write write = Replicas.kept(one.onPut(put("a", 0), 0)).get(0);
        one.onApplied(2, new PeerMessage.Applied(Map.of(1, 1L)));
        assertThat(one.figures().unsure()).isEqualTo(1);
        assertThat(Replicas.kept(one.onPut(put("b", 0, write.asDependency()), 0))
                        .get(0)
                        .dependencies())
                .containsExactly(write.asDependency());
        one.onApplied(3, new PeerMessage.Applied(Map.of(1, 1L)));
        assertThat(one.figures().unsure()).isEqualTo(2);
        one.report();
        assertThat(one.figures().unsure()).isEqualTo(1);
        assertThat(Replicas.kept(one.onPut(put("b", 0, write.asDependency()), 0))
                        .get(0)
                        .dependencies())
                .isEmpty();
        assertThat(Replicas.answers(one.onGet(new Request.Get(2, "a", List.of()))))
                .containsExactly(new Answer.Value(write, true));
    }

    @Test
    void aRestartGoesOnWhereTheLogEnds() {
        Write stalled = write("glad", 7, 2, 1);
        CausalReplica one = Replicas.of(1, List.of(write("a", 3, 1, 1), stalled));
        assertThat(one.figures()).isEqualTo(new CausalReplica.Figures(7, 1, 1, Map.of(1, 1L, 2, 0L, 3, 0L)));
        assertThat(one.onReplicate(2, stalled, 0)).isEmpty();
        Write next = Replicas.kept(one.onPut(put("b", 0), 0)).get(0);
        assertThat(next.version()).isEqualTo(new Version(8, 1));
        assertThat(next.number()).isEqualTo(2);
    }

    @Test
    void aDataCentreThatLostItsLogIsToldSo() {
        CausalReplica one = Replicas.of(1, List.of(write("a", 3, 1, 1)));
        PeerMessage.Greeting greeting =
                new PeerMessage.Greeting(new Held(4, List.of()), new PeerMessage.Applied(Map.of()));
        assertThatThrownBy(() -> one.onLinkUp(2, greeting))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("data centre 2 has write 4 of data centre 1, whose own log ends at write 1: the log is"
                        + " incomplete");
    }

    // ---- bad input

    @Test
    void aContextFromTheFutureIsRefused() {
        CausalReplica one = Replicas.of(1);
        Dependency future = write("a", 7, 2, 3).asDependency();
        String why = "the client knows a 7@2, which is not at data centre 1 yet; ask again later, or at the data"
                + " centre that showed it";
        assertThat(one.onPut(put("b", 0, future), 0)).containsExactly(new Action.Reply(1, new Answer.Refused(why)));
        assertThat(one.onGet(new Request.Get(2, "b", List.of(future))))
                .containsExactly(new Action.Reply(2, new Answer.Refused(why)));
        assertThat(one.onPut(put("b", 0, write("a", 7, 9, 1).asDependency()), 0))
                .containsExactly(
                        new Action.Reply(1, new Answer.Refused("there is no data centre 9; there are 1 to 3")));
    }

    @Test
    void whatNoPeerSendsIsIgnoredWithAWord() {
        CausalReplica one = Replicas.of(1);
        assertThat(one.onReplicate(9, write("a", 1, 9, 1), 0)).singleElement().isInstanceOf(Action.Complain.class);
        assertThat(one.onReplicate(1, write("a", 1, 1, 1), 0)).singleElement().isInstanceOf(Action.Complain.class);
        assertThat(one.onReplicate(3, write("a", 1, 2, 1), 0))
                .containsExactly(new Action.Complain(3, "server 3 sent a write of data centre 2: a 1@2"));
        assertThat(one.onReplicate(3, write("a", 2, 3, 1, write("b", 1, 9, 1).asDependency()), 0))
                .singleElement()
                .isInstanceOf(Action.Complain.class);
        assertThat(one.contents()).isEmpty();
    }

    @Test
    void aReportOfMoreThanThereIsIsNotBelieved() {
        CausalReplica one = Replicas.of(1, List.of(write("a", 1, 1, 1)));
        for (int peer = 2; peer <= 3; peer++) {
            assertThat(one.onApplied(peer, new PeerMessage.Applied(Map.of(1, 2L))))
                    .containsExactly(new Action.Complain(
                            peer, "server " + peer + " has applied more than the 1 writes that were made here: {1=2}"));
            assertThat(one.onApplied(peer, new PeerMessage.Applied(Map.of(1, 1L, 9, 1L))))
                    .singleElement()
                    .isInstanceOf(Action.Complain.class);
        }
        assertThat(one.figures().unsure()).isEqualTo(1);
    }

    /** Reports overtake each other. */
    @Test
    void anOlderReportTakesNothingBack() {
        CausalReplica one = Replicas.of(1, List.of(write("a", 1, 1, 1)));
        one.onApplied(2, new PeerMessage.Applied(Map.of(1, 1L)));
        one.onApplied(2, new PeerMessage.Applied(Map.of(1, 0L)));
        one.onApplied(3, new PeerMessage.Applied(Map.of(1, 1L)));
        assertThat(one.figures().unsure()).isZero();
    }

    @Test
    void impossibleValuesCannotBeMade() {
        assertThatThrownBy(() -> new Version(0, 1)).hasMessageContaining("a Lamport time is 1 to");
        assertThatThrownBy(() -> new Version(1, 0)).hasMessage("data centres count from 1; there is no 0");
        assertThatThrownBy(() -> write("a", 2, 1, 1, write("b", 2, 2, 1).asDependency()))
                .hasMessage("a write is later than all it depends on, but a 2@1 is to depend on b 2@2");
        assertThatThrownBy(() -> write("a", 2, 1, 1, write("b", 1, 1, 1).asDependency()))
                .hasMessage("write 1 of data centre 1 cannot depend on its write 1");
        assertThatThrownBy(() -> new Held(1, List.of(2L))).hasMessageContaining("leave a gap");
        assertThatThrownBy(() -> new Prerequisites(Map.of("a", "b", "b", "a"))).hasMessageContaining("form a cycle");
        assertThatThrownBy(() -> new CausalSettings(4, 3, Prerequisites.NONE))
                .hasMessage("data centre 4 does not exist; the ids of 3 are 1 to 3");
    }
}
