package org.ftqueue.shell.command.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Output;
import org.junit.jupiter.api.Test;

/** How a run ends, on commands that only pretend. */
class ChaosRunTest {
    private static final String KILL = "app kill worker";

    private final ChaosPlan plan = new ChaosPlan(7, Duration.ofMillis(400), ChaosPlanTest.cluster(3, "worker"));
    private final List<String> printed = new ArrayList<>();
    private final List<String> ran = new ArrayList<>();
    private final World world = new World();
    private Consumer<String> printer = printed::add;

    private static final class World implements ChaosRun.Observed {
        private boolean finished;
        private boolean ending;
        private Optional<String> dead = Optional.empty();

        @Override
        public boolean hasFinished(String program) {
            return finished;
        }

        @Override
        public Optional<String> deadMember() {
            return dead;
        }

        @Override
        public List<String> repairs() {
            return List.of("local resume n1", "local restart n2");
        }

        @Override
        public boolean isEnding() {
            return ending;
        }
    }

    private void run(ChaosRun.Commands commands) {
        ChaosRun.Commands noted = line -> {
            ran.add(line);
            return commands.run(line);
        };
        new ChaosRun(plan, world, noted, printer).run();
    }

    private static ChaosRun.Commands failing(String... lines) {
        return line -> Optional.of(new Failure(ExitCode.UNAVAILABLE, "refused"))
                .filter(failure -> List.of(lines).contains(line));
    }

    private void assertRepaired() {
        assertThat(ran).endsWith("local resume n1", "local restart n2", "app restart-failed off");
    }

    @Test
    void itPrintsItsSeedAndTheLinesThatItRuns() {
        run(failing());

        assertThat(printed.remove(0)).isEqualTo("# chaos --for 400ms --seed 7");
        assertThat(printed).isEqualTo(ChaosPlanTest.lines(plan));
        assertThat(printed).filteredOn(line -> !line.startsWith("sleep")).isEqualTo(ran);
    }

    @Test
    void aFailedLineEndsItAndOneFailedRepairDoesNotStopTheOthers() {
        assertThatThrownBy(() -> run(failing(KILL, "local resume n1")))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.UNAVAILABLE))
                .hasMessage("chaos --for 400ms --seed 7: 'app kill worker' has failed: refused; these repairs have"
                        + " failed, so run them again: local resume n1");
        assertRepaired();
        assertThat(printed).containsSequence(KILL, "# stopped early", "local resume n1");
    }

    @Test
    void anInterruptLetsTheCommandFinishAndThenRepairs() {
        Thread caller = Thread.currentThread();
        assertThatThrownBy(() -> run(line -> {
                    if (line.equals(KILL)) {
                        caller.interrupt();
                        assertThat(Thread.currentThread().isInterrupted()).isFalse();
                    }
                    return Optional.empty();
                }))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.INTERRUPTED))
                .hasMessageEndingWith("--seed 7: interrupted; its faults are repaired");
        assertThat(ran).containsSequence(KILL, "local resume n1");
        assertRepaired();
    }

    @Test
    void aClusterThatIsBeingRemovedIsNotRepaired() {
        world.ending = true;
        assertThatThrownBy(() -> run(failing(KILL))).hasMessage("interrupted");
        assertThat(ran).endsWith(KILL);
    }

    @Test
    void aReaderThatHasGoneDoesNotPreventTheRepair() {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        printer = new Output(out, out, Format.PLAIN, OptionalInt.empty())::tell;

        assertThatThrownBy(() -> run(line -> {
                    out.close();
                    return Optional.empty();
                }))
                .isInstanceOf(Output.ReaderGone.class);
        assertRepaired();
    }

    @Test
    void aNodeThatHasDiedByItselfIsAFailure() {
        world.dead = Optional.of("n2");
        assertThatThrownBy(() -> run(failing())).hasMessageContaining("n2 has exited, and chaos has not killed it");
        assertRepaired();
    }

    @Test
    void aProgramThatFinishesIsNotStartedAgain() {
        run(line -> {
            world.finished |= line.equals(KILL);
            return failing(KILL).run(line);
        });

        assertThat(printed).contains("# app restart worker");
        assertThat(ran).doesNotContain("app restart worker");
    }
}
