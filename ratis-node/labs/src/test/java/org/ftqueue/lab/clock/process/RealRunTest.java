package org.ftqueue.lab.clock.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that are no machines; those that are run in {@code ClocksIT}. Whatever goes wrong, no directory is left. */
class RealRunTest {
    private static final RunPlan PLAN = new RunPlan(RunSettings.of(List.of(1, 2), 1), 1, RunPlan.World.REAL);
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    @TempDir
    private Path temporary;

    @TempDir
    private Path outside;

    private final List<String> told = new ArrayList<>();

    private final RealRun.Watcher watcher = new RealRun.Watcher() {
        @Override
        public void waiting(String reason) {
            told.add(reason);
        }

        @Override
        public void reached(long nanos) {}

        @Override
        public void died(ProcessExit exit) {
            told.add(exit.toString());
        }
    };

    private RealRun begin(Clock clock, String... command) throws IOException, InterruptedException {
        return RealRun.begin(
                PLAN,
                new RunDirectory(temporary.resolve("new/run")),
                new RealRun.Launch(List.of(command), 0, PATIENCE),
                clock,
                InstantSource.system(),
                watcher);
    }

    private IOException failure(Clock clock, String... command) {
        return assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> begin(clock, command))
                .actual();
    }

    private IOException failure(String script) {
        return failure(Clock.system(), "sh", "-c", script);
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void whyAMachineDidNotStartIsTold() {
        assertThat(failure("echo 'ftq: no room'; exit 7")).hasMessageMatching("machine [AB] did not start: no room");
    }

    @Test
    void aMachineThatIsKilledBeforeTheRunIsTold() {
        assertThat(failure("kill -9 $$")).hasMessageMatching("machine [AB] did not start: it was killed by signal 9");
    }

    /** A ends because B has gone, and is heard first. */
    @Test
    void theMachineThatWasKilledIsNamedAndNotTheOneThatMissesIt() {
        String script = "echo '@ listening 1'; read ports; if [ $1 = B ]; then echo $$ > %1$s/pid; kill -9 $$; fi;"
                + " until [ -s %1$s/pid ] && ! kill -0 $(cat %1$s/pid); do :; done; echo 'B is gone'; exit 7";
        assertThat(failure(script.formatted(outside))).hasMessage("machine B did not start: it was killed by signal 9");
    }

    @Test
    void aProgramThatIsNotThereIsTold() {
        assertThat(failure(Clock.system(), "no-such-program")).hasMessageContaining("no-such-program");
    }

    /** By a clock that goes on by a second whenever it is looked at. */
    @Test
    void machinesThatTakeTooLongAreNamed() {
        long[] now = {0};
        assertThat(failure(() -> now[0] += RunSettings.SECOND, "sh", "-c", "exec sleep 600"))
                .hasMessage("machines A and B did not start within 12 s; raise the timeout with --wait");
        assertThat(told)
                .containsExactly("waiting for machines A and B to start", "waiting for machines A and B to start");
    }

    @Test
    void anInterruptBeforeTheRunEndsIt() {
        Thread.currentThread().interrupt();
        assertThatExceptionOfType(InterruptedException.class)
                .isThrownBy(() -> begin(Clock.system(), "sh", "-c", "exec sleep 600"));
    }

    /** Their logs have a line of names and nothing else. */
    @Test
    void aRunInWhichNoMachineMakesATickIsNone() throws Exception {
        String script =
                "echo '@ listening 1'; read ports; echo names > $0/$1.csv; echo '@ connected'; read begin; exit 7";
        try (RealRun run = begin(Clock.system(), "sh", "-c", script)) {
            assertThatExceptionOfType(IOException.class)
                    .isThrownBy(run::await)
                    .withMessageStartingWith("no machine has logged a tick");
        }
        assertThat(told)
                .containsExactlyInAnyOrder("machine A died: it printed nothing", "machine B died: it printed nothing");
    }

    @Test
    void whatStoodInTheDirectoryBeforeStays() throws IOException {
        Path notes = Files.createDirectories(temporary.resolve("new/run")).resolve("notes");
        Files.writeString(notes, "mine");
        failure("exit 7");
        assertThat(temporary.resolve("new/run")).isDirectoryContaining(notes::equals);
        Files.delete(notes);
        Files.delete(temporary.resolve("new/run"));
        Files.delete(temporary.resolve("new"));
    }
}
