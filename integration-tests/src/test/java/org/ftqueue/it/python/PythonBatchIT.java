package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.Tier.sized;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code conf/python/batch.py} while its workers and the nodes get SIGKILL. */
@Tag("release")
class PythonBatchIT {
    private static final Path PROGRAM = Python.repository().resolve("conf/python/batch.py");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int LINES = sized(5_000, 100_000);
    private static final int NODES_KILLED = sized(1, 4);

    /** Of 100 lines, one is no address, and one is a list that adds two good jobs and a bad one. */
    private static final int DONE = LINES / 100 * 101;

    private static final int FAILED = LINES / 100 * 2;

    @TempDir
    private Path directory;

    private static String line(int number) {
        return switch (number % 100) {
            case 13 -> "nobody " + number;
            case 99 -> "ann@example.com,nobody,bob@example.com";
            default -> number + "@example.com";
        };
    }

    @Test
    void oneFollowUpHasTheExactCounts() throws Exception {
        assertThat(Files.readAllLines(PROGRAM)).hasSizeLessThanOrEqualTo(30);
        Path file = Files.write(
                directory.resolve("addresses.txt"),
                IntStream.range(0, LINES).mapToObj(PythonBatchIT::line).toList());
        SharedCluster.PROCESSES.destroyQueues();
        TestCluster cluster = SharedCluster.PROCESSES.take();
        Deque<Process> workers = new ArrayDeque<>();
        Process producer = start(cluster, PROGRAM.toString(), file.toString());
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            client.create(Label.of("mails")).join();
            for (int round = 0; round < NODES_KILLED; round++) {
                boolean leader = round % 3 != 1;
                NodeId node =
                        leader ? cluster.awaitLeader() : cluster.followers().get(0);
                workers.add(start(cluster, PROGRAM.toString()));
                workers.add(start(cluster, PROGRAM.toString()));
                long reached = awaitStep(client, 2 * round + 1);
                cluster.kill(node);
                workers.remove().destroyForcibly();
                System.out.println("killed the " + (leader ? "leader " : "follower ") + node + " and a worker at "
                        + reached + " done");
                awaitStep(client, 2 * round + 2);
                // Otherwise this worker would finish the batch while the node starts.
                workers.remove().destroyForcibly();
                cluster.heal();
            }
            workers.add(start(cluster, PROGRAM.toString()));
            assertThat(producer.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            // Only a dead job is logged with its traceback.
            assertThat(directory.resolve("errors.txt"))
                    .content()
                    .doesNotContainPattern("(?<!: not an address\n)Traceback");
            assertThat(producer.exitValue()).isZero();
            assertThat(directory.resolve("output.txt")).hasContent(DONE + " done, " + FAILED + " failed");

            QueueDetails mails = details(client, "mails");
            System.out.println(mails.outcomes());
            assertThat(mails.summary().pushed()).isEqualTo(DONE + FAILED);
            assertThat(mails.outcomes().acknowledged()).isEqualTo(DONE);
            assertThat(mails.dead()).isEqualTo(FAILED);
            assertThat(details(client, "reports").summary().pushed())
                    .as("follow-ups")
                    .isEqualTo(1);
        } finally {
            producer.destroyForcibly();
            workers.forEach(Process::destroyForcibly);
        }
    }

    /** Waits until so many equal parts of the work are done, and returns the number of acknowledged jobs. */
    private static long awaitStep(FtqClient client, int step) {
        long wanted = (long) DONE * step / (2 * NODES_KILLED + 2);
        return await().atMost(TIMEOUT)
                .until(() -> details(client, "mails").outcomes().acknowledged(), done -> done >= wanted);
    }

    private static QueueDetails details(FtqClient client, String label) {
        return client.details(QueueRef.of(Label.of(label))).join();
    }

    private Process start(TestCluster cluster, String... arguments) throws IOException {
        return Python.withSources()
                .command(cluster.addresses(), arguments)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("output.txt").toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("errors.txt").toFile()))
                .start();
    }
}
