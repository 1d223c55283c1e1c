package org.ftqueue.shell.command.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.shell.command.chaos.ChaosPlan.Step;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What holds for every plan. A failure names the plan with its seed. */
class ChaosPlanTest {
    private static final int PLANS = 600;
    private static final Subjects THREE_NODES = cluster(3, "worker");

    static Subjects cluster(int nodes, String... programs) {
        List<String> ids =
                IntStream.rangeClosed(1, nodes).mapToObj(id -> "n" + id).toList();
        return new Subjects(TargetKind.CLUSTER, ids, true, List.of(programs), true);
    }

    private static Stream<ChaosPlan> plans() {
        Random random = new Random(1);
        return LongStream.range(0, PLANS).mapToObj(seed -> {
            int size = 1 + random.nextInt(9);
            List<String> programs = List.of("worker", "web", "on").subList(0, random.nextInt(4));
            Subjects subjects = random.nextInt(4) == 0
                    ? new Subjects(
                            TargetKind.GROUP,
                            IntStream.range(0, size).mapToObj(Integer::toString).toList(),
                            true,
                            programs,
                            false)
                    : new Subjects(
                            TargetKind.CLUSTER,
                            cluster(size).members(),
                            random.nextInt(4) > 0,
                            programs,
                            random.nextInt(4) > 0);
            int millis = 1_000 + random.nextInt(random.nextBoolean() ? 3_000 : 120_000);
            return new ChaosPlan(seed, Duration.ofMillis(millis), subjects);
        });
    }

    static List<String> lines(ChaosPlan plan) {
        return plan.steps().stream().map(Step::line).toList();
    }

    private static List<String> lines(long seed, int seconds, Subjects subjects) {
        return lines(new ChaosPlan(seed, Duration.ofSeconds(seconds), subjects));
    }

    /** A seed in a bug report must mean the same on another machine. */
    @Test
    void aSeedHasFixedLines() {
        assertThat(String.join("; ", lines(7, 6, THREE_NODES)))
                .isEqualTo(
                        "app restart-failed on; sleep 950ms; local pause leader; sleep 350ms; app isolate worker;"
                                + " sleep 850ms; app kill worker; local heal; sleep 300ms; app restart worker; sleep 600ms;"
                                + " local resume last; sleep 750ms; app isolate worker; sleep 300ms; local kill leader;"
                                + " sleep 1600ms; local restart last; sleep 250ms; local heal; sleep 50ms; app restart-failed off");
    }

    @Test
    void theSameSeedGivesTheSameLinesAndAnotherSeedOthers() {
        Set<List<String>> scripts = new HashSet<>();
        for (long seed = -50; seed < 50; seed++) {
            List<String> lines = lines(seed, 30, cluster(3, "a", "b"));
            assertThat(lines(seed, 30, cluster(3, "b", "a"))).isEqualTo(lines);
            assertThat(scripts.add(lines)).as("seed %d is new", seed).isTrue();
        }
    }

    @Test
    void eachLineCanRunWhereItStandsAndEverythingIsRepairedInTime() {
        plans().forEach(plan -> {
            ScriptModel model = ScriptModel.after(plan);
            assertThat(model.faults()).as("%s", plan).isEmpty();
            assertThat(model.millis()).as("%s", plan).isEqualTo(plan.duration().toMillis());
        });
    }

    @Test
    void theClusterCanServeForFourFifthsOfTheTime() {
        plans().forEach(plan -> assertThat(5 * ScriptModel.after(plan).outageMillis())
                .as("%s", plan)
                .isLessThanOrEqualTo(plan.duration().toMillis()));
    }

    @Test
    void evenTheShortestPlanHitsTheLeaderAndKillsEachProgram() {
        plans().forEach(plan -> {
            List<String> lines = lines(plan);
            assertThat(lines)
                    .as("%s", plan)
                    .anyMatch(line -> line.matches("local \\w+ leader|sequencer local disturb --loss .* --delay .*"));
            plan.subjects()
                    .programs()
                    .forEach(name -> assertThat(lines).as("%s", plan).contains("app kill " + name));
        });
    }

    @Test
    void aMinuteHasEveryKindOfFaultAndManyKillsOfAProgram() {
        for (long seed = 0; seed < 100; seed++) {
            ChaosPlan plan = new ChaosPlan(seed, Duration.ofMinutes(1), THREE_NODES);
            assertThat(lines(plan))
                    .as("%s", plan)
                    .contains("local kill leader", "local pause leader", "local isolate leader")
                    .contains("app pause worker", "app isolate worker")
                    .anyMatch(line -> line.endsWith(" follower"))
                    .filteredOn("app kill worker"::equals)
                    .hasSizeGreaterThanOrEqualTo(7);
            assertThat(ScriptModel.after(plan).outageMillis()).as("%s", plan).isPositive();
        }
    }

    /** The first kill then finds a job that is done and not acknowledged. */
    @Test
    void aProgramIsFirstKilledWhileItIsIsolated() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(lines(seed, 5, THREE_NODES).stream().filter(line -> line.endsWith(" worker")))
                    .startsWith("app isolate worker", "app kill worker");
        }
    }

    @Test
    void everyLineParses(@TempDir Path state) {
        TreeMap<String, String> forms = new TreeMap<>();
        plans().flatMap(plan -> lines(plan).stream()).forEach(line -> forms.put(line.replaceAll("[0-9]+", ""), line));
        TestEnvironment world = new TestEnvironment(state);

        assertThat(world.run("--check", "-e", String.join("; ", forms.values())))
                .as(world.err())
                .isZero();
    }
}
