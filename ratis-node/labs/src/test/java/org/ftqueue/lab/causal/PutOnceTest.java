package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.lab.causal.Replicas.put;
import static org.ftqueue.lab.causal.Replicas.request;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client that had no answer asks again, and one write is made. */
class PutOnceTest {
    private final CausalReplica one = Replicas.of(1);

    @Test
    void theSameRequestGetsTheSameWriteAgain() {
        Write first = Replicas.kept(one.onPut(put(request(7, 1), "a", 0), 0)).get(0);
        one.onPut(put("b", 0), 0);
        List<Action> again = one.onPut(put(request(7, 1), "a", 9), 0);
        assertThat(Replicas.kept(again)).isEmpty();
        assertThat(Replicas.shown(again)).isEmpty();
        assertThat(Replicas.answers(again)).containsExactly(new Answer.Written(first));
        assertThat(Replicas.lines(again)).containsExactly("retry by client alice: a 1@1 is already written");
    }

    @Test
    void soItDoesAfterARestart() {
        Write first = Replicas.kept(one.onPut(put(request(7, 1), "a", 0), 0)).get(0);
        CausalReplica restarted = Replicas.of(1, List.of(first));
        assertThat(Replicas.answers(restarted.onPut(put(request(7, 1), "a", 0), 0)))
                .containsExactly(new Answer.Written(first));
    }

    /** The first connection is gone, and whoever asked last is told. */
    @Test
    void askedAgainWhileItWaits() {
        Write glad = Replicas.waiting(one.onPut(put(request(7, 1), "glad", 0), 0));
        List<Action> again = List.copyOf(
                one.onPut(new Request.Put(2, request(7, 1), "alice", glad.key(), glad.value(), 0, List.of()), 0));
        assertThat(Replicas.answers(again))
                .containsExactly(new Answer.Waiting(glad, List.of(new Prerequisite("found"))));
        one.onPut(put("lost", 0), 0);
        List<Action> released = one.onPut(put("found", 0), 0);
        assertThat(released)
                .contains(new Action.Reply(
                        2, new Answer.Written(Replicas.kept(released).get(1))));
    }

    @Test
    void aLaterPutOfItsClientEndsTheTimeToRepeatOneThatWaits() {
        one.onPut(put(request(7, 1), "glad", 0), 0);
        one.onPut(put(request(7, 2), "lost", 0), 0);
        assertThat(Replicas.shown(one.onPut(put("found", 0), 0))).containsExactly("found", "glad");
        refused("put 1 of client alice arrived after its later put 2, and can no longer be retried", 7, 1, "glad");
    }

    @Test
    void anOlderNumberIsRefusedAndALaterOneIsAnother() {
        one.onPut(put(request(7, 1), "a", 0), 0);
        assertThat(Replicas.kept(one.onPut(put(request(7, 3), "a", 0), 0))).hasSize(1);
        refused("put 1 of client alice arrived after its later put 3, and can no longer be retried", 7, 1, "a");
        refused("put 3 of client alice was sent before with other content: a 2@1", 7, 3, "b");
    }

    @Test
    void whatWasRefusedWasNotMade() {
        assertThat(Replicas.answers(one.onPut(put(request(7, 1), "", 0), 0)))
                .singleElement()
                .isInstanceOf(Answer.Refused.class);
        assertThat(Replicas.kept(one.onPut(put(request(7, 1), "a", 0), 0))).hasSize(1);
    }

    @Test
    void whoeverWroteLongAgoIsForgottenAndRefused() {
        one.onPut(put(request(9, 1), "a", 0), 0);
        one.onPut(put(request(7, 1), "a", 0), 0);
        one.onPut(put(request(7, 2), "a", 0), 0);
        Write again = Replicas.kept(one.onPut(put(request(9, 2), "a", 0), 0)).get(0);
        for (int client = 1; client < LastPuts.MAX_CLIENTS; client++) {
            one.onPut(put(request(1_000 + client, 1), "b", 0), 0);
        }
        assertThat(Replicas.answers(one.onPut(put(request(9, 2), "a", 0), 0)))
                .containsExactly(new Answer.Written(again));
        refused(
                "client alice is not among the last 10000 that wrote here, so it is unknown whether its"
                        + " put 2 was applied; read the key, then write it again as a new client if needed",
                7,
                2,
                "a");
        assertThat(Replicas.kept(one.onPut(put(request(1_001, 1), "b", 0), 0))).isEmpty();
        assertThat(Replicas.kept(one.onPut(put(request(8, 1), "b", 0), 0))).hasSize(1);
    }

    /** What is made elsewhere has request ids too. */
    @Test
    void theClientsOfOthersAreNotKnownHere() {
        one.onReplicate(2, new Write("a", "a!", new Version(1, 2), 1, List.of(), request(7, 1)), 0);
        assertThat(Replicas.kept(one.onPut(put(request(7, 1), "a", 0), 0))).hasSize(1);
        assertThat(one.figures().applied()).isEqualTo(Map.of(1, 1L, 2, 1L, 3, 0L));
    }

    private void refused(String why, long client, long number, String key) {
        assertThat(one.onPut(put(request(client, number), key, 0), 0))
                .containsExactly(new Action.Reply(1, new Answer.Refused(why)));
    }
}
