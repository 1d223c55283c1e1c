package org.ftqueue.lab.spacetime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class VectorClocksTest {
    /** a1 to b1, b2 to c1, c2 to a3; a2 and c0 know nothing of each other. */
    private static SpaceTime run(String a, String b, String c) {
        return new SpaceTime(
                "",
                "",
                List.of(a, b, c),
                List.of(
                        Event.of("c0", c, 0, Event.Kind.INTERNAL, "thinks"),
                        Event.of("a1", a, 1, Event.Kind.SEND, "to B").withLamport(1),
                        Event.of("a2", a, 2, Event.Kind.INTERNAL, ""),
                        Event.of("b1", b, 3, Event.Kind.RECEIVE, "from A\nc {}"),
                        Event.of("b2", b, 4, Event.Kind.SEND, "to C"),
                        Event.of("c1", c, 5, Event.Kind.RECEIVE, "from B"),
                        Event.of("c2", c, 6, Event.Kind.SEND, "to A and B"),
                        Event.of("a3", a, 7, Event.Kind.RECEIVE, "from C")),
                List.of(
                        new Message.Delivered("a1", "b1", ""),
                        new Message.Delivered("b2", "c1", ""),
                        new Message.Delivered("c2", "a3", ""),
                        new Message.Lost("c2", b, 7, "")),
                List.of());
    }

    @Test
    void theyAreThoseComputedByHand() {
        VectorClocks clocks = new VectorClocks(run("A", "B", "C"));
        assertThat(clocks.after("c0")).containsExactly(0L, 0L, 1L);
        assertThat(clocks.after("a1")).containsExactly(1L, 0L, 0L);
        assertThat(clocks.after("a2")).containsExactly(2L, 0L, 0L);
        assertThat(clocks.after("b1")).containsExactly(1L, 1L, 0L);
        assertThat(clocks.after("b2")).containsExactly(1L, 2L, 0L);
        assertThat(clocks.after("c1")).containsExactly(1L, 2L, 2L);
        assertThat(clocks.after("c2")).containsExactly(1L, 2L, 3L);
        assertThat(clocks.after("a3")).containsExactly(3L, 2L, 3L);
        assertThatIllegalArgumentException().isThrownBy(() -> clocks.after("a4"));
    }

    @Test
    void shiVizGetsTwoLinesForEachEvent() throws IOException {
        StringBuilder text = new StringBuilder();
        ShiViz.write(run("A", "B", "C"), text);
        assertThat(text).hasToString("""
                (?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)

                C {"C":1}
                thinks
                A {"A":1}
                to B, clock 1
                A {"A":2}
                internal
                B {"A":1, "B":1}
                from A c {}
                B {"A":1, "B":2}
                to C
                C {"A":1, "B":2, "C":2}
                from B
                C {"A":1, "B":2, "C":3}
                to A and B
                A {"A":3, "B":2, "C":3}
                from C
                """);
    }

    /** In Java a brace that is meant itself has to be escaped; in JavaScript, where ShiViz runs, it need not be. */
    @Test
    void itsExpressionFindsEveryEventWhateverTheNames() throws IOException {
        StringBuilder text = new StringBuilder();
        ShiViz.write(run("dc 1", "dc_1", "\"{x}\\\u2028"), text);
        String log = text.substring(text.indexOf("\n\n") + 2);
        Matcher matcher =
                Pattern.compile(ShiViz.EXPRESSION.replace("{.*}", "\\{.*\\}")).matcher(log);
        List<String> hosts = matcher.results()
                .map(found -> log.substring(found.start(1), found.end(1)))
                .toList();
        assertThat(hosts).containsExactly("__x___", "dc_1", "dc_1", "dc_1_2", "dc_1_2", "__x___", "__x___", "dc_1");
    }
}
