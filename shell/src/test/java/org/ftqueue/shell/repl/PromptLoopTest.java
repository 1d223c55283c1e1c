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

class PromptLoopTest {
    private final List<String> run = new ArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private PromptLoop loop(LineSource source) {
        LineRunner runner = words -> {
            run.add(String.join(" ", words));
            return 0;
        };
        return new PromptLoop(runner, List.of("a", "b", "push"), source, new PrintStream(err, true, UTF_8));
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
        assertThat(err.toString(UTF_8)).startsWith("ftq: the line was not run").contains("put JSON in single quotes");
    }

    @Test
    void textThatASemicolonWouldCutIsRefusedWhole() throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of("push wait; I come", "a; b"));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).containsExactly("a", "b");
        assertThat(err.toString(UTF_8)).startsWith("ftq: the line was not run: 'I' is no command");
    }

    @Test
    void neitherIsOneThatSomethingElseDecoded() throws IOException {
        Deque<String> lines = new ArrayDeque<>(List.of("push Gr\uFFFD\uFFFDe", "b"));
        loop(() -> Optional.ofNullable(lines.poll())).run();
        assertThat(run).containsExactly("b");
        assertThat(err.toString(UTF_8)).startsWith("ftq: the terminal sent something that is not UTF-8 text");
    }
}
