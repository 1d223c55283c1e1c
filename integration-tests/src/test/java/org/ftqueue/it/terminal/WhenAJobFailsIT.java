package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "When a job fails" on a new cluster. Each prints what the page shows, apart from times. */
class WhenAJobFailsIT {
    private static final Path PAGE =
            Path.of(System.getProperty("ftq.repository"), "ratis-node/docs/jobs/when-a-job-fails.md");

    @Test
    void everyCommandPrintsWhatThePageShows(@TempDir Path home) throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page.split("\n## "))
                .filteredOn(section -> section.contains("\nIn the console: "))
                .hasSize(9)
                .allMatch(section -> section.contains(ConsoleBlocks.PROMPT));
        List<String> blocks = new ArrayList<>(ConsoleBlocks.of(page));
        // The last block makes the queue.
        Collections.rotate(blocks, 1);
        ConsoleBlocks.assertPrinted(blocks, home);
    }
}
