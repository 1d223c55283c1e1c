package org.ftqueue.shell.repl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.shell.repl.BatchReader.Rules;
import org.ftqueue.text.TextException;
import org.ftqueue.text.TextLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchReaderTest {
    private static final Grammar COMMANDS = new InventedCommands("a", "b", "fail");

    private final List<String> run = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /** The command {@code fail N} returns N, everything else 0. */
    private BatchReader reader(boolean keepGoing, boolean echo) {
        LineRunner runner = words -> {
            run.add(String.join(" ", words));
            return words.get(0).equals("fail") ? Integer.parseInt(words.get(1)) : 0;
        };
        return new BatchReader(
                runner, COMMANDS, new Rules(keepGoing, echo), stream(out), new ScriptErrors(stream(err)));
    }

    @Test
    void stopsAtTheFirstFailure() {
        assertThat(reader(false, false).runAll("f", List.of("a; fail 3; b", "c")))
                .isEqualTo(3);
        assertThat(run).containsExactly("a", "fail 3");
    }

    @Test
    void aDashLetsItGoOn() {
        assertThat(reader(false, false).runAll("f", List.of("-fail 3; b", "c"))).isZero();
        assertThat(run).containsExactly("fail 3", "b", "c");
    }

    @Test
    void keepGoingRunsAllAndReturnsTheFirstFailure() {
        assertThat(reader(true, false).runAll("f", List.of("fail 3", "fail 4", "c")))
                .isEqualTo(3);
        assertThat(run).containsExactly("fail 3", "fail 4", "c");
    }

    @Test
    void aMistakeInAKnownScriptIsToldBeforeAnythingRuns() {
        assertThat(reader(false, false).runAll("walk.ftq", List.of("a", "", "b 'open")))
                .isEqualTo(2);
        assertThat(run).isEmpty();
        assertThat(text(err)).isEqualTo("ftq: walk.ftq, line 3: the ' in column 3 is not closed\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a {\"n\":1}", "-a C:\\temp", "a < items.txt", "a wait; I come"})
    void aLikelyMistakeStopsAScriptBeforeItsStartAndAStreamAtItsLine(String line) {
        assertThat(reader(true, false).runAll("f", List.of("b", line))).isEqualTo(2);
        assertThat(run).isEmpty();

        BufferedReader stream = new BufferedReader(new StringReader("b\n" + line + "\nb\n"));
        assertThat(reader(true, false).runStream("pipe", stream)).isEqualTo(2);
        assertThat(run).containsExactly("b");
        assertThat(text(err)).contains("ftq: pipe, line 2: ").endsWith("commands that have run before this line: 1\n");
    }

    @Test
    void aStreamRunsLineByLine() {
        BufferedReader lines = new BufferedReader(new StringReader("a\nb\n'open\nc\n"));
        assertThat(reader(false, false).runStream("standard input", lines)).isEqualTo(2);
        assertThat(run).containsExactly("a", "b");
        assertThat(text(err)).startsWith("ftq: standard input, line 3: ");
    }

    @Test
    void aStreamThatIsNoTextEndsBeforeTheLineThatIsNot() {
        byte[] bytes = "a\npush \u00e4 b\nc\n".getBytes(StandardCharsets.ISO_8859_1);
        BufferedReader lines = TextLines.reader("standard input", new ByteArrayInputStream(bytes));
        assertThatThrownBy(() -> reader(true, false).runStream("standard input", lines))
                .hasCauseInstanceOf(TextException.class)
                .hasMessageContaining("standard input, line 2: is not UTF-8 text");
        assertThat(run).containsExactly("a");
    }

    @Test
    void aScriptIsAsItWasWhenItWasRead(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("s.ftq"), "\uFEFFa\r\n# ü\r\nb".getBytes(StandardCharsets.UTF_16LE));
        ScriptFile script = ScriptFile.read(file);
        Files.writeString(file, "c");
        assertThat(reader(false, false).runAll("s.ftq", script)).isZero();
        assertThat(run).containsExactly("a", "b");
    }

    @Test
    void quitLeaves() {
        assertThat(reader(false, false).runAll("f", List.of("a; quit; b", "c"))).isZero();
        assertThat(run).containsExactly("a");
    }

    @Test
    void echoShowsCommandsAndComments() {
        reader(false, true).runAll("f", List.of("# first", "", "a 1; b"));
        assertThat(text(out)).isEqualTo("# first\n\nftq> a 1; b\n");
    }

    /** What a command took out for a reader that has gone is worth its exit code; the next one would take out more. */
    @Test
    void nothingMoreRunsOnceNobodyReads() {
        PrintStream broken = new PrintStream(new OutputStream() {
            @Override
            public void write(int oneByte) throws IOException {
                throw new IOException("Broken pipe");
            }
        });
        LineRunner runner = words -> {
            run.add(words.get(0));
            broken.print("answer\n");
            return 7;
        };

        assertThat(new BatchReader(runner, COMMANDS, new Rules(true, false), broken, new ScriptErrors(stream(err)))
                        .runAll("f", List.of("a", "b")))
                .isEqualTo(7);
        assertThat(run).containsExactly("a");
        assertThat(new BatchReader(runner, COMMANDS, new Rules(true, true), broken, new ScriptErrors(stream(err)))
                        .runAll("f", List.of("c")))
                .isZero();
        assertThat(run).containsExactly("a");
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, UTF_8);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(UTF_8);
    }
}
