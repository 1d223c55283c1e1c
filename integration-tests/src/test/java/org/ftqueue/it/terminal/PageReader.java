package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.shell.command.CommandGrammar;
import org.ftqueue.shell.repl.LineParser;
import org.ftqueue.shell.repl.LineSyntaxException;
import org.ftqueue.shell.repl.Statement;

/** Follows one page of the manual on the shared cluster: saves its files, types its commands, and compares what they print. */
final class PageReader {
    private static final Pattern FILE = Pattern.compile("(?s)```\\w+\n(# (\\w+\\.(?:sh|py))\n.*?)```");

    /** The queue's part of an item's id or of a lease, but not the year of a date. */
    private static final Pattern QUEUE_ID = Pattern.compile("(?<![\\w:-])\\d+(?=-\\d+(-\\d)?(?![\\w-]))");

    private static final Pattern REFUSAL = Pattern.compile("ftq: .* \\([A-Z_]+\\)");

    /** The body that {@code ftq work} adds to an item's id only on a terminal. */
    private static final Pattern BODY = Pattern.compile("(?<=\\d) \\('[^']*'\\)");

    private final Desk desk;

    /** The page was written on a new cluster, whose first queue has the id 1. */
    private final int earlierQueues = SharedCluster.ONE_NODE.destroyQueues();

    PageReader(Desk desk) {
        this.desk = desk;
    }

    /** Saves each block that begins with a comment such as {@code # send.sh} under that name. */
    void saveFiles(String page) throws IOException {
        for (MatchResult file : FILE.matcher(page).results().toList()) {
            Files.writeString(desk.home().resolve(file.group(2)), file.group(1));
        }
    }

    /**
     * Runs the commands of these {@code console} blocks, and returns a description of each that failed or printed something else than its
     * block shows. Times may differ. A command without shown output only has to succeed.
     */
    List<String> type(List<String> blocks) {
        assertThat(blocks).isNotEmpty();
        List<String> differences = new ArrayList<>();
        for (String step : String.join("", blocks).split("(?m)^(?=\\$ )")) {
            String[] commandAndOutput = step.substring("$ ".length()).split("\n", 2);
            String shown = BODY.matcher(commandAndOutput[1]).replaceAll("");
            FtqCommand.Ended ended = run(shifted(commandAndOutput[0], earlierQueues));
            String printed = shifted(ended.err() + ended.out(), -earlierQueues);
            if (ended.code() != exitCodeOf(shown)
                    || !(shown.isEmpty() || timeless(printed).equals(timeless(shown)))) {
                differences.add("%sexited with code %d, and printed:%n%s".formatted(step, ended.code(), printed));
            }
        }
        return differences;
    }

    private static int exitCodeOf(String shown) {
        if (REFUSAL.matcher(shown).lookingAt()) {
            return shown.contains("(QUEUE_EMPTY)") ? 3 : 1;
        }
        return shown.contains(" runs failed") ? 1 : 0;
    }

    private FtqCommand.Ended run(String command) {
        if (command.startsWith("ftq ") && !command.startsWith("ftq work ")) {
            List<String> words = new ArrayList<>(List.of("-o", "table"));
            words.addAll(wordsOf(command.substring("ftq ".length())));
            return desk.inProcess().run(words);
        }
        return desk.ftq()
                .with("PYTHONPATH", Python.project().resolve("src").toString())
                .with("PYTHONDONTWRITEBYTECODE", "1")
                .shell("cd; exec 2>&1; " + command);
    }

    private static List<String> wordsOf(String command) {
        try {
            List<Statement> statements = LineParser.parse(command, new CommandGrammar());
            assertThat(statements).as(command).hasSize(1);
            return statements.get(0).words();
        } catch (LineSyntaxException e) {
            throw new AssertionError(command, e);
        }
    }

    private static String shifted(String text, int queues) {
        return QUEUE_ID.matcher(text).replaceAll(id -> Integer.toString(Integer.parseInt(id.group()) + queues));
    }

    /** Times, rates and longer ids also change the widths of columns. */
    private static String timeless(String output) {
        return output.replaceAll("[0-9-]{10} [0-9:]{8}(Z|[-+][0-9:]{5})", "TIME")
                .replaceAll("[0-9]+(\\.[0-9])? ?(ms|s|min|h)\\b", "SPAN")
                .replaceAll("(?<= )[0-9]+\\.[0-9](?= \\|)", "RATE")
                .replaceAll("([- ])\\1+", "$1");
    }
}
