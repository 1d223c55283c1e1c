package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.invocation.FailureReport;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ProgramCluster;
import org.ftqueue.shell.invocation.ShellState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A program of {@code ftq work} reaches the cluster of its worker, whatever its other variables say. */
class ProgramClusterTest {
    private static final Path FILE =
            Path.of("../ratis-node/client/src/test/resources/format-1.context").toAbsolutePath();

    private final Path directory;
    private final TestEnvironment world;

    ProgramClusterTest(@TempDir Path directory) {
        this.directory = directory;
        this.world = new TestEnvironment(directory);
    }

    @Test
    void aContextIsPassedByItsNameOrPath() throws IOException {
        world.build().state().contexts().put("prod", ContextFile.read(FILE));
        world.variable("FTQ_CONNECT", "127.0.0.1:1");
        assertThat(variables(false, "--context", "prod")).isEqualTo(Map.of("FTQ_CONTEXT", "prod"));
        assertThat(variables(false, "--context", FILE.toString())).isEqualTo(Map.of("FTQ_CONTEXT", FILE.toString()));
    }

    @Test
    void theTextOfAContextIsASecret() throws IOException {
        String text = Files.readString(FILE).strip();
        world.variable("FTQ_CONTEXT", text);
        assertThat(ChildProcesses.secrets(world.build().variables())).containsOnlyKeys("FTQ_CONTEXT");
        assertThat(variables(false)).isEqualTo(Map.of("FTQ_CONNECT", "a.example:7201, [::1]:7202"));
        assertThat(variables(true)).isEqualTo(Map.of("FTQ_CONTEXT", text));
    }

    @Test
    void aLocalWorkerKeepsItsProgramsAwayFromTheContextOfTheVariable() throws IOException {
        Files.writeString(directory.resolve("cluster.yaml"), "cluster: mine\nnodes: [{id: n1, raft: 1, binary: 2}]\n");
        world.variable("FTQ_CONTEXT", FILE.toString());
        assertThat(variables(false, "--dir", directory.toString())).isEqualTo(Map.of("FTQ_CONNECT", "127.0.0.1:2"));
        assertThat(variables(false, "--connect", "127.0.0.1:3")).isEqualTo(Map.of("FTQ_CONNECT", "127.0.0.1:3"));
    }

    private Map<String, String> variables(boolean passSecrets, String... options) {
        Environment environment = world.build();
        Invocation shell = new Invocation(
                environment,
                new Clients(),
                new ShellState(environment),
                CommandLine.populateCommand(new GlobalOptions(), options),
                Optional.empty(),
                Invocation.InputUse.COMMAND,
                new FailureReport(environment.err(), List.of()));
        Map<String, String> variables = new HashMap<>(environment.variables());
        ProgramCluster.of(shell, passSecrets).nameIn(variables);
        variables.remove("XDG_STATE_HOME");
        return variables;
    }
}
