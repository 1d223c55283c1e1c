package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.OnProcesses;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell on a terminal in front of a real cluster: keys go in, and what counts is what is on the screen. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class InteractiveShellIT {
    private static final String CONTROL_C = "\u0003";
    private static final String CONTROL_D = "\u0004";
    /** As terminals send it in the mode that the shell turns on. */
    private static final String UP = "\u001bOA";

    private static final String TAB = "\t";

    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.THREE_NODES);

    @Test
    void thePromptTellsClusterLeaderAndTermAfterEveryCommand() {
        TerminalSession shell = DESK.shell();
        DESK.awaitCurrentPrompt(shell, "");
        shell.type("version\r");
        shell.awaitScreen("0.11.0");
        DESK.awaitCurrentPrompt(shell, "");
        shell.type("statsu\r");
        shell.awaitScreen("ftq: 'ftq' has no command 'statsu'; did you mean 'status'?");
        DESK.awaitCurrentPrompt(shell, "");
    }

    @Test
    void tabCompletesCommandsLabelsAndNodes() {
        TerminalSession shell = DESK.shell();
        shell.awaitCursorAfter("> ");
        shell.type("queue create shopping-list\r");
        shell.awaitScreen("shopping-list", "label");
        shell.awaitCursorAfter("> ");
        shell.type("que" + TAB);
        shell.awaitCursorAfter("> queue ");
        shell.type("siz" + TAB);
        shell.awaitCursorAfter("> queue size ");
        shell.type("shop");
        // What is known of the cluster may be a second old.
        shell.pressUntil(TAB, "the label", screen -> screen.beforeCursor().endsWith("> queue size shopping-list "));
        shell.type("\r");
        shell.awaitCursorAfter("> ");
        shell.type("local kill ");
        shell.awaitCursorAfter("local kill ");
        shell.type(TAB);
        shell.awaitScreen("(the node that leads now)", "follower ", "last ", "n3");
        shell.type("le" + TAB);
        shell.awaitCursorAfter("local kill leader ");
    }

    @Test
    void controlCCancelsAPopThatWaits() {
        DESK.inProcess().run("queue", "create", "empty");
        long sessions = DESK.sessions();
        TerminalSession shell = DESK.shell();
        shell.awaitCursorAfter("> ");
        shell.type("queue pop empty --wait 60s\r");
        DESK.awaitMoreSessionsThan(sessions);
        shell.type(CONTROL_C);
        shell.awaitScreen("ftq: interrupted");
        DESK.awaitPrompt(shell);
        shell.type("queue size empty\r");
        shell.await("the size", screen -> screen.lines().contains("0"));
    }

    @Test
    @OnProcesses
    @Tag("hunt")
    void aPushThatIsCancelledWithoutAQuorumTellsItsRequest() {
        TerminalSession shell = DESK.terminal(160, 24, Desk.XTERM, DESK.environment(), "--deadline", "60s");
        shell.awaitCursorAfter("> ");
        shell.type("queue create lonely; queue push lonely first\r");
        shell.awaitScreen("pushed");
        shell.awaitCursorAfter("> ");
        DESK.cluster().followers().forEach(DESK.cluster()::pause);
        shell.type("version; queue push lonely second\r");
        // Ctrl-C while the line is still being typed would only clear it.
        shell.awaitScreen("0.11.0");
        Screen end = shell.pressUntil(CONTROL_C, "what became of it", screen -> screen.shows("its request id is"));
        assertThat(end.shows("ftq: interrupted; it may have happened or not")).isTrue();
        shell.awaitCursorAfter("(no quorum)> ");

        DESK.cluster().heal();
        DESK.awaitCurrentPrompt(shell, "");
        String again = end.lines().stream()
                .filter(line -> line.contains("asking again is safe: ftq "))
                .map(line -> line.substring(line.indexOf("ftq --request-id")))
                .findFirst()
                .orElseThrow();
        shell.type(again + "; queue size lonely\r");
        shell.await("exactly two items", screen -> screen.lines().contains("2"));
    }

    @Test
    @OnProcesses
    void thePromptFollowsAFailoverByItself() {
        TerminalSession shell = DESK.shell();
        DESK.awaitCurrentPrompt(shell, "");
        shell.type("queue half-ty");
        NodeId leader = DESK.cluster().awaitLeader();
        DESK.cluster().kill(leader);
        DESK.awaitCurrentPrompt(shell, "queue half-ty");
        assertThat(shell.screen().beforeCursor()).doesNotContain(leader + "*");
    }

    @Test
    void linesAreRememberedInTheNextSessionButNoSecrets() throws Exception {
        try (TerminalSession first = DESK.shell()) {
            first.awaitCursorAfter("> ");
            first.type("queue list 'a*'\rqueue list --password hunter2\rquit\r");
            assertThat(first.awaitEnd()).isZero();
        }
        Path history = DESK.environment().state().resolve("history");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(history)).contains("queue list 'a*'").doesNotContain("hunter2");
        TerminalSession second = DESK.shell();
        second.awaitCursorAfter("> ");
        second.type(UP + UP);
        second.awaitCursorAfter("> queue list 'a*'");
    }

    @Test
    @Tag("hunt")
    void watchRunsUntilControlC() {
        TerminalSession shell = DESK.shell();
        shell.awaitCursorAfter("> ");
        shell.type("watch 100ms status\r");
        shell.awaitScreen("every 100ms: status", "answering");
        shell.pressUntil(
                CONTROL_C, "the prompt", screen -> screen.beforeCursor().matches("ftq:it .*> "));
        shell.type("version\r");
        shell.awaitScreen("0.11.0");
    }

    @Test
    void topFillsTheScreenAndGivesItBackAlsoOnAnUnknownTerminal() {
        TerminalSession shell = DESK.terminal(80, 24, "xterm-nonesuch", DESK.environment());
        shell.awaitCursorAfter("> ");
        shell.type("qId 12345\r");
        shell.await("the answer", screen -> screen.lines().contains("-1"));
        shell.awaitCursorAfter("> ");
        shell.type("top\r");
        Screen full = shell.awaitScreen("n1", "n2", "n3", "follower");
        assertThat(full.shows("qId 12345")).isFalse();
        assertThat(full.rows()).hasSize(24);
        shell.type("q");
        shell.awaitScreen("> qId 12345", "> top");
        DESK.awaitPrompt(shell);
        shell.type(CONTROL_D);
        assertThat(shell.awaitEnd()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"200, 50", "20, 5"})
    @Tag("hunt")
    void anySizeOfTerminalWillDo(int columns, int rows) {
        TerminalSession shell = DESK.terminal(columns, rows, Desk.XTERM, DESK.environment());
        shell.await("the prompt", screen -> screen.beforeCursor().endsWith("> "));
        shell.type("queue create a-label-that-is-longer-than-twenty; qId 7\r");
        shell.await("the answer", screen -> screen.lines().contains("-1"));
        shell.awaitCursorAfter("> ");
        shell.type("quit\r");
        assertThat(shell.awaitEnd()).isZero();
    }

    @Test
    @Tag("hunt")
    void aWideTerminalShowsEveryNodeInOneLine() {
        TerminalSession shell = DESK.terminal(200, 50, Desk.XTERM, DESK.environment());
        shell.awaitCursorAfter("> ");
        shell.type("cluster status\r");
        shell.awaitScreen("address");
        Screen screen = shell.awaitCursorAfter("> ");
        assertThat(screen.lines().stream().filter(line -> line.matches(" n[123] \\| .*127\\.0\\.0\\.1:[0-9]+ .*")))
                .hasSize(3);
    }

    /** Nothing but the launcher can tell such a command how wide the terminal is. */
    @Test
    @Tag("hunt")
    void theTableOfASingleCommandFitsTheTerminalToo() {
        TerminalSession command = DESK.terminal(80, 24, Desk.XTERM, DESK.environment(), "cluster", "status");
        assertThat(command.awaitEnd()).isZero();
        assertThat(command.screen().lines().stream()
                        .filter(line -> line.matches(" n[123] \\| .*127\\.0\\.0\\.1:[0-9]+")))
                .hasSize(3);
    }

    /** The shell hears of the new size while it obeys Enter, now and then. */
    @Test
    @Tag("hunt")
    void aTerminalMayChangeItsSizeAtAnyMoment() {
        TerminalSession shell = DESK.shell();
        DESK.awaitPrompt(shell);
        for (int i = 0; i < 30; i++) {
            shell.resize(40 + i % 2, 12);
            shell.type("qId 7\r");
            shell.await("the answer", screen -> screen.lines().contains("-1"));
            DESK.awaitPrompt(shell);
            shell.type("\f");
            shell.await("an empty screen", screen -> !screen.lines().contains("-1"));
        }
    }

    @Test
    void aDumbTerminalGetsNoEscapeSequencesAndSurvivesControlC() {
        TerminalSession shell = DESK.terminal(80, 24, "dumb", DESK.environment());
        DESK.awaitPrompt(shell);
        shell.type("cluster status\r");
        shell.awaitScreen("follower");
        DESK.awaitPrompt(shell);
        shell.type("watch 1h version\r");
        shell.await("the first run", screen -> screen.lines().contains("0.11.0"));
        shell.type(CONTROL_C);
        DESK.awaitPrompt(shell);
        shell.type("exit\r");
        assertThat(shell.awaitEnd()).isZero();
        assertThat(shell.transcript()).doesNotContain("\u001b");
    }

    @Test
    @Tag("hunt")
    void coloursCanBeTurnedOff() {
        UserEnvironment nobodyThere = DESK.environment().with("FTQ_CONNECT", "127.0.0.1:1");
        TerminalSession colourful = DESK.terminal(80, 24, Desk.XTERM, nobodyThere);
        TerminalSession plain = DESK.terminal(80, 24, Desk.XTERM, nobodyThere.with("NO_COLOR", "1"));
        assertThat(colourful.awaitCursorAfter("ftq:127.0.0.1:1 (unreachable)> ").coloured())
                .isTrue();
        plain.awaitCursorAfter("ftq:127.0.0.1:1 (unreachable)> ");
        plain.type("queue " + TAB);
        plain.awaitScreen("destroy");
        plain.type(CONTROL_C);
        plain.awaitCursorAfter("ftq:127.0.0.1:1 (unreachable)> ");
        plain.type("quit\r");
        assertThat(plain.awaitEnd()).isZero();
        assertThat(Pattern.compile("\u001b\\[[0-9;]*[34][0-9](;[0-9;]*)?m")
                        .matcher(plain.transcript())
                        .find())
                .isFalse();
    }

    @Test
    void longOutputGoesToThePagerWhichGetsControlC() {
        String pager = "trap '' INT; wc -l; read key </dev/tty; echo read $key";
        TerminalSession shell =
                DESK.terminal(80, 24, Desk.XTERM, DESK.environment().with("FTQ_PAGER", pager));
        DESK.awaitPrompt(shell);
        shell.type("help all; echo after\r");
        shell.await("the count of lines", screen -> screen.lines().stream().anyMatch(line -> line.matches(" *\\d+")));
        shell.type(CONTROL_C);
        shell.awaitScreen("^C");
        shell.type("q\r");
        shell.awaitScreen("read q");
        shell.await("the next command", screen -> screen.lines().contains("after"));
        assertThat(shell.screen().lines()).contains("^Cq");
    }

    @Test
    void theShellEndsWithItsTerminal() {
        TerminalSession shell = DESK.shell();
        shell.awaitCursorAfter("> ");
        shell.hangUp();
        assertThat(shell.awaitEnd()).isNotEqualTo(70);
    }

    @Test
    void aQuestionIsAskedAndNoIsAnAnswer() {
        TerminalSession shell = DESK.shell();
        shell.awaitCursorAfter("> ");
        shell.type("queue create precious; queue push precious ring\r");
        shell.awaitScreen("pushed");
        shell.awaitCursorAfter("> ");
        shell.type("queue purge precious\r");
        shell.awaitCursorAfter("Go on? [y/N] ");
        shell.type("n\r");
        shell.awaitScreen("ftq: nothing was done");
        shell.awaitCursorAfter("> ");
        shell.type("queue pop precious\r");
        shell.await("the item", screen -> screen.lines().contains("ring"));

        try (FtqClient worker =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            QueueRef queue = QueueRef.of(Label.of("precious"));
            var unused = worker.takeItems(List.of(queue), 1, Duration.ofMinutes(1), Duration.ofMinutes(10), "web:7");
            Awaitility.await()
                    .until(() -> worker.details(queue).join().traffic().waiting() == 1);
            shell.awaitCursorAfter("> ");
            shell.type("queue destroy precious\r");
            shell.awaitScreen("has 1 waiting worker");
            shell.awaitCursorAfter("> ");
            assertThat(worker.details(queue).join().traffic().waiting()).isOne();
        }
    }
}
