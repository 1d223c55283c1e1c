package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.ftqueue.it.PageBlocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of the task pages print what the pages show. */
class TaskPagesIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start.md",
                "jobs/work-queues.md",
                "jobs/running-twice.md",
                "jobs/retries.md",
                "jobs/deploying.md",
                "jobs/long-jobs.md",
                "jobs/groups-and-rates.md",
                "jobs/tenants.md",
                "jobs/results.md",
                "jobs/unique-jobs.md",
                "clients/ftq-work.md"
            })
    void theExampleRunsAsShown(String page) throws IOException {
        PageReader reader = new PageReader(DESK);
        reader.saveFiles(PageBlocks.text(page));

        assertThat(reader.type(PageBlocks.of(page, "console"))).isEmpty();
    }

    @Test
    void theBatchEndsWithItsFollowUp() throws IOException {
        theExampleRunsAsShown("jobs/batches.md");
        DESK.inProcess().done("batch", "remove", "book-7");
    }

    @Test
    void oneScheduleIsLeft() throws IOException {
        theExampleRunsAsShown("jobs/schedules.md");
        assertThat(DESK.inProcess().done("schedule", "list")).contains("report").doesNotContain("cleanup");
        DESK.inProcess().done("schedule", "remove", "report");
    }

    @Test
    void eachQuestionAboutAFailedJobHasACommandAndAPlaceInTheConsole() throws IOException {
        String page = "jobs/when-a-job-fails.md";
        assertThat(PageBlocks.text(page).split("\n## "))
                .filteredOn(section -> section.contains("\nIn the console: "))
                .hasSize(11)
                .allMatch(section -> section.contains("$ ftq "));
        List<String> blocks = new ArrayList<>(PageBlocks.of(page, "console"));
        // The last block makes the queue.
        Collections.rotate(blocks, 1);

        assertThat(new PageReader(DESK).type(blocks)).isEmpty();
    }

    @Test
    void aFailingCommandAndAWrongOutputAreFound() {
        assertThat(new PageReader(DESK).type(List.of("""
                        $ ftq queue size jobs
                        $ ftq queue create jobs
                        $ ftq queue size jobs
                        0
                        $ ftq queue size jobs
                        1
                        """)))
                .satisfiesExactly(
                        missing -> assertThat(missing).contains("exited with code 1"),
                        wrong -> assertThat(wrong).endsWith("1\nexited with code 0, and printed:\n0\n"));
    }
}
