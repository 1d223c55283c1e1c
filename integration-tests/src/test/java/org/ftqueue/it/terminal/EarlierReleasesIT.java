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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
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
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.it.process.ConfigPorts;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.it.upgrade.StoredTransaction;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.node.DataCentreNode;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What every earlier release has left opens, and everything is in it: each question about its files has the answer that the
 * release itself gave. {@code integration-tests/fixtures} lets a release leave files and answer.
 */
@Tag("data")
class EarlierReleasesIT extends RecordedClusters {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Pattern NUMBER = Pattern.compile("\\d[\\d.,]*");
    private static final String HALT_FILE = "halted/data/n1/halt.txt";
    private static final Pattern ADVISED_INDEX = Pattern.compile("--before (\\d+)");
    private static final Pattern VALID_SERIAL_NUMBER = Pattern.compile("(?m)revoke-certificate .*\\b([0-9a-f]+)$");

    static Stream<Path> releases() {
        return releasesWith("left.zip");
    }

    static Stream<Path> releasesWithHaltFile() {
        return releasesWith("halted.txt");
    }

    static Stream<Path> releasesWithIssuedFile() {
        return releasesWith("certificates.txt");
    }

    /** CI takes only the last release. */
    private static Stream<Path> releasesWith(String file) {
        List<Path> all = Releases.files(file).stream().map(Path::getParent).toList();
        return Tier.sized(all.stream().skip(all.size() - 1L), all.stream());
    }

    static Stream<Arguments> backupsOfClusters() {
        return Stream.of("secured", "records", "jobs", "tenants", "converting", "checkpoints", "serials")
                .flatMap(cluster -> releasesWith(cluster + ".txt").map(release -> Arguments.of(release, cluster)));
    }

    /** CI takes only those of the last release. */
    static Stream<Arguments> clusters() {
        Predicate<Arguments> ofLast = cluster -> ((Path) cluster.get()[0]).endsWith(Release.PREVIOUS.toString());
        return Tier.sized(allClusters().filter(ofLast), allClusters());
    }

