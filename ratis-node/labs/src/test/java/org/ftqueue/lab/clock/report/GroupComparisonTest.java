package org.ftqueue.lab.clock.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.ftqueue.lab.clock.Choices;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.log.RecordedRun;
import org.ftqueue.lab.clock.log.Series;
import org.junit.jupiter.api.Test;

/** Runs in which each machine has one event, so that every figure can be checked by hand. */
class GroupComparisonTest {
    private static final long LEADING_CLOCK = 100;

    /** A run for each clock of the slower machine, which jumps there at once and is behind by the rest. */
    private static Group group(String name, RunSettings settings, long... clocks) {
        return group(name, LEADING_CLOCK, settings, clocks);
    }

    private static Group group(String name, long leading, RunSettings settings, long... clocks) {
        List<RecordedRun> runs = LongStream.of(clocks)
                .mapToObj(clock -> RecordedRuns.jumpingTo(settings, clock, leading))
                .toList();
        return Group.of(new Series(name, runs));
    }

    private static RunSettings rates(int slow, int fast) {
        return RunSettings.of(List.of(slow, fast), 10);
    }

    private static List<String> comparisons(Group... groups) {
        List<String> paragraphs = new ArrayList<>(GroupComparison.withFirst(List.of(groups)));
        assertThat(paragraphs.remove(paragraphs.size() - 1))
                .contains("the slowest machine of each run", "fewer than 1 in 100");
        return paragraphs;
    }

    /** Means 60 and 20, deviation sqrt(2.5), t(4) = 2.776: 1.963 on both sides. */
    @Test
    void differencesAreToldWithTheirSizeAndTheLargerGroupFirst() {
        assertThat(comparisons(
                        group("slow", rates(1, 6), 58, 59, 60, 61, 62), group("like", rates(3, 4), 18, 19, 20, 21, 22)))
                .containsExactly("slow and like:"
                        + " With ticks of 1 and 6 a second the longest jump is 3 times that with ticks of 3 and 4 a second,"
                        + " 60.0 [58.0, 62.0] and 20.0 [18.0, 22.0]."
                        + " With ticks of 3 and 4 a second the distance from the leading clock at the end is twice that with"
                        + " ticks of 1 and 6 a second, 80.0 [78.0, 82.0] and 40.0 [38.0, 42.0]."
                        + " 5 and 5 runs are too few to tell whether there is a difference in the queue at the end,"
                        + " 0 [0, 0] and 0 [0, 0]."
                        + " For more runs, use 'ftq clocks experiment --virtual --runs 20'.");
    }

    @Test
    void fiveRunsThatOverlapAreTooFewToTell() {
        assertThat(comparisons(
                        group("one", rates(1, 6), 58, 59, 60, 61, 62), group("other", rates(1, 6), 59, 60, 61, 62, 63)))
                .containsExactly(
                        "one and other: 5 and 5 runs are too few to tell whether there is a difference in the longest jump,"
                                + " 60.0 [58.0, 62.0] and 61.0 [59.0, 63.0], and in the queue at the end, 0 [0, 0] and 0 [0, 0],"
                                + " and in the distance from the leading clock at the end, 40.0 [38.0, 42.0] and"
                                + " 39.0 [37.0, 41.0]."
                                + " For more runs, use 'ftq clocks experiment --virtual --runs 20'.");
    }

    @Test
    void whatChanceExplainsInTwentyRunsIsNoDifference() {
        Group one = group("one", rates(1, 6), LongStream.range(50, 70).toArray());
        Group other = group("other", rates(1, 6), LongStream.range(51, 71).toArray());
        assertThat(comparisons(one, other))
                .singleElement()
                .asString()
                .startsWith("one and other: No significant difference in the longest jump,")
                .doesNotContain("--runs");
    }

    /** A machine that jumps farther, in a run whose leading clock is farther ahead. */
    @Test
    void whatIsLargerInOneGroupIsOneSentence() {
        Group near = group("near", rates(1, 6), 11, 12, 13, 14, 15);
        Group far = group("far", 300, rates(1, 7), 37, 38, 39, 40, 41);
        assertThat(comparisons(near, far))
                .singleElement()
                .asString()
                .startsWith(
                        "near and far: With ticks of 1 and 7 a second the longest jump is 3 times that with ticks of 1 and 6"
                                + " a second, 39.0 [37.0, 41.0] and 13.0 [11.0, 15.0]; the distance from the leading clock at the end"
                                + " is 3 times as large, 261 [259, 263] and 87.0 [85.0, 89.0].");
    }

    /** Four distances of 0 and one of 1 have a mean that may as well be 0: nothing is so many times that. */
    @Test
    void nothingIsSaidToBeManyTimesNearlyNothing() {
        assertThat(comparisons(
                        group("a", rates(1, 6), 100, 100, 100, 100, 99), group("b", rates(1, 5), 50, 51, 52, 53, 54)))
                .singleElement()
                .asString()
                .contains(
                        "With ticks of 1 and 5 a second the distance from the leading clock at the end is larger than with"
                                + " ticks of 1 and 6 a second, 48.0 [46.0, 50.0] and 0.20 [-0.36, 0.76].");
    }

    @Test
    void eachOfManyGroupsIsComparedWithTheFirst() {
        RunSettings settings = rates(1, 6);
        List<String> paragraphs = comparisons(
                group("1", settings, 10, 11, 12, 13, 14),
                group("2", settings.withDie(5), 20, 21, 22, 23, 24),
                group("3", rates(3, 4).withDie(5), 30, 31, 32, 33, 34));
        assertThat(paragraphs).hasSize(2);
        assertThat(paragraphs.get(0))
                .startsWith("1 and 2: ")
                .contains("With a die of 5 sides the longest jump is 1.8 times that with" + " a die of 10 sides, ");
        assertThat(paragraphs.get(1))
                .startsWith("1 and 3: ")
                .contains("With ticks of 3 and 4 a second and a die of 5 sides the longest jump is"
                        + " 2.7 times that with ticks of 1 and 6 a second and a die of 10 sides, ");
    }

    /** A sentence about the die would hide the rest. */
    @Test
    void groupsThatDifferInMoreThanIsSaidAreNamed() {
        RunSettings stamped = rates(1, 6)
                .withDie(5)
                .withChoices(new Choices(
                        Choices.SendToAll.ONCE, Choices.QueueLength.AFTER_TAKE, Choices.Stamp.CLOCK_BEFORE_SEND));
        assertThat(comparisons(
                        group("after", rates(1, 6), 10, 11, 12, 13, 14), group("before", stamped, 20, 21, 22, 23, 24)))
                .singleElement()
                .asString()
                .startsWith("after and before: ")
                .contains("In before the longest jump is 1.8 times that in after, ");
    }

    @Test
    void fewRunsTellNothing() {
        assertThat(comparisons(group("a", rates(1, 6), 1, 2, 3, 4), group("b", rates(3, 4), 91, 92, 93, 94)))
                .containsExactly("a and b: 4 and 4 runs are too few to tell whether there is a difference."
                        + " For more runs, use 'ftq clocks experiment --virtual --runs 20'.");
    }
}
