package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.offline.Restore;
import org.ftqueue.statemachine.ReplicaRig;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a restore that can go wrong: a node that still waits, and a node that was restored differently. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class RestoredNodesTest {
    private static final Restore.Changes PAUSED = new Restore.Changes(true, Optional.empty());
    private static final long DAY_MILLIS = 1_800_000_000_000L;

    @TempDir
    private Path data;

    private Path backup(boolean newest) throws Exception {
        ReplicaRig rig = new ReplicaRig();
        rig.deliver(Rig.founding());
        if (newest) {
            rig.deliver(Rig.raiseLevel());
            rig.deliverAt(DAY_MILLIS, Envelope.open());
        }
        rig.apply(Rig.create("jobs"));
        var state = rig.replica.freeze();
        byte[] bytes = rig.snapshot();
        var header = new BackupHeader(
                new UUID(1, 2),
                new UUID(3, 4),
                "test",
                state.index(),
                state.stampNanos(),
                state.contentDigest(),
                bytes.length);
        Path file = data.resolve(newest ? "monday.ftqb" : "old.ftqb");
        BackupFile.write(file, header, List.of(bytes, new byte[0]).iterator()::next);
        return file;
    }

    private static void restore(Path file, ThreeNodes cluster, NodeId node, Restore.Changes changes)
            throws IOException {
        try (OpenBackup backup = OpenBackup.of(file)) {
            Restore.of(backup, cluster.config(), changes)
                    .writeTo(cluster.config().dataOf(node), node);
        }
    }

    @Test
    void aBackupHasADateFromLevel3On() throws Exception {
        assertThat(BackupFile.load(backup(true)).state().restoredQueues().timeOfDay())
                .contains(Instant.ofEpochMilli(DAY_MILLIS));
        Path old = backup(false);
        assertThat(BackupFile.load(old).state().restoredQueues().timeOfDay()).isEmpty();
    }

    /** Another id keeps a node that a version without the raise has restored out of the cluster. */
    @Test
    void anOlderBackupIsRaisedAndPausedAlikeOnEachNode() throws Exception {
        Path old = backup(false);
        try (ThreeNodes cluster = new ThreeNodes(data, 1000);
                OpenBackup first = OpenBackup.of(old);
                OpenBackup second = OpenBackup.of(old)) {
            UUID id = Restore.of(first, cluster.config(), PAUSED).clusterId();

            assertThat(Restore.of(second, cluster.config(), PAUSED).clusterId()).isEqualTo(id);
            assertThat(first.state().level()).contains(Level.EIGHTH);
            assertThat(first.state().restoredQueues().paused()).containsExactly(Label.of("jobs"));
            assertThat(second.state().freeze().contentDigest())
                    .isEqualTo(first.state().freeze().contentDigest());
            try (OpenBackup newest = OpenBackup.of(backup(true))) {
                assertThat(Restore.of(newest, cluster.config(), PAUSED).clusterId())
                        .isNotEqualTo(id);
            }
        }
    }

    /** The level of the old backup has no access control. */
    @Test
    void aRestoreKeepsAccessControlOffUnlessItGetsAnAdmin() throws Exception {
        Path old = backup(false);
        try (ThreeNodes cluster = new ThreeNodes(data, 1000);
                OpenBackup kept = OpenBackup.of(old);
                OpenBackup guarded = OpenBackup.of(old)) {
            Restore.Changes withAdmin = new Restore.Changes(true, Optional.of("ann"));

            assertThat(Restore.of(guarded, cluster.config(), withAdmin).clusterId())
                    .isNotEqualTo(Restore.of(kept, cluster.config(), PAUSED).clusterId());
            assertThat(kept.state().isAccessControlled()).isFalse();
            assertThat(guarded.state().forCaller(Identity.client("ann")).adminRefusal())
                    .isNull();
            assertThat(guarded.state().forCaller(Identity.client("bob")).adminRefusal())
                    .isNotNull();
        }
    }

    @Test
    void aNodeThatWaitsForALostClusterIsLiveAndCanBeRestoredOnceItHasStopped() throws Exception {
        Path file = backup(true);
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            CountDownLatch waits = new CountDownLatch(1);
            Thread node =
                    new Thread(new FutureTask<>(() -> cluster.start(N1, StartMode.JOIN, line -> waits.countDown())));
            node.start();
            try {
                waits.await();
                assertThat(get(cluster, "/livez")).startsWith("200");
                assertThat(get(cluster, "/readyz")).startsWith("503").contains("restore a backup");
                assertThatThrownBy(() -> restore(file, cluster, N1, PAUSED)).hasMessageEndingWith("stop it first");
            } finally {
                node.interrupt();
                node.join();
            }
            restore(file, cluster, N1, PAUSED);
            assertThatThrownBy(() -> restore(file, cluster, N1, PAUSED)).hasMessageContaining("is not empty");
        }
    }

    private static String get(ThreeNodes cluster, String path) throws Exception {
        URI uri = URI.create(
                "http://" + cluster.config().nodes().get(0).httpAddress().orElseThrow() + path);
        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    @Test
    void theNodeThatWasRestoredDifferentlyExitsAndItsClientMovesToTheOthers() throws Exception {
        Path file = backup(true);
        try (ThreeNodes cluster = new ThreeNodes(data, 1000)) {
            restore(file, cluster, N1, Restore.Changes.NONE);
            restore(file, cluster, N2, PAUSED);
            restore(file, cluster, N3, PAUSED);
            FtqNode odd = cluster.start(N1);
            var size = cluster.patientClient().size(QueueRef.of(Label.of("jobs")));
            cluster.start(N2);
            cluster.start(N3);

            assertThatThrownBy(odd::awaitStopped).hasMessageContaining("every node needs the same backup file");
            assertThat(size.get()).isZero();
        }
    }
}
