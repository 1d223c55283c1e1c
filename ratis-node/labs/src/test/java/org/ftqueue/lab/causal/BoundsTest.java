package org.ftqueue.lab.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.lab.causal.Replicas.put;
import static org.ftqueue.lab.causal.Replicas.request;
import static org.ftqueue.lab.causal.Replicas.write;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How large things are at most, and what happens there. */
class BoundsTest {
    private final CausalReplica one = Replicas.of(1);

    @Test
    void keysAndValues() {
        assertThat(answer("k".repeat(255), "v".repeat(1 << 16))).isInstanceOf(Answer.Written.class);
        assertThat(answer("\u00e9".repeat(127) + "k", "")).isInstanceOf(Answer.Written.class);
        String key = "a key is 1 to 255 bytes on one line, without control characters";
        for (String wrong : List.of("", "k".repeat(256), "\u00e9".repeat(128), "a\nb", "a\u0000")) {
            assertThat(answer(wrong, "v")).isEqualTo(new Answer.Refused(key));
        }
        assertThat(answer("k", "v".repeat((1 << 16) + 1)))
                .isEqualTo(new Answer.Refused("a value has at most 65536 bytes, not 65537"));
        assertThatThrownBy(() -> write("", 1, 1, 1)).hasMessage(key);
        assertThatThrownBy(() -> new Write("a", "", new Version(1, 1), 0, List.of(), request(7, 1)))
                .hasMessage("writes count from 1; there is no 0");
    }

    private Answer answer(String key, String value) {
        return Replicas.answers(one.onPut(
                        new Request.Put(1, request(key.hashCode() & 0xffff, 1), "alice", key, value, 0, List.of()), 0))
                .get(0);
    }

    @Test
    void dependencies() {
        Dependency[] many = LongStream.rangeClosed(1, Write.MAX_DEPENDENCIES + 1)
                .mapToObj(number -> write("a", number, 2, number))
                .peek(write -> one.onReplicate(2, write, 0))
                .map(Write::asDependency)
                .toArray(Dependency[]::new);
        assertThat(Replicas.answers(one.onPut(put("b", 0, many), 0)))
                .containsExactly(new Answer.Refused(
                        "a write depends on at most 2048 others, not 2049; write something between long series"
                                + " of reads"));
    }

    /** It reads a board when its context is not long yet, and still writes. */
    @Test
    void aClientThatHeedsIsLongNeverHasTooMany() {
        ClientContext context = new ClientContext();
        for (long number = 1; !context.isLong(); number++) {
            context.read(new Answer.Value(write("a" + number, number, 2, number), false));
        }
        int most = context.dependencies().size() - 1 + Answer.Board.MAX_VALUES;
        assertThat(most).isLessThanOrEqualTo(Write.MAX_DEPENDENCIES);
        context.wrote(write("b", 5_000, 1, 1));
        assertThat(context.isLong()).isFalse();
    }

    @Test
    void theBoardHasTheNewestInTheOrderShown() {
        one.onPut(put("a", 0), 0);
        one.onPut(put("b", 0), 0);
        one.onPut(put("glad", 0), 0);
        one.onPut(put("a", 0), 0);
        assertThat(board()).containsExactly("b 2@1", "a 3@1");
        for (int i = 0; i < Answer.Board.MAX_VALUES; i++) {
            one.onPut(put("k" + i, 0), 0);
        }
        assertThat(board()).hasSize(1_000).startsWith("k0 4@1").endsWith("k999 1003@1");
    }

    private List<String> board() {
        Answer.Board board = (Answer.Board)
                Replicas.answers(one.onBoard(new Request.Board(1, List.of()))).get(0);
        return board.values().stream().map(value -> value.write().toString()).toList();
    }

    @Test
    void theEndOfTime() {
        for (long time : new long[] {-1, Version.MAX_TIME, Long.MAX_VALUE}) {
            assertThat(Replicas.answers(one.onPut(put("a", time), 0)))
                    .containsExactly(new Answer.Refused(
                            "a client's Lamport time is 0 to 9007199254740991 when it writes, not " + time));
        }
        assertThat(Replicas.shown(one.onReplicate(2, write("a", Version.MAX_TIME - 1, 2, 1), 0)))
                .containsExactly("a");
        assertThat(Replicas.kept(one.onPut(put("a", 0), 0)))
                .singleElement()
                .extracting(Write::version)
                .isEqualTo(new Version(Version.MAX_TIME, 1));
        assertThat(Replicas.answers(one.onPut(put("a", 0), 0)))
                .containsExactly(new Answer.Refused(
                        "the Lamport time has reached its maximum, 9007199254740992: no later write is possible"));
        assertThat(Replicas.shown(one.onReplicate(2, write("b", Version.MAX_TIME, 2, 2), 0)))
                .containsExactly("b");
        assertThat(Replicas.answers(one.onGet(new Request.Get(1, "b", List.of()))))
                .singleElement()
                .isInstanceOf(Answer.Value.class);
    }

    /** The number is there, the version that goes with it in the client's mind is not. */
    @Test
    void anImpossibleVersionIsRefused() {
        one.onPut(put("a", 0), 0);
        assertThat(Replicas.answers(one.onPut(put("b", 0, new Dependency("a", new Version(99, 1), 1)), 0)))
                .singleElement()
                .isInstanceOf(Answer.Refused.class);
    }

    /** What a peer says of a write beside its number does not matter. */
    @Test
    void aDependencyUnderAnotherVersionIsMetAllTheSame() {
        one.onReplicate(2, write("b", 9, 2, 1, new Dependency("x", new Version(8, 3), 1)), 0);
        assertThat(Replicas.shown(one.onReplicate(3, write("a", 1, 3, 1), 0))).containsExactly("a", "b");
    }

    @Test
    void aValueOfManyLinesIsOneLineInTheLog() {
        Request.Put put = new Request.Put(1, request(7, 1), "alice", "a", "x\ny\u001b" + "z".repeat(300), 0, List.of());
        assertThat(Replicas.lines(one.onPut(put, 0)).get(0))
                .isEqualTo("received directly from client alice at time 1: a \"x y " + "z".repeat(196) + "...\"");
    }

    @Test
    void reportsAreMadeForManyAtOnceAndOnlyIfThereIsSomethingNew() {
        assertThat(one.report()).isEmpty();
        one.onPut(put("a", 0), 0);
        one.onPut(put("a", 0), 0);
        assertThat(one.report())
                .hasSize(2)
                .contains(new Action.Send(3, new PeerMessage.Applied(Map.of(1, 2L, 2, 0L, 3, 0L))));
        assertThat(one.report()).isEmpty();
    }
}
