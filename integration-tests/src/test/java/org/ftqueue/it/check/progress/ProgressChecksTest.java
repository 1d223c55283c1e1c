package org.ftqueue.it.check.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Event;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.HistoryText;
import org.ftqueue.it.check.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records of 30 seconds with one observation a second. In a node, {@code #} stands for an index that grows. */
class ProgressChecksTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String WELL = "healthy,ok,#,# ";
    private static final String DOWN = "faulty,silent,0,0 ";
    private static final Verdict HELD = new Verdict.Passed();
    private static final History SILENCE = new History(List.of());

    private static List<Observation> observed(IntFunction<String> atSecond) {
        return IntStream.rangeClosed(0, 30)
                .mapToObj(second -> second * SECOND + " "
                        + atSecond.apply(second)
                                .replace("#", Integer.toString(100 + second))
                                .strip())
                .map(Observation::parse)
                .toList();
    }

    private static History pushesAt(String otherEvent, int... seconds) {
        return HistoryText.read(IntStream.of(seconds)
                        .mapToObj(at -> "c1#%d %d..%d push 1 %d = 1 @%d-0\n"
                                .formatted(at, at * SECOND - 1, at * SECOND, at, at))
                        .collect(Collectors.joining())
                + otherEvent);
    }

    private static Verdict answers(IntFunction<String> atSecond, History history) {
        return Delay.verdict(AnswerCheck.delays(observed(atSecond), history), List.of());
    }

    private static Verdict readiness(IntFunction<String> atSecond) {
        return Delay.verdict(ReadinessCheck.delays(observed(atSecond)), List.of());
    }

    @Test
    void tenSecondsWithoutAPushAreAllowedAndElevenAreNot() {
        assertThat(answers(second -> DOWN + WELL + WELL, pushesAt("", 10, 20))).isEqualTo(HELD);
        assertThat(answers(second -> DOWN + WELL + WELL, pushesAt("", 10, 21)))
                .hasToString("for 11.0 s from second 10.0, no push was acknowledged while n2, n3 were healthy");
    }

    @Test
    void aClusterThatOnlyReadsAndRejectsDoesNotServe() {
        String others = """
                c2#1 15000000000..15000000001 size 1 = 1 @15-0
                c2#2 16000000000..16000000001 push 1 7 = NO_SPACE @16-0
                """;
        assertThat(answers(second -> DOWN + WELL + WELL, pushesAt(others, 10, 21)))
                .isInstanceOf(Verdict.Violated.class);
    }

    @Test
    void oneClientThatIsStuckIsFoundHoweverItsRequestEnds() {
        History late = pushesAt("c2#1 5000000000..17000000000 pop 1 1 = [10] @17-0", 10, 20);
        assertThat(answers(second -> DOWN + WELL + WELL, late))
                .hasToString("for 12.0 s from second 5.0, c2#1 had no answer while n2, n3 were healthy");
        for (Ending ending : List.of(new Ending.Unknown(), new Ending.Refused(17 * SECOND, Reason.NO_LEADER))) {
            History history = new History(late.events().stream()
                    .map(event ->
                            event.client() == 2 ? new Event(2, 1, event.invoked(), event.operation(), ending) : event)
                    .toList());
            assertThat(answers(second -> DOWN + WELL + WELL, history))
                    .asString()
                    .contains("c2#1 had no answer");
        }
    }

    @Test
    void theTimeCountsFromWhenAMajorityHasStarted() {
        assertThat(answers(second -> DOWN + WELL + (second < 20 ? DOWN : WELL), SILENCE))
                .isEqualTo(HELD);
        assertThat(answers(second -> DOWN + WELL + (second < 19 ? DOWN : WELL), SILENCE))
                .isNotEqualTo(HELD);
    }

    @Test
    void theSameMajorityMustStayHealthyWhateverTheOthersDo() {
        assertThat(answers(second -> WELL + (second / 8 % 2 == 0 ? DOWN + WELL : WELL + DOWN), SILENCE))
                .isEqualTo(HELD);
        assertThat(answers(second -> WELL + WELL + (second % 2 == 0 ? DOWN : WELL), SILENCE))
                .isNotEqualTo(HELD);
    }

    @ParameterizedTest
    @CsvSource({"1>2 2>1 1>3 3>1, true", "1>3 3>1, true", "0>1, true", "1>2 2>3 3>1, false", "1>0 2>0, false"})
    void aMajorityNeedsItsLinksInBothDirectionsAndItsClients(String impaired, boolean owesAnswers) {
        assertThat(answers(second -> WELL.repeat(3) + impaired, SILENCE) instanceof Verdict.Violated)
                .isEqualTo(owesAnswers);
    }

    @Test
    void halfOfTheNodesAreNoMajority() {
        assertThat(answers(second -> WELL + WELL + DOWN + DOWN, SILENCE)).isEqualTo(HELD);
        assertThat(answers(second -> WELL + WELL + DOWN + DOWN + WELL, SILENCE)).isNotEqualTo(HELD);
    }

    @Test
    void timeThatWasNotObservedDoesNotCount() {
        List<Observation> all = observed(second -> "healthy,ok,1,1 ".repeat(3));
        List<Observation> some = List.of(all.get(0), all.get(1), all.get(29), all.get(30));
        assertThat(Delay.verdict(AnswerCheck.delays(some, SILENCE), List.of())).isEqualTo(HELD);
        assertThat(Delay.verdict(ReadinessCheck.delays(some), List.of())).isEqualTo(HELD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faulty,ok,5,5      | said ok while the node made no progress
            faulty,ok,#,5      | said ok while the node made no progress
            healthy,ok,5,#     | said ok while the node made no progress
            healthy,fails,#,#  | failed while the node was healthy and served
            healthy,silent,#,# | failed while the node was healthy and served
            """)
    void readyzMayBeWrongOnlyForAWhile(String node, String reason) {
        assertThat(readiness(second -> WELL + WELL + node))
                .hasToString("for 30.0 s from second 0.0, /readyz of n3 " + reason);
        assertThat(readiness(second -> WELL + WELL + (second % 11 == 0 ? WELL : node)))
                .isEqualTo(HELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy,fails,5,5", "faulty,fails,#,#", "faulty,ok,#,#", "healthy,fails,9#,#", DOWN})
    void theseAreNoLies(String node) {
        assertThat(readiness(second -> WELL + WELL + node)).isEqualTo(HELD);
    }

    @Test
    void anOccasionalFailureDoesNotExcuseANodeWithoutProgress() {
        assertThat(readiness(second -> DOWN + DOWN + (second % 5 == 0 ? "healthy,fails,5,5" : "healthy,ok,5,5")))
                .isNotEqualTo(HELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "5 healthy,ok,1", "5 healthy,fine,1,1", "5 healthy,ok,1,1 1>"})
    void aDamagedLineIsNamed(String line) {
        assertThatThrownBy(() -> Observation.parse(line)).hasMessage("'" + line + "' is no observation of a cluster");
    }
}
