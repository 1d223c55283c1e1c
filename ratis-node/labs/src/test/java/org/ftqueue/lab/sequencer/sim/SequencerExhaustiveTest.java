package org.ftqueue.lab.sequencer.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Small groups with a few frames, and every choice of lost and repeated datagrams among the first ones: what a model
 * checker would do, as far as it goes. {@code -Dftq.sim.datagrams=COUNT} chooses among so many.
 */
@Slow
class SequencerExhaustiveTest {
    private static final int MOST_LOST = 3;
    private static final int MOST_TWICE = 2;
    private static final int DATAGRAMS = Integer.getInteger("ftq.sim.datagrams", 20);

    /**
     * With a client or a change of the members. A client sends its frames again whatever happens, which hides much, so less of
     * it shows as much; and a state is copied in each run with a change, which takes a while. Fewer than 8 leave too few
     * choices.
     */
    private static final int DATAGRAMS_OF_LONGER_RUNS = Math.max(8, DATAGRAMS * 3 / 5);

    /**
     * One small group.
     *
     * @param frames      of the members themselves, one after the other
     * @param ofOneClient frames of a client beside them
     * @param changes     of the members meanwhile, one after the other: + for one that comes, - for one that goes
     */
    private record Small(int members, int frames, int ofOneClient, String changes) {
        int datagrams() {
            return ofOneClient == 0 && changes.isEmpty() ? DATAGRAMS : DATAGRAMS_OF_LONGER_RUNS;
        }

        /** After a frame the next, while the datagrams of the first are on their way or have just arrived. */
        Conditions conditions() {
            SequencerSettings shipped = SequencerSettings.of(members, 0);
            List<Conditions.Submission> submissions = new ArrayList<>();
            for (int i = 0; i < frames; i++) {
                submissions.add(new Conditions.Submission(i % members, i * 200 * Conditions.MICRO));
            }
            List<Conditions.ClientPlan> clients = ofOneClient == 0
                    ? List.of()
                    : List.of(new Conditions.ClientPlan(Client.Kind.PATIENT, ofOneClient - 1, 2, 0));
            List<Conditions.Change> changing = new ArrayList<>();
            for (int i = 0; i < changes.length(); i++) {
                changing.add(new Conditions.Change(changes.charAt(i) == '+', i, i * 300 * Conditions.MICRO));
            }
            return Conditions.undisturbed(shipped, submissions, clients, changing);
        }
    }

    private record Explored(Small small, long runs) {}

    @Test
    void everyChoiceOfLossesAndDuplicatesEndsWell(TestReporter reporter) {
        List<Explored> all = Stream.of(
                        new Small(2, 2, 0, ""),
                        new Small(2, 3, 0, ""),
                        new Small(3, 2, 0, ""),
                        new Small(3, 3, 0, ""),
                        new Small(2, 0, 2, ""),
                        new Small(3, 0, 2, ""),
                        new Small(2, 1, 2, ""),
                        new Small(1, 2, 0, "+"),
                        new Small(2, 2, 0, "+"),
                        new Small(2, 2, 0, "-"),
                        new Small(3, 1, 0, "-"),
                        new Small(2, 1, 0, "++"),
                        new Small(1, 1, 1, "+-"))
                .parallel()
                .map(small -> new Explored(small, explore(small)))
                .toList();
        all.forEach(explored -> reporter.publishEntry(explored.toString()));
        assertThat(all).allSatisfy(explored -> assertThat(explored.runs()).isGreaterThan(1_000));
    }

    private static long explore(Small small) {
        ScriptedFate fate = new ScriptedFate(small.datagrams(), MOST_LOST, MOST_TWICE);
        long runs = 0;
        do {
            run(small, fate);
            runs++;
        } while (fate.next());
        return runs;
    }

    private static void run(Small small, ScriptedFate fate) {
        try {
            simulation(small, fate, false).runBriefly();
        } catch (Violation | RuntimeException broken) {
            throw new AssertionError(report(small, ScriptedFate.of(fate.toString()), broken), broken);
        }
    }

    private static String report(Small small, ScriptedFate fate, Throwable broken) {
        Simulation simulation = simulation(small, fate, true);
        try {
            simulation.runBriefly();
        } catch (Violation | RuntimeException again) {
            simulation.trace().say(again::toString);
        }
        return "%s, datagrams %s (lost -, twice 2): %s%n%s"
                .formatted(
                        small,
                        fate,
                        broken.getMessage(),
                        String.join("\n", simulation.trace().lines()));
    }

    private static Simulation simulation(Small small, ScriptedFate fate, boolean traced) {
        return new Simulation(small.conditions(), 1, Build.SHIPPED, (conditions, random, time) -> fate, traced);
    }
}
