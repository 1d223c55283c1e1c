package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.ftqueue.shell.command.test.TestRun;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;

/** {@code ftq test} on scripts that need no cluster. */
class TestCommandTest {
    private final Path directory;
    private final TestEnvironment world;

    TestCommandTest(@TempDir Path directory) {
        this.directory = directory;
        this.world = new TestEnvironment(directory.resolve("state"));
    }

    private String script(String name, String... lines) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, List.of(lines)).toString();
    }

    private List<String> output() {
        return world.out()
                .replace(directory + "/", "")
                .replaceAll("  \\([0-9.]+ s\\)", "")
                .lines()
                .toList();
    }

    @Test
    void aFailureShowsItsTranscriptAndTheOthersStillRun() throws IOException {
        script("a.ftq", "echo one", "expect 2 -- echo 3", "echo never");
        script("below/b.ftq", "echo unseen");
        script("setup.txt", "not a test");
        script(".#a.ftq", "not a test");

        assertThat(world.run("test", directory.toString())).isEqualTo(1);
        assertThat(output())
                .containsExactly(
                        "FAIL  a.ftq",
                        "    ftq> echo one",
                        "    one",
                        "    ftq> expect 2 -- echo 3",
                        "    ftq: a.ftq, line 2: wrong output: echo 3",
                        "      expected: \"2\"",
                        "      actual:   \"3\"",
                        "PASS  below/b.ftq",
                        "1 passed, 1 failed");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void eachRepetitionCounts() throws IOException {
        assertThat(world.run("test", script("a.ftq", "echo shown"), "--repeat", "2", "--echo"))
                .isZero();
        assertThat(output()).containsExactly("PASS  a.ftq #1", "PASS  a.ftq #2", "2 passed, 0 failed");
        assertThat(world.err()).isEqualTo("ftq> echo shown\nshown\n".repeat(2));
    }

    @Test
    void aMistakeFailsBeforeAnyCommandRunsAndNoDashHidesOne() throws IOException {
        String parsed = script("a.ftq", "echo first", "-queue psuh jobs");
        String later = script("b.ftq", "-expect 1 -- echo 2", "-load check");

        assertThat(world.run("test", parsed, later)).isEqualTo(1);
        assertThat(output()).doesNotContain("    first").contains("    ftq> -load check", "0 passed, 2 failed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"queue size jobs", "local start", "local stop", "sequencer local stop", "causal local stop"})
    void aScriptGetsNeitherTheCurrentClusterNorThatOfAVariable(String line) throws IOException {
        Path usual = directory.resolve("state/ftqueue/local");
        new NewCluster("local", 1).writeTo(LocalDirectory.create(usual));
        assertThat(world.run("use", usual.toString())).isZero();
        String script = script("a.ftq", "-" + line);

        assertThat(world.run("test", script)).isEqualTo(1);
        assertThat(world.out()).contains("a test does not use your current cluster");
        assertThat(world.variable("FTQ_CONTEXT", "local").run("test", script)).isEqualTo(1);
        assertThat(world.out()).contains("a test does not use your current cluster");
        assertThat(world.run("test", script("b.ftq", "local link"), "--dir", usual.toString()))
                .as(world.out())
                .isZero();
    }

    @Test
    void anFtqInAProgramOfATestGetsNoCurrentCluster() throws IOException {
        Path usual = directory.resolve("state/ftqueue/local");
        new NewCluster("local", 1).writeTo(LocalDirectory.create(usual));
        assertThat(world.run("use", usual.toString())).isZero();

        assertThat(world.variable("FTQ_APP", "mark").run("local", "stop")).isEqualTo(2);
        assertThat(world.err()).contains("a test does not use your current cluster");
    }

    @Test
    void aProgramsSecretStaysOutOfEachOutputAndReport() throws IOException {
        Path junit = directory.resolve("junit.xml");
        String script = script(
                "a.ftq",
                "run -- sh -c 'printf \"%0190d $API_TOKEN\\n\" 0; echo wrong: hunter2-of-the-database; exit 1'");
        world.variable("PATH", System.getenv("PATH"))
                .variable("API_TOKEN", "hunter2-is-a-long-secret")
                .variable("DATABASE_URL", "postgres://shop:hunter2-of-the-database@db/shop");

        for (String option : List.of("--repeat=1", "--echo", "--output=json")) {
            assertThat(world.run("test", script, "--junit", junit.toString(), option))
                    .isEqualTo(1);
            assertThat(List.of(world.out() + world.err(), Files.readString(junit)))
                    .as(option)
                    .allSatisfy(text -> assertThat(text)
                            .contains("0".repeat(190), "wrong: [redacted]")
                            .doesNotContain("hunter2"));
        }
    }

    @Test
    void theCutOfALongTranscriptShowsNoPartOfASecret() throws IOException {
        world.variable("API_TOKEN", "hunter2-" + "z".repeat(9_000));

        assertThat(world.run("test", script("a.ftq", "echo hunter2-" + "z".repeat(9_000), "expect 2 -- echo 3")))
                .isEqualTo(1);
        assertThat(world.out()).contains("wrong output").doesNotContain("zz");
    }

    @Test
    void nothingToRunIsAFailure() throws IOException {
        assertThat(world.run(
                        "test",
                        Files.createDirectory(directory.resolve("empty")).toString()))
                .isEqualTo(1);
        assertThat(world.err()).contains("there is no script in");
        assertThat(world.run("test", directory.resolve("missing.ftq").toString()))
                .isEqualTo(1);
        assertThat(output()).contains("    ftq: missing.ftq: no such file or directory");
        assertThat(world.run("test", script("later.ftq", "", " # later"))).isEqualTo(1);
        assertThat(output()).contains("    ftq: later.ftq has no command, so it tests nothing");
    }

    @Test
    void anOlderReportDoesNotStayGreenWhenNoScriptIsFound() throws IOException {
        Path script = Path.of(script("tests/a.ftq", "echo a"));
        Path report = directory.resolve("report.xml");
        String[] line = {"test", directory.resolve("tests").toString(), "--junit", report.toString()};
        assertThat(world.run(line)).isZero();
        Files.delete(script);

        assertThat(world.run(line)).isEqualTo(1);
        assertThat(report)
                .content()
                .contains("failures=\"1\"", "message=\"there is no script in ")
                .doesNotContain("a.ftq");
    }

    @Test
    void theCauseIsNeitherAWarningNorTheErrorOfAnEarlierCommand() {
        List<String> transcript = List.of(
                "ftq> -one; two",
                "ftq: a, line 1, command 1: ignored",
                "ftq: a, line 1, command 2: warning: harmless",
                "ftq: a, line 1, command 2: the cause",
                "ftq: a, line 1, command 2: its remedy");
        assertThat(new TestRun(Path.of("a"), 0, 1, Duration.ZERO, transcript).cause())
                .isEqualTo("a, line 1, command 2: the cause");
    }

    @Test
    void theReportNeverReplacesAScript() throws IOException {
        String first = script("a.ftq", "echo a");
        assertThat(world.run("test", "--junit", first, script("b.ftq", "echo b")))
                .isEqualTo(2);
        assertThat(Path.of(first)).hasContent("echo a");
    }

    @Test
    void eachRunHasItsOwnPage() throws IOException {
        String first = script("one/a.ftq", "echo first");
        String second = script("two/a.ftq", "source " + script("part.txt", "echo second"), "expect 2 -- echo 3");
        String mistaken = script("b.ftq", "queue psuh jobs");
        Path pages = directory.resolve("new/pages");

        assertThat(world.run("test", first, second, first, mistaken, "--repeat", "2", "--report", pages.toString()))
                .isEqualTo(1);

        assertThat(pages.toFile().list())
                .containsExactlyInAnyOrder(
                        "one-a.1.html",
                        "one-a.2.html",
                        "two-a.1.html",
                        "two-a.2.html",
                        "one-a-2.1.html",
                        "one-a-2.2.html",
                        "b.1.html",
                        "b.2.html");
        assertThat(output()).containsSequence("PASS  one/a.ftq #2", "    report: new/pages/one-a.2.html");
        assertThat(pages.resolve("one-a.2.html")).content().contains(">Passed<", "s: echo first\"");
        assertThat(pages.resolve("two-a.1.html"))
                .content()
                .contains(">Failed<", "line 2: wrong output: echo 3</p><pre>expected:", "s: echo second\"")
                .doesNotContain("s: source ");
        assertThat(pages.resolve("b.1.html")).content().contains(">Failed<", "psuh");
    }

    @Test
    void aDirectoryForPagesThatCannotBeWrittenFailsBeforeTheScriptRuns() throws IOException {
        String first = script("a.ftq", "echo ran");

        assertThat(world.run("test", "--report", first, script("b.ftq", "echo b")))
                .isEqualTo(2);
        assertThat(world.run("test", first, "--echo", "--report", first + "/pages"))
                .isEqualTo(7);
        assertThat(world.err()).contains("names the directory for the reports").doesNotContain("echo ran");
    }

    @Test
    void aScriptThatTestsItselfEnds() throws IOException {
        assertThat(world.run("test", script("a.ftq", "test " + directory))).isEqualTo(1);
        assertThat(world.out()).contains("cannot include itself");
    }

    @Test
    void theReportIsWellFormedWhateverAScriptPrints() throws Exception {
        script("a.ftq", "echo '<&]]>\u0001\uFFFF'; expect 2 -- echo 3");
        script("b & c.ftq", "echo fine");
        Path report = directory.resolve("reports/ftq.xml");

        assertThat(world.run("test", directory.toString(), "--junit", report.toString()))
                .isEqualTo(1);

        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        assertThat(List.of(suite.getAttribute("tests"), suite.getAttribute("failures")))
                .containsExactly("2", "1");
        Element failure = (Element) suite.getElementsByTagName("failure").item(0);
        assertThat(failure.getAttribute("message")).endsWith("a.ftq, line 1, command 2: wrong output: echo 3");
        assertThat(failure.getTextContent()).contains("<&]]>", "expected: \"2\"");
    }
}
