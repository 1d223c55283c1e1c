package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.RequestId;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is told after a failure in the middle of a push must push nothing twice and leave nothing out. */
class PushStepsTest {
    private static final Failure REJECTED = new Failure(ExitCode.REJECTED, "full");
    private static final Failure UNKNOWN =
            new Failure(ExitCode.UNKNOWN, "perhaps", Optional.of(RequestId.parse("12-0.1")), null);

    @TempDir
    private Path directory;

    @Test
    void theFirstStepIsAskedForByTheSameCommand() {
        PushSteps steps = new PushSteps(null, List.of("jobs", "a", "b"), null, false, 1, null);
        steps.next(1, 1);

        assertThat(steps.interrupted(UNKNOWN)).isSameAs(UNKNOWN);
        assertThat(steps.interrupted(REJECTED)).isSameAs(REJECTED);
    }

    @Test
    void aLaterStepOfWordsIsAskedForWithThoseThatAreLeft() {
        PushSteps steps = new PushSteps(null, List.of("jobs", "a", "b", "c"), null, false, 1, null);
        steps.next(2, 2);
        steps.next(1, 3);

        assertTold(
                steps.interrupted(UNKNOWN),
                "2 items were pushed before; the error concerns item 3",
                "queue push -- jobs c");
        assertThat(steps.items()).isEqualTo(3);
    }

    @Test
    void aFileIsPushedFromThatStepOn() throws IOException {
        String file = Files.createFile(directory.resolve("items")).toString();
        PushSteps steps = new PushSteps(7, List.of(), file, false, 11, 99L);
        steps.next(10, 20);
        steps.next(5, 25);

        String again = "queue push --id 7 --file " + file + " --from-line 21 --to-line 99";
        String told = "10 items were pushed before; the error concerns items 21 to 25";
        assertTold(steps.interrupted(UNKNOWN), told, again);
        assertTold(steps.interrupted(REJECTED), told + "; continue with --from-line 21", again);
        assertTold(steps.unanswered(UNKNOWN), "it is the answer for items 21 to 25", again);
    }

    @Test
    void ofAStreamOnlyThatStepCanBeAskedFor() {
        PushSteps steps = new PushSteps(null, List.of("jobs"), "-", true, 1, null);
        steps.next(3, 3);

        assertTold(
                steps.interrupted(UNKNOWN),
                "the error concerns items 1 to 3; once the outcome is known, continue with --from-line 4",
                "queue push --file - --from-line 1 --raw --to-line 3 -- jobs");
        assertThat(steps.interrupted(REJECTED)).isSameAs(REJECTED);
    }

    @Test
    void skippedLinesCountWhereThePushGoesOn() {
        PushSteps steps =
                new PushSteps(null, List.of("jobs"), "-", false, 1, null).withOptions(List.of("--skip-empty"));
        steps.next(3, 5);
        steps.next(2, 9);

        assertTold(
                steps.interrupted(UNKNOWN),
                "3 items were pushed before; the error concerns lines 6 to 9; once the outcome is known, continue with --from-line 10",
                "queue push --skip-empty --file - --from-line 6 --to-line 9 -- jobs");
    }

    private static void assertTold(Failure failure, String line, String command) {
        assertThat(failure.step()).contains(new Failure.Step(line, List.of(command.split(" "))));
    }
}
