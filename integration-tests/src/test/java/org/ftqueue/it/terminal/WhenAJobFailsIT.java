package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "When a job fails" on a new cluster. Each prints what the page shows, apart from times. */
class WhenAJobFailsIT {
    private static final Path PAGE =
            Path.of(System.getProperty("ftq.repository"), "ratis-node/docs/when-a-job-fails.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)```");
    private static final String PROMPT = "$ ftq ";

    @Test
    void everyCommandPrintsWhatThePageShows(@TempDir Path home) throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page.split("\n## "))
                .filteredOn(section -> section.contains("\nIn the console: "))
                .hasSize(8)
                .allMatch(section -> section.contains(PROMPT));
        List<String> blocks = new ArrayList<>(
                BLOCK.matcher(page).results().map(block -> block.group(1)).toList());
        // The last block makes the queue.
        Collections.rotate(blocks, 1);
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home));
        ftq.done("local", "start", "--nodes", "1");
        try {
            for (String step : String.join("", blocks).split("(?m)^(?=\\$ )")) {
                String[] commandAndOutput = step.substring(PROMPT.length()).split("\n", 2);
                FtqCommand.Ended ended = ftq.run("-o", "table", "-e", commandAndOutput[0]);
                assertThat(ended.code())
                        .as("%s: %s", commandAndOutput[0], ended.err())
                        .isZero();
                assertThat(timeless(ended.err() + ended.out()))
                        .as(commandAndOutput[0])
                        .isEqualTo(timeless(commandAndOutput[1]));
            }
        } finally {
            ftq.run("local", "stop");
        }
    }

    /** Times also change the widths of columns. */
    private static String timeless(String output) {
        return output.replaceAll("[0-9-]{10} [0-9:]{8}(Z|[-+][0-9:]{5})", "TIME")
                .replaceAll("[0-9]+ (s|min|h)\\b", "SPAN")
                .replaceAll("([- ])\\1+", "$1");
    }
}