    private void repeat(Path release, String transcript, String directory) throws IOException {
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
    private void assertSameDigests(Path release, String directory) throws IOException {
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

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterGoesOnAtItsLevel(Path release, String cluster) throws IOException {
        unpack(release);
        startCluster(cluster);
        assertSameDigests(release, cluster);
        // The questions need the records of items, and a worker needs the newest level. The next test asks them after
        // the raise.
        if (levelOf(release).isAtLeast(Level.THIRD) && !cluster.equals("checkpoints")) {
            repeat(release, cluster, cluster);
        }
        assertThat(level(cluster)).isEqualTo(levelOf(release).number());
    }

    /** The first restart replays the raise from the log; the second loads a snapshot in the newest format. */
    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterIsRaisedToTheNewestLevelAndRestarts(Path release, String cluster) throws IOException {
        unpack(release);
        startCluster(cluster);
        assertSameDigests(release, cluster);
        succeed(cluster, "cluster upgrade");
        long raisedIndex = status(cluster).appliedIndex();
        assertThat(status(cluster).snapshotIndex()).isLessThan(raisedIndex);

        Path config = files.resolve(cluster).resolve("cluster.yaml");
        Files.writeString(
                config,
                Files.readString(config).replaceFirst("snapshotEveryEntries: \\d+", "snapshotEveryEntries: 10"));
        restartNode(cluster);
        Awaitility.await("a snapshot at the newest level").until(() -> {
            // Each read is a log entry.
            succeed(cluster, "queue limits");
            return status(cluster).snapshotIndex() >= raisedIndex;
        });
        restartNode(cluster);

        repeat(release, cluster, cluster);
        assertThat(level(cluster)).isEqualTo(Level.NEWEST.number());
    }

    /** A backup has the rights and keys, and no certificates. */
    @ParameterizedTest
    @MethodSource("backupsOfClusters")
    void aBackupOfEachKindOfDataIsRestored(Path release, String cluster) throws IOException {
        unpack(release);
        Path config = Files.createDirectories(files.resolve("restored")).resolve("cluster.yaml");
        ConfigPorts.renew(Files.copy(files.resolve(cluster).resolve("cluster.yaml"), config));
        if (cluster.equals("secured")) {
            FileTree.copy(files.resolve("secured/certs"), files.resolve("restored/certs"));
        }
        ftq.done(
                "backup",
                "restore",
                files.resolve(cluster + ".ftqb").toString(),
                "--id=n1",
                "--config=" + config,
                "--no-paused");
        restartNode("restored");

        repeat(release, cluster, "restored");
    }

    /** The backup was made when the first cluster was stopped. */
    @ParameterizedTest
    @MethodSource("releases")
    void aBackupIsRestored(Path release) throws IOException {
        unpack(release);
        start("restored", "local", "--nodes 1 --no-paused --from " + quoted("backup.ftqb"));
        repeat(release, "stopped", "restored");
    }

    /** The release halted at a push. This version has no bug there, so it applies the entry. */
    @ParameterizedTest
    @MethodSource("releasesWithHaltFile")
    void aHaltedNodeGetsPastItsEntryAndDeletesTheHaltFile(Path release) throws IOException {
        unpack(release);
        assertThat(files.resolve(HALT_FILE)).exists();

        startCluster("halted");

        assertThat(popAllJobs("halted")).containsExactly("first", "second", "unconfirmed");
        assertThat(files.resolve(HALT_FILE)).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource("releasesWithHaltFile")
    void aHaltedNodeIsRecoveredAsItsHaltFileAdvises(Path release) throws IOException {
        unpack(release);
        readdress("halted");
        String report = Files.readString(files.resolve(HALT_FILE));
        String index = matches(ADVISED_INDEX, report).get(0);
        String recover = "recover " + quoted("halted/data/n1");

        assertThat(run("halted", recover).err()).contains("n1 has halted at entry " + index + ";");
        // This is the only doubt, since the file proves that the leader has not answered.
        assertThat(run("halted", recover + " --before " + index).err())
                .contains(
                        "entry " + index + ": push 'jobs': 1 item",
                        "may be lost, because this version applies entry " + index + " without an error. ");
        repeat(release, "halted", "halted");

        assertThat(files.resolve("halted/data/n1/before-recovery-1/halt.txt")).hasContent(report);
        restartNode("halted");
        assertThat(run("halted", "queue pop jobs").err())
                .as("confirmed requests may be lost")
                .contains("paused");
        succeed("halted", "queue resume --all");
        assertThat(popAllJobs("halted")).containsExactly("first", "second");
    }

    private List<String> popAllJobs(String directory) {
        return ftq.done("--dir", files.resolve(directory).toString(), "queue", "pop", "jobs", "--count", "10")
                .lines()
                .toList();
    }

    /** The release has renewed two certificates. Its issued.txt has all those of 'listed'; the first of 'found' came from a copy of the CA. */
    @ParameterizedTest
    @MethodSource("releasesWithIssuedFile")
    void theListOfIssuedCertificatesIsReadAndContinued(Path release) throws IOException {
        unpack(release);
        startCluster("secured");
        Path list = files.resolve("secured/certs/issued.txt");
        List<String> recorded = Files.readAllLines(release.resolve("certificates.txt"));
        assertThat(recorded).hasSize(2);

        for (String line : recorded) {
            String[] fields = line.split(" ", 2);
            String client = fields[0];
            String earlierSerialNumber = fields[1];
            revokeNaming(client, earlierSerialNumber);

            String before = Files.readString(list);
            Path certificate = list.resolveSibling(client + ".pem");
            ftq.done("cert", "renew", certificate.toString(), "--dir=" + list.getParent());

            String renewed = revokeNaming(client, earlierSerialNumber);
            String after = Files.readString(list);
            assertThat(after).startsWith(before);
            assertThat(after.substring(before.length()))
                    .matches("issued\t" + renewed + "\t[^\t]+\tclient " + client + "\n");
        }
    }

    /** Revokes a client's certificate, checks that exactly one other is named as valid, and returns the revoked serial number. */
    private String revokeNaming(String client, String validSerialNumber) {
        FtqCommand.Ended revoked =
                run("secured", "access revoke-certificate " + quoted("secured/certs/" + client + ".pem"));
        assertThat(revoked.code()).as(revoked.err()).isZero();
        assertThat(matches(VALID_SERIAL_NUMBER, revoked.err()))
                .as(revoked.err())
                .containsExactly(validSerialNumber);
        assertThat(revoked.err().contains("may be incomplete"))
                .as("warns of unlisted certificates of %s: %s", client, revoked.err())
                .isEqualTo(client.equals("found"));
        return String.valueOf(Json.object(revoked.out()).get("serialNumber"));
    }

    /** Returns the first group of each match. */
    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void filesOfAllKindsAreRead(Path release) throws IOException {
        unpack(release);
        List<List<String>> report = figures("clocks/report.md");
        repeat(release, "files", ".");
        assertThat(figures("clocks/report.md")).containsSubsequence(report);
        succeed("causal", "causal diagram --out " + quoted("run.html") + " --shiviz " + quoted("run.shiviz"));
        assertThat(figures("run.shiviz")).isEqualTo(figures("causal/run.shiviz"));
    }

    /** The numbers of each line that has some. */
    private List<List<String>> figures(String report) throws IOException {
        return Files.readAllLines(files.resolve(report)).stream()
                .map(line ->
                        NUMBER.matcher(line).results().map(MatchResult::group).toList())
                .filter(numbers -> !numbers.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataCentresShowWhatTheyHadShown(Path release) throws IOException {
        unpack(release);
        ConfigPorts.renew(files.resolve("causal/causal.yaml"));
        CausalConfig run = CausalConfigFile.read(files.resolve("causal/causal.yaml"));
        for (DataCentreConfig dataCentre : run.dataCentres()) {
            Path own = files.resolve("causal/" + dataCentre.id());
            ends.push(DataCentreNode.start(run, dataCentre.id(), own, true, line -> {})::close);
        }
        repeat(release, "causal", "causal");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aGroupBeginsWithItsFile(Path release) throws IOException {
        unpack(release);
        ConfigPorts.renew(files.resolve("group/group.yaml"));
        start("group", "sequencer local", "--members 1");
        succeed("group", "queue create jobs");
    }
}
