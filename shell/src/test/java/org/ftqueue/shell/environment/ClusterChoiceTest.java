package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.ClusterChoice.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order: --connect, --dir, --context, FTQ_CONNECT or FTQ_CONTEXT, the current one. */
class ClusterChoiceTest {
    @TempDir
    private Path temporary;

    private TestEnvironment world;
    private Path directory;
    private Path current;

    @BeforeEach
    void makeClusters() throws IOException {
        world = new TestEnvironment(temporary.resolve("state"));
        directory = cluster("chosen", 7202);
        current = cluster("current", 7204);
    }

    @Test
    void connectComesFirst() {
        withCurrentAndVariable("h:7203");
        ClusterChoice choice = ClusterChoice.choose(
                new ClusterOptions(Optional.of("h:7201,[::1]:7299"), Optional.of(directory), Optional.of("unknown")),
                world.build());
        assertThat(choice.source()).isEqualTo(Source.CONNECT_OPTION);
        assertThat(choice.nodes()).containsExactly(new NodeAddress("h", 7201), new NodeAddress("::1", 7299));
        assertThat(choice.config()).isEmpty();
    }

    @Test
    void thenTheDirectory() {
        withCurrentAndVariable("h:7203");
        ClusterChoice choice = ClusterChoice.choose(
                new ClusterOptions(Optional.empty(), Optional.of(directory), Optional.of("unknown")), world.build());
        assertThat(choice.source()).isEqualTo(Source.DIR_OPTION);
        assertThat(choice.nodes()).containsExactly(new NodeAddress("127.0.0.1", 7202));
        assertThat(choice.config()).isPresent();
    }

    @Test
    void aVariableMayComeFromAFileOfWindows() {
        world.variable("FTQ_CONNECT", "h:7203\r");
        assertThat(unnamed(world.build()).nodes()).isEqualTo(List.of(new NodeAddress("h", 7203)));
    }

    @Test
    void thenTheVariable() {
        withCurrentAndVariable("h:7203");
        ClusterChoice choice = unnamed(world.build());
        assertThat(choice.source()).isEqualTo(Source.CONNECT_VARIABLE);
        assertThat(choice.nodes()).isEqualTo(List.of(new NodeAddress("h", 7203)));
    }

    @Test
    void thenTheCurrentOne() {
        world.choose(current, "current");
        ClusterChoice choice = unnamed(world.build());
        assertThat(choice.source()).isEqualTo(Source.CURRENT);
        assertThat(choice.nodes()).containsExactly(new NodeAddress("127.0.0.1", 7204));
    }

    @Test
    void anEmptyVariableIsRefusedUnlessSomethingElseNamesTheCluster() {
        for (String variable : List.of("FTQ_CONTEXT", "FTQ_CONNECT")) {
            world.variable(variable, " ").choose(current, "current");

            assertThatThrownBy(() -> unnamed(world.build()))
                    .hasMessage(variable + " is empty; give it a value, or unset it");
            assertThat(title(directory)).isEqualTo("demo");
        }
    }

    @Test
    void otherwiseThereIsNone() {
        Environment environment = world.build();
        assertThatThrownBy(() -> unnamed(environment))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.code()).isEqualTo(ExitCode.CONFIGURATION))
                .hasMessageContaining("ftq local start")
                .hasMessageContaining("--connect");
    }

    @Test
    void aDirectoryWithoutAClusterIsNamed() {
        Environment environment = world.build();
        assertThatThrownBy(() -> ClusterChoice.choose(
                        new ClusterOptions(Optional.empty(), Optional.of(temporary), Optional.of("unknown")),
                        environment))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(temporary.toString());
    }

    @Test
    void whatWasChosenInThisShellCountsMoreThanTheVariable() {
        withCurrentAndVariable("h:7203");
        Environment here = world.build();
        here.state().makeCurrentHere(here.state().contexts().add(directory, "chosen"));
        assertThat(unnamed(here).source()).isEqualTo(Source.CURRENT);
        assertThat(unnamed(world.build()).source()).isEqualTo(Source.CONNECT_VARIABLE);
    }

    @Test
    void aContextComesBeforeTheVariablesAndMayBeALocalCluster() {
        withCurrentAndVariable("h:7203");
        world.variable("FTQ_CONTEXT", "unknown");
        ClusterChoice choice = ClusterChoice.choose(
                new ClusterOptions(Optional.empty(), Optional.empty(), Optional.of("current")), world.build());
        assertThat(choice.source()).isEqualTo(Source.CONTEXT_OPTION);
        assertThat(choice.nodes()).containsExactly(new NodeAddress("127.0.0.1", 7204));
    }

    @Test
    void bothVariablesTogetherAreRefused() {
        withCurrentAndVariable("h:7203");
        world.variable("FTQ_CONTEXT", "ftq-context: 1\naddresses: h:7205\n");
        assertThatThrownBy(() -> unnamed(world.build())).hasMessageContaining("both FTQ_CONNECT and FTQ_CONTEXT");
        world.variable("FTQ_CONNECT", "");
        assertThat(unnamed(world.build()).nodes()).containsExactly(new NodeAddress("h", 7205));
        world.variable("FTQ_CONTEXT", "prod");
        assertThatThrownBy(() -> unnamed(world.build()))
                .hasMessage("FTQ_CONTEXT: 'prod' is neither a remembered context nor a file; there are current");
    }

    @Test
    void clustersOfOneNameAreToldApart() throws IOException {
        Path five = cluster("five", 7205, "local");
        Path six = cluster("more/five", 7206, "local");
        assertThat(title(five)).isEqualTo("five");
        assertThat(title(directory)).isEqualTo("demo");

        world.choose(five, title(five));
        world.choose(six, title(six));
        assertThat(title(five)).isEqualTo("five");
        assertThat(title(six)).isEqualTo("five-2");
    }

    @Test
    void aClusterThatIsKnownByItsAddressIsCalledAsItSays() {
        ClusterChoice choice = ClusterChoice.choose(
                new ClusterOptions(Optional.of("h:7201,h:7202"), Optional.empty(), Optional.of("unknown")),
                world.build());
        assertThat(choice.title(Optional.of("office"))).isEqualTo("office");
        assertThat(choice.title(Optional.of("local"))).isEqualTo("h:7201");
        assertThat(choice.title(Optional.empty())).isEqualTo("h:7201");
    }

    private void withCurrentAndVariable(String addresses) {
        world.variable("FTQ_CONNECT", addresses).choose(current, "current");
    }

    /** Where a command goes that names no cluster. */
    private static ClusterChoice unnamed(Environment environment) {
        return ClusterChoice.choose(ClusterOptions.NONE, environment);
    }

    private String title(Path cluster) {
        return ClusterChoice.choose(
                        new ClusterOptions(Optional.empty(), Optional.of(cluster), Optional.of("unknown")),
                        world.build())
                .title(Optional.of("local"));
    }

    private Path cluster(String name, int port) throws IOException {
        return cluster(name, port, "demo");
    }

    private Path cluster(String path, int port, String name) throws IOException {
        Path directory = Files.createDirectories(temporary.resolve(path));
        Files.writeString(directory.resolve(ClusterChoice.FILE), """
                cluster: %s
                data: data
                nodes:
                  - {id: n1, host: 127.0.0.1, raft: 7101, binary: %d}
                """.formatted(name, port));
        return directory;
    }
}
