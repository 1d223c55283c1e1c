package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParseResult;

class CommandTreeTest {

    @TempDir
    private Path directory;

    /** The library would put the words of the file there, and take one @ of two away. */
    @Test
    void aWordThatBeginsWithAnAtSignStaysThatWord() throws IOException {
        String file = "@" + Files.writeString(directory.resolve("notes.txt"), "one two\n# three\n");
        assertThat(words("queue", "push", "jobs", "@@x", file, "--", file)).containsExactly("jobs", "@@x", file, file);
        assertThat(words("chat", "send", "bob", file)).containsExactly("bob", file);
        assertThat(words("causal", "client", "carol", "say", file)).containsExactly("carol", "say", file);
        assertThat(words("queue", "create", "@nowhere")).containsExactly("@nowhere");
    }

    /** What the last command of the line gets. */
    private List<String> words(String... line) {
        ParseResult parsed = TestEnvironment.tree().parseArgs(line);
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed.matchedPositionals().stream()
                .distinct()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .toList();
    }
}
