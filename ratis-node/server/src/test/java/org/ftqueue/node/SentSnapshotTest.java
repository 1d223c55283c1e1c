package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A follower gets a snapshot from the leader. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class SentSnapshotTest {
    private static final NodeId LATE = N3;
    private static final int SNAPSHOT_EVERY = 10;

    @TempDir
    Path data;

    /** The MD5 beside a snapshot is not read at a start, so the file can be wrong without harm to anybody. */
    @Test
    void aFollowerGetsASnapshotWhoseMd5IsWrongOnTheLeadersDisk() throws Exception {
        ClusterConfig config;
        try (ThreeNodes cluster = new ThreeNodes(data, SNAPSHOT_EVERY).startAll()) {
            config = cluster.config();
            FtqClient client = cluster.client();
            QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).get());
            cluster.stop(LATE);
            push(client, queue);
            // Only closed segments are purged, and a restart closes them.
            cluster.stop(N1);
            cluster.stop(N2);
            cluster.startAll(List.of(N1, N2));
            push(client, queue);
        }
        assertThat(falsify()).isPositive();

        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger events = (Logger) LoggerFactory.getLogger("org.ftqueue.node");
        events.addAppender(lines);
        // No node writes another one, whose MD5 would be right.
        try (ThreeNodes cluster = new ThreeNodes(withoutSnapshots(config)).startAll()) {
            long goal = cluster.status(N1).committedIndex();
            Awaitility.await("the late node to have everything")
                    .until(() -> cluster.status(LATE).appliedIndex() >= goal);
            assertThat(cluster.status(LATE).snapshotIndex()).isGreaterThan(SNAPSHOT_EVERY);
            Awaitility.await("the installation to be counted")
                    .until(() -> metrics(config, LATE).contains("\nftqueue_snapshots_installed_total 1"));
            assertThat(metrics(config, N1)).contains("\nftqueue_snapshots_installed_total 0");
        } finally {
            events.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.matches(
                        "node n3 installed a snapshot from the leader: through entry \\d+, [1-9]\\d* bytes"));
    }

    /** Such a kill leaves the leader's snapshot beside a log that ends before it, in an open segment. */
    @Test
    void aFollowerGoesOnThatWasKilledWhenTheSnapshotWasJustInPlace() throws Exception {
        ClusterConfig config;
        try (ThreeNodes cluster = new ThreeNodes(data, SNAPSHOT_EVERY).startAll()) {
            config = cluster.config();
            FtqClient client = cluster.patientClient();
            QueueRef queue = QueueRef.of(client.create(Label.of("jobs")).get());
            long created = cluster.status(N1).committedIndex();
            Awaitility.await().until(() -> cluster.status(LATE).appliedIndex() > Math.max(0, created - 1));
            cluster.stop(LATE);
            push(client, queue);
        }
        Path from = raftDirectory(config, N1).root();
        Path to = raftDirectory(config, LATE).root();
        String snapshot = raftDirectory(config, N1)
                .newestSnapshot()
                .orElseThrow()
                .path()
                .getFileName()
                .toString();
        for (String file : List.of("sm/" + snapshot, "sm/" + snapshot + ".md5", "current/raft-meta")) {
            Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.delete(to.resolve("seal"));

        try (ThreeNodes cluster = new ThreeNodes(withoutSnapshots(config)).startAll()) {
            cluster.patientClient().create(Label.of("more")).get();
            Awaitility.await("the late node to have everything")
                    .until(() -> cluster.status(LATE).queues() == 2);
        }
    }

    private static RaftDirectory raftDirectory(ClusterConfig config, NodeId node) throws IOException {
        return RaftDirectory.in(config.dataOf(node).resolve("raft")).get(0);
    }

    private static String metrics(ClusterConfig config, NodeId node) throws IOException {
        URI uri = URI.create(
                "http://" + config.node(node).orElseThrow().httpAddress().orElseThrow() + "/metrics");
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static ClusterConfig withoutSnapshots(ClusterConfig config) {
        return new ClusterConfig(config.name(), config.data(), config.nodes(), RaftConfig.DEFAULT, config.limits());
    }

    private static void push(FtqClient client, QueueRef queue) {
        for (int i = 0; i < 4 * SNAPSHOT_EVERY; i++) {
            client.push(queue, List.of(Item.of(i))).join();
        }
    }

    /** Returns how many were changed. */
    private int falsify() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            List<Path> digests =
                    files.filter(file -> file.toString().endsWith(".md5")).toList();
            for (Path digest : digests) {
                Files.writeString(
                        digest, "0".repeat(32) + Files.readString(digest).substring(32));
            }
            return digests.size();
        }
    }
}
