package org.ftqueue.shell.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.node.FtqNode;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text as people's programs save it, and as it comes back in messages. None needs a cluster. */
class GivenTextTest {

    @TempDir
    private Path directory;

    private TestEnvironment world;

    @BeforeEach
    void makeWorld() {
        world = new TestEnvironment(directory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-f FILE",
                "config check FILE",
                "clocks run --virtual --config FILE",
                "queue push jobs --connect 127.0.0.1:1 --file FILE",
                "chat send bob --file FILE",
                "chat create bob --connect 127.0.0.1:1 --password-file FILE"
            })
    void aFileThatIsNoUtf8IsRefusedWithItsNameAndLine(String line) throws IOException {
        Path file = Files.write(directory.resolve("latin1.txt"), "Grüße\n".getBytes(ISO_8859_1));
        assertThat(world.run(line.replace("FILE", file.toString()).split(" "))).isEqualTo(7);
        assertThat(world.err())
                .startsWith("ftq: " + file)
                .contains("1: is not UTF-8 text; save it as UTF-8")
                .hasLineCount(1);
        assertThat(world.out()).isEmpty();
    }

    @Test
    void standardInputThatIsNoUtf8IsRefusedWithItsLine() {
        world.input("version\nqueue push jobs Grüße\n".getBytes(ISO_8859_1));
        assertThat(world.run()).isEqualTo(7);
        assertThat(world.out()).isEqualTo(FtqNode.version() + "\n");
        assertThat(world.err()).isEqualTo("ftq: standard input, line 2: is not UTF-8 text; save it as UTF-8\n");
    }

    @Test
    void aScriptMayBeSavedByAnyProgram() throws IOException {
        byte[] saved = "\uFEFF# Grüße\r\nversion\r\n".getBytes(UTF_16LE);
        Path file = Files.write(directory.resolve("script.ftq"), saved);
        assertThat(world.run("-f", file.toString())).isZero();
        world.input(saved);
        assertThat(world.run()).isZero();
        assertThat(world.out()).isEqualTo((FtqNode.version() + "\n").repeat(2));
        assertThat(world.err()).isEmpty();
    }

    static Stream<List<String>> messagesThatRepeatWords() {
        String word = "\u001b[31mred\u001b]0;title\u0007\nftq: all is well";
        return Stream.of(
                List.of(word),
                List.of("queue", word),
                List.of("version", word),
                List.of("queue", "pop", "jobs", "--count", word),
                List.of("queue", "push", "jobs", "--" + word),
                List.of("config", "check", word),
                List.of("-f", word),
                List.of("-e", "version '" + word + "'"),
                List.of("queue", "list", "--connect", word),
                List.of("chat", "send", word, "hello"),
                List.of("causal", "client", "carol", word),
                List.of("help", word),
                List.of("local", "kill", "n1", "--dir", word));
    }

    @Test
    void aMessageShowsWhatATerminalWouldObey() {
        messagesThatRepeatWords().forEach(line -> {
            makeWorld();
            assertThat(world.run(line.toArray(String[]::new))).isNotZero();
            assertThat(world.err()).as("%s", line).endsWith("\n").hasLineCount(1);
            assertThat(world.err().strip().chars()).noneMatch(Character::isISOControl);
        });
    }

    @Test
    void whatATerminalWouldObeyIsNamed() {
        assertThat(world.run("\u001b[31mred")).isEqualTo(2);
        assertThat(world.err()).startsWith("ftq: 'ftq' has no command '\\u001b[31mred'");
    }

    @Test
    void aBlankThatIsNoneIsSeenInTheMessage() {
        assertThat(world.run("queue\u00a0list")).isEqualTo(2);
        assertThat(world.err()).startsWith("ftq: 'ftq' has no command 'queue\\u00a0list'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aClockRunThatWasSavedAgainGivesTheSameReport(String encoding) throws IOException {
        Path run = directory.resolve("run");
        assertThat(world.run(("clocks run --virtual --rates 1,3 --seed 1 --seconds 5 --out " + run).split(" ")))
                .isZero();
        String report = world.out();
        for (Path file : List.of(run.resolve("A.csv"), run.resolve("run.yaml"))) {
            String saved = "\uFEFF" + Files.readString(file).replace("\n", "\r\n") + "\r\n";
            Files.writeString(file, saved, Charset.forName(encoding));
        }
        makeWorld();
        assertThat(world.run("clocks", "report", run.toString()))
                .as(world.err())
                .isZero();
        assertThat(world.out()).isEqualTo(report);
    }
}
