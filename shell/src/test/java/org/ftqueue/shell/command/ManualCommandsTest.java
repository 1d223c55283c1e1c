package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Each command and option that the manual names exists. This also covers the examples that need several machines. */
class ManualCommandsTest {
    /** A command ends with its line or code span, at a comment, at an operator of the shell, or at a second column. */
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^|[`(]|\\$ |/)ftq ((?:[^\\s`#|&>;)]+ ?)+)");

    private final CommandLine root = TestEnvironment.tree();

    @Test
    void theManualNamesOnlyCommandsAndOptionsThatExist() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(Path.of("../README.md"), Path.of("../ratis-node/README.md")));
        try (Stream<Path> manual = Files.walk(Path.of("../ratis-node/docs"))) {
            manual.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> problems = new ArrayList<>();
        int commands = 0;
        for (Path page : pages) {
            for (String command : commandsIn(Files.readString(page))) {
                commands++;
                unknownWord(command)
                        .ifPresent(word -> problems.add(page + ": '" + word + "' in 'ftq " + command + "'"));
            }
        }
        assertThat(commands).isGreaterThan(200);
        assertThat(problems).isEmpty();
    }

    @Test
    void aWrongCommandOrOptionIsFound() {
        String page =
                "`ftq queue shove jobs`, `ftq work jobs -- wc --lines`\n$ ftq queue push jobs --later 1m   # --comment\n";

        assertThat(commandsIn(page).stream().map(this::unknownWord))
                .containsExactly(Optional.of("shove"), Optional.empty(), Optional.of("--later"));
    }

    private static List<String> commandsIn(String page) {
        return COMMAND.matcher(page)
                .results()
                .map(found -> found.group(1).strip())
                .toList();
    }

    private Optional<String> unknownWord(String line) {
        CommandLine command = root;
        boolean afterOption = false;
        for (String word : line.split(" -- ")[0].split(" ")) {
            if (word.startsWith("--")) {
                if (command.getCommandSpec().findOption(word.split("=")[0]) == null) {
                    return Optional.of(word);
                }
            } else if (command.getSubcommands().containsKey(word)) {
                command = command.getSubcommands().get(word);
            } else if (!afterOption && !command.getSubcommands().isEmpty() && word.matches("[a-z][a-z-]*")) {
                return Optional.of(word);
            }
            afterOption |= word.startsWith("-");
        }
        return Optional.empty();
    }
}
