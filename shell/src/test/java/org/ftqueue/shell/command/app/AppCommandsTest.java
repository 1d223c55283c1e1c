package org.ftqueue.shell.command.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts and messages of {@code app}. {@code ProgramProcessesIT} follows its signals, and {@code IsolatedProgramsIT} its isolation. */
class AppCommandsTest {
    private static final String FAILING =
            "app start worker -- sh -c 'until [ -e go ]; do sleep 0.01; done; echo no database; exit 3'";

    private final ProgramScripts scripts;
    private final TestEnvironment world;

    AppCommandsTest(@TempDir Path directory) throws IOException {
        scripts = new ProgramScripts(directory);
        world = scripts.world;
    }

    @Test
    void faultsAndAnExitWithoutErrorFailNoScript() throws IOException {
        int code = scripts.run(
                "app start worker -- sleep 300",
                "app pause worker; app isolate worker",
                "expect --match '^worker\\tpaused\\t\\d+\\t-\\tyes$' -- app status",
                "app restart worker",
                "expect --match '^worker\\trunning\\t\\d+\\t-\\tyes$' -- app status",
                "local heal; app kill worker",
                "expect \"worker\\tdead\\t-\\t137\\tno\" -- app status",
                "expect --code 1 -- app kill worker",
                "app start worker -- echo finished",
                "expect 0 --within 60s --field programs.code -- app status",
                "expect finished -- app logs worker");

        assertThat(code).as(world.err()).isZero();
        assertThat(world.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --deadline 5m -- sh -c 'touch go; sleep 300'",
                "-run --deadline 5m -- sh -c 'touch go; sleep 300'",
                "expect never --within 5m -- run -- touch go"
            })
    void aProgramThatFailsEndsTheWaitAndFailsTheScript(String waiting) throws IOException {
        assertThat(scripts.run("app start other -- sh -c 'echo unrelated; sleep 300'", FAILING, waiting))
                .isEqualTo(1);
        assertThat(world.err())
                .contains("line 3: the program 'worker' has exited by itself with code 3")
                .containsOnlyOnce("line 3: the program")
                .contains("the last output of 'worker':\n  | no database\n")
                .doesNotContain("unrelated");
    }

    @Test
    void atThePromptAFailureIsToldAndChangesNoExitCode() {
        world.terminal(new Terminal(true, false, false))
                .input(FAILING + "\nexpect never --within 5m -- run -- touch go\napp logs worker\n");

        assertThat(world.run("--dir", scripts.cluster.toString())).isZero();
        assertThat(world.err()).containsOnlyOnce("has exited by itself with code 3");
        assertThat(world.out()).contains("no database");
    }

    @Test
    void aStopKillsAProgramThatIgnoresIt() throws IOException {
        int code = scripts.run(
                "app start worker -- sh -c 'trap \"\" TERM; echo ready; sleep 300'",
                "expect ready --within 60s -- app logs worker",
                "app stop worker --deadline 1ms",
                "expect 137 --field programs.code -- app status");

        assertThat(code).as(world.err()).isZero();
        assertThat(world.err()).contains("had not exited 1ms after SIGTERM, and was killed");
    }

    @Test
    void theKeptOutputHasALimit() throws IOException {
        int code = scripts.run(
                "app start worker -- sh -c 'seq 5000; printf %9000s x | tr \" \" y'",
                "expect dead --within 60s --field programs.state -- app status", "app logs worker");

        assertThat(code).as(world.err()).isZero();
        assertThat(world.out().lines().skip(1))
                .hasSize(1_000)
                .startsWith("4002")
                .endsWith("y".repeat(2_000) + "…");
    }

    @Test
    void itNeedsAShellAKnownNameAndALocalCluster() throws IOException {
        assertThat(world.run("--dir", scripts.cluster.toString(), "app", "start", "worker", "--", "true"))
                .isEqualTo(2);
        assertThat(world.err()).contains("works only there");
        assertThat(scripts.run("app start worker -- sleep 300", "app kill wroker"))
                .isEqualTo(2);
        assertThat(world.err()).contains("there is no program 'wroker'; there are worker");
        assertThat(scripts.run("app start worker -- sleep 300", "app start worker -- true"))
                .isEqualTo(1);
        assertThat(world.err()).contains("worker is already running");

        Files.delete(scripts.cluster.resolve(ClusterChoice.FOUNDED_FILE));
        assertThat(scripts.run("app start worker -- true")).isEqualTo(2);
        assertThat(world.err()).contains("works only on a cluster or group that 'ftq local' runs");
    }
}
