package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Tier;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.OnProcesses;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.shell.environment.ExitCode;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What real processes tell their caller: one test for each exit code. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class ExitCodeIT {
    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.THREE_NODES);

    /** What a test needs and does not prove, in this process; returns what it says. */
    private static String given(String commands) {
        return DESK.inProcess().done("-e", commands);
    }

    @Test
    void appliedIs0() {
        Ended ended = DESK.ftq().run("qId", "12345");
        assertThat(ended).isEqualTo(new Ended(0, "-1\n", ""));
    }

    @Test
    void rejectedIs1() {
        Ended ended = DESK.ftq().run("queue", "size", "nosuch");
        assertThat(ended).isEqualTo(new Ended(1, "", "ftq: there is no queue with label 'nosuch' (NO_SUCH_QUEUE)\n"));
    }

    @Test
    void usageIs2() {
        Ended ended = DESK.ftq().run("queue", "pussh", "q");
        assertThat(ended)
                .isEqualTo(new Ended(2, "", "ftq: 'ftq queue' has no command 'pussh'; did you mean 'push'?\n"));
    }

    @Test
    void emptyAndTimedOutAre3() {
        given("queue create empty");
        assertThat(DESK.ftq().run("queue", "pop", "empty").code()).isEqualTo(3);
        assertThat(DESK.ftq().run("queue", "pop", "empty", "--wait", "200ms").code())
                .isEqualTo(3);
    }

    @Test
    void unreachableIs4() {
        Ended ended = DESK.ftq().run("--connect", "127.0.0.1:1", "--deadline", "1s", "queue", "list");
        assertThat(ended)
                .isEqualTo(new Ended(4, "", "ftq: no node serves; cannot connect to 127.0.0.1:1 (NO_LEADER)\n"));
    }

    @Test
    @OnProcesses
    void noQuorumIs4() {
        DESK.cluster().followers().forEach(DESK.cluster()::pause);
        Ended ended = DESK.ftq().run("--deadline", "3s", "queue", "list");
        assertThat(ended.code()).isEqualTo(4);
        assertThat(ended.err())
                .startsWith("ftq: no quorum: 1 of 3 nodes answer, 2 are needed; not answering: n")
                .hasLineCount(1);
    }

    @Test
    void aWrongPasswordIs5() throws IOException {
        FtqCommand right = DESK.ftq().with("FTQ_PASSWORD", "right");
        assertThat(right.run("chat", "create", "locked").code()).isZero();
        assertThat(right.run("chat", "whoami", "--as", "locked")).isEqualTo(new Ended(0, "locked\n", ""));
        Path file = Files.writeString(DESK.home().resolve("password"), "right\n");
        assertThat(DESK.ftq()
                        .run("chat", "whoami", "--as", "locked", "--password-file", file.toString())
                        .code())
                .isZero();
        assertThat(DESK.ftq().with("FTQ_PASSWORD", "wrong").run("chat", "whoami", "--as", "locked"))
                .isEqualTo(new Ended(5, "", "ftq: 'locked' has another password (WRONG_PASSWORD)\n"));
    }

    /** The first line is answered, so the second one is sent under a number, and nobody can say what became of it. */
    @Test
    @OnProcesses
    void unknownIs6AndAskingAgainIsSafe() {
        given("queue create unsure");
        TerminalSession script = DESK.terminal(160, 24, Desk.XTERM, DESK.environment(), "--deadline", "3s", "-f", "-");
        script.type("queue push unsure first\n");
        script.awaitScreen("pushed");
        DESK.cluster().followers().forEach(DESK.cluster()::pause);
        script.type("queue push unsure second\n");
        Screen screen = script.awaitScreen("its request id is");
        assertThat(script.awaitEnd()).isEqualTo(6);
        assertThat(screen.shows("ftq: standard input, line 2: it may have happened or not"))
                .isTrue();

        DESK.cluster().heal();
        String line = screen.lines().stream()
                .filter(told -> told.contains("asking again is safe"))
                .findFirst()
                .orElseThrow();
        String[] again = line.substring(line.indexOf("--request-id")).split(" ");
        assertThat(DESK.ftq().run(again)).isEqualTo(new Ended(0, "", ""));
        assertThat(given("queue size unsure")).isEqualTo("2\n");
    }

    @Test
    void configurationIs7() {
        Ended ended = DESK.ftq().run("local", "status", "--dir", "/nowhere");
        assertThat(ended)
                .isEqualTo(new Ended(
                        7, "", "ftq: there is no cluster in /nowhere; 'ftq local start --dir /nowhere' makes one\n"));
    }

    @Test
    void anOutputThatCannotBeWrittenIs7() {
        Ended ended = DESK.ftq().shell("ftq queue list -o csv > /dev/full");
        assertThat(ended).isEqualTo(new Ended(7, "", "ftq: cannot write the output: No space left on device\n"));
    }

    /** The answer exists only once. */
    static Stream<Arguments> commandsThatRemoveItems() {
        return Stream.of(
                        Arguments.of("queue pop lost --count 2", "a\nb\n"),
                        Arguments.of("queue pop lost --wait 5s -o plain", "a\n"),
                        Arguments.of("-e 'queue pop lost; queue pop lost'", "a\n"),
                        Arguments.of("queue purge lost --yes", "3\n"),
                        Arguments.of("queue destroy lost --force --yes", "3\n"))
                .limit(Tier.sized(1L, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("commandsThatRemoveItems")
    void whatWasTakenOutAndNotWrittenCanBeHadAgain(String command, String answer) {
        given("queue create lost; queue purge lost --yes; queue push lost a b c");

        Ended ended = DESK.ftq().shell("ftq " + command + " > /dev/full");

        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err())
                .startsWith("ftq: cannot write the output: No space left on device; the cluster keeps the answer\n")
                .hasLineCount(2);
        assertThat(DESK.ftq().shell(ended.err().replaceAll("(?s).*asking again is safe: ", "")))
                .isEqualTo(new Ended(0, answer, ""));
    }

    /** A reader that has gone is no failure, unless it has missed items. */
    @Test
    void itemsThatNobodyReadCanBeHadAgain() {
        given("queue create lost; queue purge lost --yes; queue push lost a b c");

        Ended ended = DESK.ftq().shell("{ ftq queue pop lost; echo $? >&2; ftq queue purge lost --yes; } | true");

        assertThat(ended.err())
                .matches("ftq: cannot write the output: Broken pipe; .*\n.* --request-id .* queue pop lost\n7\n");
    }

    /** As Ctrl-C does while a pager shows the first page. */
    @Test
    void itemsThatWereNotWrittenBeforeAnInterruptCanBeHadAgain() throws IOException {
        given("queue create many");
        Path items = Files.writeString(DESK.home().resolve("items"), ("x".repeat(99) + "\n").repeat(10_000));
        given("queue push many --file " + items);

        Ended ended = DESK.ftq()
                .shell(
                        "mkfifo $HOME/out; (exec '" + DESK.ftq().program()
                                + "' queue pop many --count 10000 > $HOME/out) & exec 3< $HOME/out; head -c 1 <&3; kill $!; wait $!");

        assertThat(ended.out()).isEqualTo("x");
        assertThat(ended.err())
                .startsWith("ftq: interrupted before all was written; the cluster keeps the answer\n")
                .endsWith(" queue pop many --count 10000\n");
    }

    /** Only the step in question may be sent under its number. */
    @Test
    @OnProcesses
    void aPushOfSeveralStepsIsAskedForWhereItStopped() {
        given("queue create steps");
        TerminalSession push = DESK.terminal(
                120, 24, Desk.XTERM, DESK.environment(), "--deadline", "3s", "queue", "push", "steps", "--file", "-");
        push.type("first\n");
        Awaitility.await().until(() -> given("queue size steps").equals("1\n"));
        DESK.cluster().followers().forEach(DESK.cluster()::pause);
        push.type("second\n");
        Screen screen = push.awaitScreen("its request id is");
        assertThat(push.awaitEnd()).isEqualTo(6);
        assertThat(
                        screen.shows(
                                "ftq: 1 item was pushed before; the error concerns item 2; once the outcome is known, continue with --from-line 3"))
                .isTrue();

        DESK.cluster().heal();
        String told = String.join("", screen.lines());
        String again = told.substring(told.indexOf("safe: ") + 6).strip();
        assertThat(again).endsWith("queue push --file - --from-line 2 --to-line 2 -- steps");
        assertThat(DESK.ftq().reading("first\nsecond\nthird\n").shell(again)).isEqualTo(new Ended(0, "", ""));
        assertThat(given("queue pop steps --count 9")).isEqualTo("first\nsecond\n");
    }

    /** Java would open a file of its own in its place, and read that. */
    @Test
    void aClosedInputIsAnEmptyOne() {
        assertThat(DESK.ftq().shell("ftq <&-")).isEqualTo(new Ended(0, "", ""));
    }

    @Test
    void aClosedOutputIs7() {
        assertThat(DESK.ftq().shell("ftq queue list -o csv >&-"))
                .isEqualTo(new Ended(7, "", "ftq: cannot write the output: Bad file descriptor\n"));
    }

    @Test
    void aReaderThatHasGoneIs0() {
        Ended ended = DESK.ftq().shell("ftq cluster status | head -n 1; exit ${PIPESTATUS[0]}");
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).matches("n1\t[^\n]*\n");
        assertThat(ended.err()).isEmpty();
    }

    /** An installation without one of its libraries. */
    @Test
    void aBrokenProgramIs70() throws IOException {
        Path home = DESK.home().resolve("broken");
        Distribution incomplete = LinkedDistribution.in(home, jar -> !jar.startsWith("netty-common"));
        Ended ended = new FtqCommand(incomplete, DESK.environment(), "").run("qId", "7");
        assertThat(ended.code()).isEqualTo(70);
        assertThat(ended.err()).startsWith("ftq: this is a bug in ftq").hasLineCount(1);
    }

    @Test
    void jvmOptionsAreReadAsEditorsSaveThemOrNamed() throws IOException {
        Path home = DESK.home().resolve("edited");
        FtqCommand ftq = new FtqCommand(LinkedDistribution.in(home, jar -> true), DESK.environment(), "");
        Path options = home.resolve("conf/jvm.options");
        String text = Files.readString(options);
        String[] start = {"node", "start", "--config", "none.yaml", "--id", "n1"};

        Files.writeString(options, "\uFEFF" + text.replace("\n", "\r\n"));
        assertThat(ftq.run(start).err()).startsWith("ftq: none.yaml: no such file");
        Files.writeString(options, "\uFEFF" + text, StandardCharsets.UTF_16LE);
        assertThat(ftq.run(start).err()).endsWith("jvm.options is UTF-16; save it as UTF-8\n");
        Files.writeString(options, text.replace('\n', '\r'));
        assertThat(ftq.run(start).err()).contains("jvm.options has lines that end with a carriage return alone");
    }

    @Test
    void whatNeedsTheSourcesSaysSo() throws IOException {
        Distribution installed =
                LinkedDistribution.in(Files.createDirectory(DESK.home().resolve("installed")), jar -> true);
        Ended ended = new FtqCommand(installed, DESK.environment(), "").run("bench", "wire");
        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err()).contains("'shell/ftq bench wire' in a clone").hasLineCount(1);
    }

    /** A limit on the size of files is what a full disk is to the node. */
    @Test
    void aNodeThatCannotWriteItsLogEndsWith74() throws IOException {
        // Not those of a stopped local cluster, which a cluster of another JVM may take meanwhile.
        Path config = Files.writeString(
                DESK.home().resolve("small.yaml"), "cluster: small\nnodes:\n  - {id: n1, raft: 1, binary: 2}\n");
        ConfigPorts.renew(config);
        String ftq = "ftq --connect 127.0.0.1:" + Files.readString(config).replaceFirst("(?s).*binary: (\\d+).*", "$1");
        Path items = Files.writeString(DESK.home().resolve("items"), ("x".repeat(1_000_000) + "\n").repeat(12));
        Ended ended = DESK.ftq()
                .shell("(ulimit -f 5000; ftq node start --config " + config + " --id n1 --bootstrap) & node=$!; "
                        + ftq + " --deadline 30s queue create q; "
                        + "while kill -0 $node; do " + ftq + " --deadline 3s queue push q --file " + items
                        + "; done; wait $node");
        assertThat(ended.code()).as(ended.out() + ended.err()).isEqualTo(74);
        assertThat(ended.out()).contains("node n1 halts: the Raft log cannot be written");
    }

    @Test
    void controlCIs130() {
        given("queue create quiet");
        long sessions = DESK.sessions();
        TerminalSession pop =
                DESK.terminal(80, 24, Desk.XTERM, DESK.environment(), "queue", "pop", "quiet", "--wait", "60s");
        DESK.awaitMoreSessionsThan(sessions);
        pop.type("\u0003");
        assertThat(pop.awaitEnd()).isEqualTo(130);
        pop.awaitScreen("ftq: interrupted");
    }

    /** Written by somebody who had that release, and unchanged since. */
    @ParameterizedTest
    @MethodSource("scriptsOfReleases")
    void aScriptOfAReleaseSaysTheSame(Path script) throws IOException {
        Ended ended = DESK.ftq().script(script);
        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out()).isEqualTo(Files.readString(script.resolveSibling("orders.out")));
    }

    static List<Path> scriptsOfReleases() {
        return Releases.files("orders.sh");
    }

    @Test
    void allAreToldInTheHelp() {
        String help = DESK.ftq().run("--help").out().replaceAll("\\s+", " ");
        assertThat(Arrays.stream(ExitCode.values()).map(code -> code.code() + " "))
                .allSatisfy(code ->
                        assertThat(help.substring(help.indexOf("Exit codes:"))).contains(" " + code));
    }
}
