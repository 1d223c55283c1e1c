package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.invocation.ProgramCluster;
import org.ftqueue.shell.local.ProcessTree;
import org.ftqueue.shell.local.Watchdog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nothing of a run is left when its item comes again, however the processes hide. */
@Timeout(Waits.TEST_SECONDS)
class ProgramTest {
    /** Each child writes its pid to a file of its own when it is in place, and sleeps. */
    private static final String CHILDREN = """
            cd "$0"
            child='echo $$ >"$0"; exec sleep 100'
            sh -c "$child" plain &
            timeout 100 sh -c "$child" own-group &
            sh -c "trap '' TERM; $child" deaf &
            (env -i timeout 100 /bin/sh -c "$child" orphan-without-variables &)
            (setsid sh -c "trap '' TERM; $child" daemon &)
            """;

    private static final List<String> NAMES =
            List.of("plain", "own-group", "deaf", "orphan-without-variables", "daemon");

    private final List<ProcessHandle> children = new ArrayList<>();
    private final Printed dropped = new WholeLines(text -> {});

    @TempDir
    private Path directory;

    @AfterEach
    void endWhatIsLeft() {
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private Program program(String script) throws IOException {
        return Program.of(
                List.of("sh", "-c", script, directory.toString()),
                Map::of,
                ProgramCluster.INHERITED,
                new TestEnvironment(directory)
                        .variable("PATH", System.getenv("PATH"))
                        .build());
    }

    private void awaitChildren(List<String> names) throws IOException {
        for (String name : names) {
            Path file = directory.resolve(name);
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> Files.exists(file) && Files.size(file) > 0);
            children.add(ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                    .orElseThrow());
        }
    }

    /** A zombie does not run, but is alive for Java until something reaps it. */
    private List<ProcessHandle> running() throws IOException {
        List<ProcessHandle> running = new ArrayList<>();
        for (ProcessHandle child : children) {
            try {
                if (!Files.readString(Path.of("/proc/" + child.pid() + "/stat")).contains(") Z ") && child.isAlive()) {
                    running.add(child);
                }
            } catch (NoSuchFileException ended) {
                // as it should
            }
        }
        return running;
    }

    @Test
    void anInterruptEndsEveryProcessOfAProgramThatPrintsWithoutEnd() throws Exception {
        try (Program program =
                program(CHILDREN + "env -i setsid /bin/sh -c \"trap '' TERM; $child\" own-session &\nyes\n")) {
            ProgramRun run = program.start(new byte[0], Map.of());
            awaitChildren(NAMES);
            awaitChildren(List.of("own-session"));
            assertThatThrownBy(() -> run.await(dropped, dropped, () -> {
                        throw new InterruptedException();
                    }))
                    .isInstanceOf(InterruptedException.class);
            assertThat(running()).isEmpty();
        }
    }

    @Test
    void aProgramThatFailsLeavesNothingBehind() throws Exception {
        try (Program program = program(CHILDREN + "until [ -e go ]; do sleep 0.05; done; exit 3")) {
            ProgramRun run = program.start(new byte[0], Map.of());
            awaitChildren(NAMES);
            Files.createFile(directory.resolve("go"));
            assertThatThrownBy(() -> run.await(dropped, dropped, () -> {})).hasMessage("exit code 3");
            assertThat(running()).isEmpty();
        }
    }

    @Test
    void aProgramThatEndedWithZeroWhileTheWorkerWaitedForItsReaderHasSucceeded() throws Exception {
        try (Program program = program("cd \"$0\"; until [ -e go ]; do sleep 0.05; done; echo last")) {
            ProgramRun run = program.start(new byte[0], Map.of());
            Results results = new Results();
            run.await(results, dropped, () -> {
                assertThatCode(() -> Files.createFile(directory.resolve("go"))).doesNotThrowAnyException();
                Awaitility.await().until(run::hasEnded);
                throw new InterruptedException();
            });
            assertThat(Thread.interrupted()).isTrue();
            assertThat(results.items(Results.Cut.WHOLE)).containsExactly("last".getBytes(StandardCharsets.UTF_8));
        }
    }

    /** For the watchdog, a close with a run left is the same as the death of its worker. */
    @Test
    void theProcessesOfADeadWorkerEnd() throws Exception {
        try (Program program = program(CHILDREN + "wait")) {
            program.start(new byte[0], Map.of());
            awaitChildren(NAMES);
        }
        Awaitility.await().ignoreExceptions().until(() -> running().isEmpty());
    }

    /** A run can be ended long after its program, if the worker waited for the reader of its output. */
    @Test
    void aSessionThatGotThePidOfAnEndedProgramIsSpared() throws Exception {
        Process stranger = leadSession("stranger");
        ProcessHandle ended = (ProcessHandle) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProcessHandle.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "pid" -> stranger.pid();
                    case "hashCode" -> 0;
                    default -> false;
                });
        new ProcessTree(ended, ProcessTree.RUN_MARK, "ended").end(Duration.ofSeconds(2));
        assertThat(running()).hasSize(1);

        Process watched = leadSession("watched");
        Files.createFile(Files.createDirectory(directory.resolve("run-1")).resolve("socket"));
        try (Watchdog watchdog = Watchdog.ofWorker(directory.resolve("run-"))) {
            watchdog.ended(stranger, "ended");
            watchdog.begun(watched, "watched");
        }
        // The watchdog reads in order, and a process dies of the first signal that it gets.
        watched.waitFor();
        assertThat(directory.resolve("run-1")).doesNotExist();
        assertThat(stranger.destroyForcibly().waitFor()).isEqualTo(128 + 9);
    }

    private Process leadSession(String name) throws IOException {
        Process leader = new ProcessBuilder("setsid", "sh", "-c", "echo $$ >\"$0\"; exec sleep 100", name)
                .directory(directory.toFile())
                .start();
        awaitChildren(List.of(name));
        return leader;
    }

    @Test
    void theEndOfOneRunSparesAnother() throws Exception {
        try (Program program =
                program("[ -n \"$FAIL\" ] && exit 1; cd \"$0\"; until [ -e go ]; do sleep 0.05; done; cat")) {
            ProgramRun spared = program.start("alive".getBytes(StandardCharsets.UTF_8), Map.of());
            ProgramRun failing = program.start(new byte[0], Map.of("FAIL", "yes"));
            assertThatThrownBy(() -> failing.await(dropped, dropped, () -> {})).hasMessage("exit code 1");
            Files.createFile(directory.resolve("go"));
            Results results = new Results();
            spared.await(results, dropped, () -> {});
            assertThat(results.items(Results.Cut.RAW)).containsExactly("alive".getBytes(StandardCharsets.UTF_8));
        }
    }
}
