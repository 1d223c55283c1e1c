package org.ftqueue.lab.clock.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.Choices;
import org.ftqueue.lab.clock.Die;
import org.ftqueue.lab.clock.RunSettings;
import org.junit.jupiter.api.Test;

class PlanWordsTest {
    private static PlanWords said(String... keysAndTexts) {
        PlanWords words = new PlanWords();
        for (int i = 0; i < keysAndTexts.length; i += 2) {
            PlanKey key = PlanKey.inFile(keysAndTexts[i]).orElseThrow();
            words.add(key, keysAndTexts[i + 1], key.option());
        }
        return words;
    }

    private static RunPlan plan(PlanWords words) {
        return words.plan(Randomness.seeded(1));
    }

    @Test
    void nothingSaidIsTheClassicRun() {
        RunPlan plan = plan(new PlanWords());
        assertThat(plan.isVirtual()).isFalse();
        assertThat(plan.settings().machines()).isEqualTo(3);
        assertThat(plan.settings().rates()).allMatch(rate -> rate >= 1 && rate <= 6);
        assertThat(plan.settings().die()).isEqualTo(Die.CLASSIC);
        assertThat(plan.settings().choices()).isEqualTo(Choices.SHIPPED);
        assertThat(plan.settings().durationNanos()).isEqualTo(60 * RunSettings.SECOND);
    }

    @Test
    void everythingCanBeSaid() {
        RunPlan plan = plan(said(
                "world",
                "virtual",
                "seed",
                "-3",
                "rates",
                "1, 30,6",
                "internal",
                "4",
                "sendToAll",
                "each",
                "queueLength",
                "before",
                "stamp",
                "before",
                "seconds",
                "5",
                "networkMicros",
                "0"));
        assertThat(plan)
                .isEqualTo(new RunPlan(
                        new RunSettings(
                                List.of(1, 30, 6),
                                new Die(7),
                                new Choices(
                                        Choices.SendToAll.FOR_EACH_MESSAGE,
                                        Choices.QueueLength.BEFORE_TAKE,
                                        Choices.Stamp.CLOCK_BEFORE_SEND),
                                5 * RunSettings.SECOND,
                                0),
                        -3,
                        RunPlan.World.VIRTUAL));
    }

    @Test
    void theSameSeedDrawsTheSameRates() {
        PlanWords words = said("seed", "5", "machines", "26");
        assertThat(plan(words).settings().rates())
                .hasSize(26)
                .isEqualTo(plan(words).settings().rates())
                .isNotEqualTo(
                        plan(said("seed", "6", "machines", "26")).settings().rates());
    }

    @Test
    void seedsThatFollowEachOtherDrawDifferentRates() {
        List<Integer> first = new ArrayList<>();
        for (int seed = 1; seed <= 40; seed++) {
            first.add(plan(said("seed", Integer.toString(seed), "rateRange", "3..4"))
                    .settings()
                    .rates()
                    .get(0));
        }
        assertThat(first.subList(0, 20)).contains(3, 4);
        assertThat(first.subList(20, 40)).contains(3, 4);
    }

    @Test
    void aStrongerWordSilencesWhatSaysTheSameInAnotherWay() {
        PlanWords file = said("rates", "1,3,6", "die", "20", "seconds", "7");
        RunSettings settings =
                plan(said("rateRange", "4..4", "internal", "1").over(file)).settings();
        assertThat(settings.rates()).containsExactly(4, 4, 4);
        assertThat(settings.die()).isEqualTo(new Die(4));
        assertThat(settings.durationNanos()).isEqualTo(7 * RunSettings.SECOND);
    }

    @Test
    void whatCannotBeIsRefusedWithTheWordAndWhatWouldBeRight() {
        refused("--rates is a whole number from 1 to 1000000, not '0'", "rates", "1,0");
        refused("--rates is one rate for each of 2 to 26 machines", "rates", "1");
        refused("--machines is a whole number from 2 to 26, not '1'", "machines", "1");
        refused("--machines is 2, but --rates has 3", "machines", "2", "rates", "1,2,3");
        refused("--die is a whole number from 4", "die", "3");
        refused("--rates and --rate-range say the same", "rates", "1,2", "rateRange", "1..2");
        refused("--die and --internal say the same", "die", "5", "internal", "2");
        refused("--rate-range is a range such as 1..6, not '6'", "rateRange", "6");
        refused("from the slowest rate to the fastest, not 6..1", "rateRange", "6..1");
        refused("--seconds is a whole number from 1", "seconds", "0");
        refused("500002 ticks, and a report holds at most 500000", "rates", "1,1", "seconds", "250001");
        refused("--seed is a whole number, not 'x'", "seed", "x");
        refused("--stamp is after or before, not 'never'", "stamp", "never");
        refused("--world is real or virtual", "world", "imaginary");
    }

    private static void refused(String why, String... keysAndTexts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plan(said(keysAndTexts)))
                .withMessageContaining(why);
    }

    @Test
    void aFileSaysTheSame() {
        Map<String, String> values = PlanYaml.read("f.yaml", "rates: [1, 2]\ndie: 6\nform: 1\n", List.of("form"));
        RunSettings settings = plan(PlanYaml.words("f.yaml", values)).settings();
        assertThat(settings.rates()).containsExactly(1, 2);
        assertThat(settings.die()).isEqualTo(new Die(6));
    }

    @Test
    void aFileThatIsNoneIsRefusedByName() {
        refusedFile("2: not YAML: expected ',' or ']'", "die: 6\nrates: [1");
        refusedFile("must be a mapping", "1,2,3");
        refusedFile("unknown key 'rate'", "rate: 1");
        refusedFile("'die' must be a single value", "die: {sides: 6}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plan(PlanYaml.words("f.yaml", Map.of("die", "3"))))
                .withMessage("f.yaml: 'die' is a whole number from 4 to 1000000, not '3'");
    }

    private static void refusedFile(String why, String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanYaml.read("f.yaml", text, List.of()))
                .withMessageStartingWith("f.yaml:")
                .withMessageContaining(why);
    }

    @Test
    void theShippedFileIsTheClassicRunWithThreeRates() throws IOException {
        String text = Files.readString(Path.of("../../conf/clock-3.yaml"));
        RunPlan plan = plan(PlanYaml.words("clock-3.yaml", PlanYaml.read("clock-3.yaml", text, List.of())));
        assertThat(plan.settings()).isEqualTo(RunSettings.of(List.of(1, 3, 6), 60));
        assertThat(plan.isVirtual()).isFalse();
    }
}
