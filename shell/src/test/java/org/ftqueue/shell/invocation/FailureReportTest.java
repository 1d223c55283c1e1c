package org.ftqueue.shell.invocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.RequestId;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureReportTest {
    private static final Failure UNKNOWN = new Failure(
            ExitCode.UNKNOWN, "it may have happened or not: no answer", Optional.of(RequestId.parse("12-0.1")), null);

    @Test
    void anUnknownOutcomeComesWithTheCommandThatAsksAgain() {
        assertThat(report(new GlobalOptions(), "queue", "push", "jobs", "it's two words", "--deadline", "2s"))
                .isEqualTo("ftq: it may have happened or not: no answer\n"
                        + "ftq: its request id is 12-0.1; asking again is safe:"
                        + " ftq --request-id 12-0.1 queue push jobs 'it'\\''s two words' --deadline 2s\n");
    }

    @Test
    void withJsonAllOfItIsOneObjectAndTheCommandIsNeverCut() {
        String item = "x".repeat(5_000);
        assertThat(report(new GlobalOptions(), "-o", "json", "queue", "push", "jobs", item))
                .isEqualTo(
                        "{\"error\":\"it may have happened or not: no answer\",\"exitCode\":6,\"reason\":null,\"requestId\":\"12-0.1\","
                                + "\"details\":[\"its request id is 12-0.1; asking again is safe: ftq --request-id 12-0.1 -o json queue push jobs "
                                + item + "\"]}\n");
    }

    @Test
    void anEarlierRequestIdIsReplaced() {
        assertThat(report(new GlobalOptions(), "--request-id", "9-0.1", "qPop", "1"))
                .endsWith(" ftq --request-id 12-0.1 qPop 1\n");
        assertThat(report(new GlobalOptions(), "--request-id=9-0.1", "qPop", "1"))
                .endsWith(" ftq --request-id 12-0.1 qPop 1\n");
    }

    @Test
    void aCommandOfSeveralStepsIsAskedForFromTheStepInQuestionOn() {
        Failure second =
                UNKNOWN.at(new Failure.Step("the error concerns item 2", List.of("queue", "push", "--", "jobs", "b")));
        assertThat(report(second, new GlobalOptions(), "queue", "push", "jobs", "a", "b"))
                .contains("\nftq: the error concerns item 2\n")
                .endsWith(" ftq --request-id 12-0.1 queue push -- jobs b\n");
    }

    @Test
    void theClusterOfAScriptIsNamed() {
        GlobalOptions options = new GlobalOptions().forDirectory(Path.of("/tmp/a b"));
        assertThat(report(options, "qPop", "1")).endsWith(" ftq --request-id 12-0.1 --dir '/tmp/a b' qPop 1\n");
        assertThat(report(options, "qPop", "1", "--dir", "/tmp/a b"))
                .endsWith(" ftq --request-id 12-0.1 qPop 1 --dir '/tmp/a b'\n");
    }

    /** The current cluster may be another one by the time, and in another terminal it may be another one now. */
    @Test
    void theCurrentClusterIsNamed(@TempDir Path state) throws IOException {
        TestEnvironment world = new TestEnvironment(state);
        Path five = Files.createDirectory(state.resolve("five")).toRealPath();
        Files.createFile(five.resolve("cluster.yaml"));
        world.choose(five, "five");
        assertThat(report(new GlobalOptions().anywhere(world.build()), "qPop", "1"))
                .endsWith(" ftq --request-id 12-0.1 --dir " + five + " qPop 1\n");
        world.build().state().makeCurrent("office");
        assertThat(report(new GlobalOptions().anywhere(world.build()), "qPop", "1"))
                .endsWith(" ftq --request-id 12-0.1 --context office qPop 1\n");
        world.variable("FTQ_CONNECT", "h:7202");
        assertThat(report(new GlobalOptions().anywhere(world.build()), "qPop", "1"))
                .endsWith(" ftq --request-id 12-0.1 qPop 1\n");
    }

    private static String report(GlobalOptions options, String... words) {
        return report(UNKNOWN, options, words);
    }

    private static String report(Failure failure, GlobalOptions options, String... words) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        assertThat(new FailureReport(stream, List.of(words)).ofExecution(failure, options))
                .isEqualTo(6);
        return err.toString(StandardCharsets.UTF_8);
    }
}
