package org.ftqueue.shell.repl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.ftqueue.text.TextLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromptLoopTest {
    private final List<String> run = new ArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private PromptLoop loop(LineSource source) {
        LineRunner runner = words -> {
            run.add(String.join(" ", words));
            return words.contains("fails") ? 1 : 0;
        };
        return new PromptLoop(
                runner, new InventedCommands("a", "b", "push"), source, new PrintStream(err, true, UTF_8));
    }

    /** A terminal with another encoding; the person can go on. */
    @Test
    void aLineThatIsNoTextIsToldAndNotRun() throws IOException {
        var in = new ByteArrayInputStream("a\npush Grüße\nb\n".getBytes(ISO_8859_1));
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        loop(PromptLoop.plain(() -> "", TextLines.reader("standard input", in), out))
                .run();
        assertThat(run).containsExactly("a", "b");
        assertThat(err.toString(UTF_8)).isEqualTo("ftq: standard input, line 2: is not UTF-8 text; save it as UTF-8\n");
    }

    @Test
    void aLineWithUnquotedJsonIsRefusedWhole() throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of("a; push {\"to\": \"ann\", \"n\": 1}", "b"));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).containsExactly("b");
        assertThat(err.toString(UTF_8)).contains("put JSON in single quotes");
    }

    @Test
    void textThatASemicolonWouldCutIsRefusedWhole() throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of("push wait; I come", "a; b"));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).containsExactly("a", "b");
        assertThat(err.toString(UTF_8)).startsWith("ftq: 'I' is no command");
    }

    @Test
    void neitherIsOneThatSomethingElseDecoded() throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of("push Gr\uFFFD\uFFFDe", "b"));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).containsExactly("b");
        assertThat(err.toString(UTF_8)).startsWith("ftq: the terminal sent something that is not UTF-8 text");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    a⏎b fails; a⏎push 'two⏎lines'⏎b⏎⏎ | 2 | ftq: skipped the last 3 lines of the paste
    a 'x⏎y' fails⏎b                   | 1 | ftq: skipped the last line of the paste
    a⏎push {"a":1}⏎b⏎                 | 0 | ftq: skipped all 3 lines
    a⏎b fails⏎# the end               | 2 | ""
    -a fails⏎b                        | 2 | ""
    a fails; b                        | 1 | ""
    """)
    void aPasteThatFailsCountsItsSkippedLines(String paste, int commands, String lastLine) throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of(paste.replace('⏎', '\n')));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).hasSize(commands);
        assertThat(err.toString(UTF_8).lines().reduce("", (first, second) -> second))
                .isEqualTo(lastLine);
    }
}
