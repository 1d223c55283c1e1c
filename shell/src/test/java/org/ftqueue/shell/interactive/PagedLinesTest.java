package org.ftqueue.shell.interactive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.shell.repl.LineRunner;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a screen of 10 by 4. The command {@code list COUNT TEXT} prints so many lines and a remark; {@code pop} too, but it may not page. */
@Timeout(Waits.TEST_SECONDS)
class PagedLinesTest {
    private static final int READER_GONE = 141;

    private Path paged;
    private TestEnvironment world;

    @BeforeEach
    void prepare(@TempDir Path state) {
        paged = state.resolve("paged");
        world = new TestEnvironment(state).variable("PAGER", "cat > '" + paged + "'");
    }

    private LineRunner shell(int rows) throws IOException {
        Terminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream());
        terminal.setSize(new Size(10, rows));
        Environment environment = world.build();
        return new PagedLines(
                environment, new Pager(terminal, environment), words -> words.contains("list"), inside -> words -> {
                    for (long line = Long.parseLong(words.get(1)); line > 0; line--) {
                        inside.out().print(words.get(2) + "\n");
                        if (inside.out().checkError()) {
                            return READER_GONE;
                        }
                    }
                    inside.err().print("remark\n");
                    return 0;
                });
    }

    @ParameterizedTest
    @CsvSource({
        "list, 3, 0123456789, 4, false",
        "list, 4, a, 4, true",
        "list, 5000, a, 4, true",
        "list, 2, 日本語のキュー, 4, true",
        "list, 9, a, 0, false",
        "pop, 9, a, 4, false"
    })
    void onlyLongOutputOfAReadingCommandIsPaged(String command, int count, String text, int rows, boolean pages)
            throws IOException {
        assertThat(shell(rows).run(List.of(command, String.valueOf(count), text)))
                .isZero();

        String all = (text + "\n").repeat(count);
        assertThat(world.out()).isEqualTo(pages ? "" : all);
        assertThat(world.err()).isEqualTo("remark\n");
        if (pages) {
            assertThat(paged).usingCharset(UTF_8).hasContent(all);
        }
    }

    @Test
    void anEmptyVariableOfOursTurnsThePagerOff() throws IOException {
        world.variable("FTQ_PAGER", "");
        shell(4).run(List.of("list", "9", "a"));
        assertThat(world.out()).hasLineCount(9);
    }

    @Test
    void quittingThePagerEndsTheCommandButNotTheNextOne() throws IOException {
        world.variable("PAGER", "true");
        LineRunner shell = shell(4);

        assertThat(shell.run(List.of("list", String.valueOf(Long.MAX_VALUE), "a")))
                .isEqualTo(READER_GONE);
        assertThat(shell.run(List.of("pop", "1", "b"))).isZero();
        assertThat(world.out()).isEqualTo("b\n");
    }

    @Test
    void aPagerThatCannotBeRunIsReportedAndNotUsedAgain() throws IOException {
        world.variable("PAGER", "'" + paged + "' 2>/dev/null");
        LineRunner shell = shell(4);

        shell.run(List.of("list", "9", "a"));
        assertThat(world.err()).contains("cannot be run: exit code 127; paging is now off");
        shell.run(List.of("list", "9", "a"));
        assertThat(world.out()).hasLineCount(9);
    }
}
