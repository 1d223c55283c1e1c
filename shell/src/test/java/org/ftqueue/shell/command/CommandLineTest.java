package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no cluster, from the arguments to the exit code. */
class CommandLineTest {
    private static final String VERSION = org.ftqueue.node.FtqNode.version();

    @TempDir
    private Path state;

    private TestEnvironment world;

    @BeforeEach
    void makeWorld() {
        world = new TestEnvironment(state);
    }

    @Test
    void versionIsABareValue() {
        assertThat(world.run("version")).isZero();
        assertThat(world.out()).isEqualTo(VERSION + "\n");
    }

    @Test
    void versionIsAnOptionToo() {
        assertThat(world.run("--version")).isZero();
        assertThat(world.run("-V")).isZero();
        assertThat(world.out()).isEqualTo((VERSION + "\n").repeat(2));
        assertThat(world.run("-V", "-o", "json")).isZero();
        assertThat(world.out()).contains("\"ratis\":\"3.", "\"java\":\"", "\"os\":\"", "\"architecture\":\"");
    }

    @Test
    void optionsStandBeforeOrAfterTheCommand() {
        assertThat(world.run("-o", "json", "version")).isZero();
        assertThat(world.run("version", "-o", "JSON")).isZero();
        List<String> lines = world.out().lines().toList();
        assertThat(lines.get(0)).startsWith("{\"ftqueue\":\"" + VERSION + "\"").isEqualTo(lines.get(1));
    }

    @Test
    void expressionsRunInOrderAndInheritOptions() {
        assertThat(world.run("-o", "csv", "-e", "version; version -o plain", "-e", "version"))
                .isZero();
        assertThat(world.out().lines().filter(VERSION::equals)).hasSize(1);
        assertThat(world.out().lines().filter(line -> line.startsWith("ftqueue,")))
                .hasSize(2);
    }

    @Test
    void optionsOfOneLineDoNotReachTheNext() {
        String label = "queue size q --connect h";
        assertThat(world.run("--keep-going", "-e", label + "; version -o json --debug; queue size q; version"))
                .isEqualTo(2);
        assertThat(world.err())
                .contains("'h' is not an address", "no cluster is chosen")
                .doesNotContain(" at org.");
        assertThat(world.out().lines().skip(1)).containsExactly(VERSION);
    }

    @Test
    void standardInputIsAScriptWhereNobodySits() {
        world.input("# a comment\nversion\n\nversion\nquit\nnonsense\n");
        assertThat(world.run()).isZero();
        assertThat(world.out()).isEqualTo(VERSION + "\n" + VERSION + "\n");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void theFirstFailureEndsAScriptWithItsCode() {
        world.input("nonsense\nversion\n");
        assertThat(world.run()).isEqualTo(2);
        assertThat(world.out()).isEmpty();
    }

    @Test
    void keepGoingAndDashGoOn() {
        world.input("-nonsense\nversion\n");
        assertThat(world.run()).isZero();
        assertThat(world.out()).isEqualTo(VERSION + "\n");
        world.input("nonsense\nversion\n");
        assertThat(world.run("--keep-going")).isEqualTo(2);
        assertThat(world.out()).isEqualTo(VERSION + "\n" + VERSION + "\n");
    }

    @Test
    void aTerminalGetsAPromptThatSaysThereIsNoCluster() {
        world.terminal(new Terminal(true, true, true)).input("version -o plain\nexit\n");
        assertThat(world.run()).isZero();
        assertThat(world.out())
                .isEqualTo(ShortHelp.greeting() + "\nftq:(no cluster)> " + VERSION + "\nftq:(no cluster)> ");
    }

    @Test
    void noPromptWithoutATerminalToPrintOn() {
        world.terminal(new Terminal(true, false, true)).input("version\n");
        assertThat(world.run()).isZero();
        assertThat(world.out()).isEqualTo(VERSION + "\n\n");
    }

    @Test
    void helpOfACommandIsTheSameBothWays() {
        assertThat(world.run("help", "queue", "pop")).isZero();
        String help = world.out();
        assertThat(help).contains("Usage: ftq queue pop", "--wait", "Examples:");
        assertThat(world.run("queue", "pop", "--help")).isZero();
        assertThat(world.out()).isEqualTo(help + help);
    }

    @Test
    void timingTellsHowLongTheCommandsBehindItTook() {
        assertThat(world.run("-e", "version; timing on; version; timing off; version"))
                .isZero();
        assertThat(world.out()).isEqualTo((VERSION + "\n").repeat(3));
        assertThat(world.err()).matches("timing is on\ntook [0-9.]+ ms\ntiming is off\n");
    }

    @Test
    void timingAloneSwitchesWherePeopleTypeAndTellsInAScript() {
        world.terminal(new Terminal(true, true, true)).input("timing\ntiming\nquit\n");
        assertThat(world.run()).isZero();
        assertThat(world.err()).isEqualTo("timing is on\ntiming is off\n");
        assertThat(world.run("-e", "timing; timing")).isZero();
        assertThat(world.err()).endsWith("timing is off\n".repeat(3));
    }

    @Test
    void helpOfWhatLeavesTheShell() {
        assertThat(world.run("help", "quit")).isZero();
        assertThat(world.out()).isEqualTo("'quit', 'exit' or Ctrl-D leave the shell.\n");
    }

    @Test
    void watchRunsACommandAgain() {
        assertThat(world.run("watch", "--count", "3", "100ms", "version", "-o", "csv"))
                .isZero();
        assertThat(world.out().lines().filter(line -> line.startsWith(VERSION + ",")))
                .hasSize(3);
        assertThat(world.run("watch", "--count", "2", "queue", "size", "q")).isEqualTo(7);
    }

    @Test
    void topOfNobodyIsNoSuccess() {
        int code = world.run("top", "--count", "1", "--interval", "100ms", "--connect", "127.0.0.1:1");
        assertThat(code).isEqualTo(ExitCode.UNAVAILABLE.code());
        assertThat(world.out()).contains("unreachable");
    }
}
