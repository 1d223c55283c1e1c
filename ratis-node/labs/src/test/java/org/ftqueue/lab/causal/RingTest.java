package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Alice at data centre 1 loses and finds her ring, Bob at data centre 2 is glad, and data centre 3 hears of it. */
class RingTest {
    private static final Write LOST = Replicas.write("lost", 1, 1, 1);
    private static final Write FOUND = Replicas.write("found", 4, 1, 2, LOST.asDependency());
    private static final Write GLAD = Replicas.write("glad", 5, 2, 1, FOUND.asDependency());

    static Stream<List<Write>> arrivals() {
        return Stream.of(
                List.of(LOST, FOUND, GLAD),
                List.of(LOST, GLAD, FOUND),
                List.of(FOUND, LOST, GLAD),
                List.of(FOUND, GLAD, LOST),
                List.of(GLAD, LOST, FOUND),
                List.of(GLAD, FOUND, LOST));
    }

    @ParameterizedTest
    @MethodSource("arrivals")
    void everyOrderOfArrivalShowsTheSame(List<Write> arrivals) {
        CausalReplica three = Replicas.of(3);
        List<String> shown = new ArrayList<>();
        for (Write write : arrivals) {
            shown.addAll(Replicas.shown(three.onReplicate(write.origin(), write, 0)));
        }
        assertThat(shown).containsExactly("lost", "found", "glad");
    }

    /** Neither of them has read anything: it is declared, not seen. */
    @ParameterizedTest
    @MethodSource("arrivals")
    void nobodyNeedsToHaveReadForPrerequisitesToHold(List<Write> arrivals) {
        everyOrderOfArrivalShowsTheSame(arrivals.stream()
                .map(write -> Replicas.write(write.key(), write.version().time(), write.origin(), write.number()))
                .toList());
    }

    @Test
    void prerequisitesHoldAtHomeToo() {
        CausalReplica two = Replicas.of(2);
        List<Action> asked = List.copyOf(two.onPut(Replicas.put("glad", 0), 0));
        assertThat(Replicas.kept(asked)).isEmpty();
        Write waiting = Replicas.waiting(asked);
        assertThat(Replicas.answers(asked))
                .containsExactly(new Answer.Waiting(waiting, List.of(new Prerequisite("found"))));
        assertThat(Replicas.lines(two.onReplicate(1, LOST, 0))).doesNotContain("applied glad");
        List<Action> released = two.onReplicate(1, FOUND, 2 * Replicas.SECOND);
        assertThat(Replicas.answers(released)).singleElement().isEqualTo(new Answer.Written(glad(FOUND.version())));
        assertThat(Replicas.lines(released))
                .containsExactly(
                        "received from server 1 at time 4: found \"found!\"",
                        "applied found 4@1",
                        "released glad 5@2 of client alice after 2.0 seconds",
                        "applied glad 5@2");
    }

    /** An effect is later than its cause, though it was asked for before. */
    private static Write glad(Version cause) {
        return new Write("glad", "glad!", new Version(cause.time() + 1, 2), 1, List.of(), Replicas.lastRequest());
    }

    @Test
    void aPutThatWaitsOutlivesItsDataCentre() {
        CausalReplica two = Replicas.of(2);
        Write waiting = Replicas.waiting(two.onPut(Replicas.put("glad", 0), 0));
        CausalReplica again = Replicas.of(2, List.of(LOST), List.of(waiting));
        assertThat(again.resume(0)).isEmpty();
        assertThat(again.figures().stalled()).isEqualTo(1);
        assertThat(Replicas.shown(again.onReplicate(1, FOUND, 0))).containsExactly("found", "glad");

        Write glad = glad(FOUND.version());
        CausalReplica causeOnly = Replicas.of(2, List.of(LOST, FOUND), List.of(waiting));
        assertThat(Replicas.kept(causeOnly.resume(0))).containsExactly(glad);
        CausalReplica both = Replicas.of(2, List.of(LOST, FOUND, glad), List.of(waiting));
        assertThat(both.resume(0)).isEmpty();
    }

    /** The log of an earlier build has it with the time that it had when it came, and the others know it so. */
    @Test
    void whatAnEarlierBuildHasKeptStaysAsItIs() {
        Write early = Replicas.write("glad", 1, 2, 1);
        CausalReplica two = Replicas.of(2, List.of(early));
        two.onReplicate(1, LOST, 0);
        assertThat(two.onReplicate(1, FOUND, 0)).contains(new Action.Show(early, true));
    }

    @Test
    void theLogOfDataCentreThreeReadsLikeAStory() {
        CausalReplica three = Replicas.of(3);
        List<String> lines = new ArrayList<>();
        lines.add(new ReplicaEvent.ClientConnected("carol", "127.0.0.1:40112").text());
        lines.add(new ReplicaEvent.ServerConnected(1, "127.0.0.1:40113").text());
        lines.addAll(Replicas.lines(three.onGreeted(1)));
        lines.addAll(Replicas.lines(three.onPut(Replicas.put("hello", 0), 0)));
        lines.addAll(Replicas.lines(three.onReplicate(2, GLAD, Replicas.SECOND)));
        lines.addAll(Replicas.lines(three.onReplicate(1, LOST, 3 * Replicas.SECOND)));
        lines.addAll(Replicas.lines(three.onReplicate(1, FOUND, 6 * Replicas.SECOND + 200_000_000)));
        assertThat(lines)
                .containsExactly(
                        "client carol connected from 127.0.0.1:40112",
                        "server 1 connected from 127.0.0.1:40113",
                        "accepting requests from server 1",
                        "received directly from client alice at time 1: hello \"hello!\"",
                        "applied hello 1@3",
                        "received from server 2 at time 5: glad \"glad!\"",
                        "stalled glad 5@2: waits for found 4@1",
                        "received from server 1 at time 1: lost \"lost!\"",
                        "applied lost 1@1",
                        "received from server 1 at time 4: found \"found!\"",
                        "applied found 4@1",
                        "released glad 5@2 after 5.2 seconds",
                        "applied glad 5@2");
    }
}
