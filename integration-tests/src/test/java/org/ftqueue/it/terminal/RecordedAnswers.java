package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Tier;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.it.upgrade.StoredTransaction;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.provider.Arguments;

/** Asks the files of a release the questions that the release has answered. {@code integration-tests/fixtures} records both. */
abstract class RecordedAnswers extends RecordedClusters {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static Stream<Path> releases() {
        return releasesWith("left.zip");
    }

    /** CI takes only the last release. */
    static Stream<Path> releasesWith(String file) {
        List<Path> all = Releases.files(file).stream().map(Path::getParent).toList();
        return Tier.sized(all.stream().skip(all.size() - 1L), all.stream());
    }

    /** CI takes only those of the last release. */
    static Stream<Arguments> clusters() {
        Predicate<Arguments> ofLast = cluster -> ((Path) cluster.get()[0]).endsWith(Release.PREVIOUS.toString());
        return Tier.sized(allClusters().filter(ofLast), allClusters());
    }

    void repeat(Path release, String transcript, String directory) throws IOException {
        if (transcript.equals("secured")) {
            assertSameTransactions(release, directory);
        }
        Transcript recorded = Transcript.read(release.resolve(transcript + ".txt"), files);
        Transcript expected = directory.equals("restored") ? recorded.afterRestore() : recorded;
        expected.repeat(line -> ask(directory, line));
    }

    private FtqCommand.Ended ask(String directory, String line) {
        if (line.startsWith("book.py ")) {
            return Assertions.assertDoesNotThrow(() -> book(directory, line));
        }
        if (line.startsWith("AmazonSQS.")) {
            String[] words = line.split(" ", 2);
            return post(
                    directory, "/", words[1], "Content-Type", "application/x-amz-json-1.0", "X-Amz-Target", words[0]);
        }
        if (line.startsWith("POST ")) {
            String[] words = line.split(" ", 4);
            return post(directory, words[1], words[3], "Idempotency-Key", words[2]);
        }
        return run(directory, line);
    }

    /** Runs a Python worker of this build, which needs the newest level, on the database that the release's worker left. */
    private FtqCommand.Ended book(String directory, String line) throws IOException, InterruptedException {
        succeed(directory, "cluster upgrade");
        String[] words = line.split(" ", -1);
        String database = files.resolve("checkpoints/once.sqlite").toString();
        Path out = files.resolve("book.out");
        Path err = files.resolve("book.err");
        Process worker = Python.withSources()
                .command(List.of(node(directory)), "src/test/release/book.py", database, words[1], words[2])
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        ends.push(worker::destroyForcibly);
        assertThat(worker.waitFor(Waits.SECONDS, TimeUnit.SECONDS))
                .as("%s ends", line)
                .isTrue();
        return new FtqCommand.Ended(worker.exitValue(), Files.readString(out), Files.readString(err));
    }

    private FtqCommand.Ended post(String directory, String path, String body, String... headers) {
        int port = ClusterConfigFile.read(files.resolve(directory).resolve("cluster.yaml"))
                .nodes()
                .get(0)
                .sqsPort()
                .orElseThrow();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .headers(headers)
                .timeout(Waits.TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        return new FtqCommand.Ended(response.statusCode() / 100 == 2 ? 0 : 1, response.body(), response.body());
    }

    private void assertSameTransactions(Path release, String directory) throws IOException {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(List.of(node(directory))))) {
            assertThat(Files.readAllLines(release.resolve("transactions.txt")))
                    .hasSize(2)
                    .allSatisfy(then ->
                            assertThat(StoredTransaction.askAgain(client, then)).isEqualTo(then));
        }
    }

    /** A node computes again the digests that it was asked for, when it reads its log. */
    void assertSameDigests(Path release, String directory) throws IOException {
        Map<?, ?> verified = (Map<?, ?>)
                Json.object(Files.readString(release.resolve("digests.json"))).get(directory);
        Map<?, ?> then = (Map<?, ?>) ((List<?>) verified.get("nodes")).get(0);
        long index = Long.parseLong(((String) verified.get("position")).split("-")[0]);
        NodeAddress node = node(directory);
        Digest now = Awaitility.await("digests at entry " + index)
                .ignoreExceptions()
                .until(() -> NodeProbe.digest(node, index, ANSWER_TIME).join(), digest -> true);
        assertThat(now.chainHex()).isEqualTo(then.get("chain"));
        assertThat(now.contentHex()).isEqualTo(then.get("content"));
    }
}
