package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.ThreeEngines.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.impl.RaftTraffic;
import org.ftqueue.Slow;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.DamagedTail;
import org.ftqueue.ordering.raft.disk.LogReader;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A follower with an incomplete log is no older copy: it elects a leader with the other follower. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class HealthyDisksTest {
    private static final int SNAPSHOT_ENTRIES = 20;

    @TempDir
    Path data;

    private final OlderCopyWarnings warnings = new OlderCopyWarnings();
    private ThreeEngines cluster;
    private NodeId leader;
    private NodeId follower;
    private NodeId witness;

    @AfterEach
    void stop() throws IOException {
        warnings.close();
        cluster.close();
    }

    /** A torn write and its repair drop at most the entries that were not fsynced. Here all of them are gone. */
    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void entriesThatWereNotFsyncedMayBeLost(boolean grpc) throws Exception {
        start(grpc, 100_000);
        try (HangingDisk disk = new HangingDisk()) {
            disk.log(cluster.division(follower));
            for (int i = 0; i < 3; i++) {
                cluster.awaitServing(List.of(leader, witness));
            }
            awaitKnown(leader);
            cluster.takeImage(follower);
            cluster.stop(witness);
            cluster.stop(leader);
        }
        cluster.stop(follower);
        cluster.restoreImage(follower);
        cluster.start(follower);
        cluster.start(witness);
        assertThat(cluster.lastIndex(follower)).isLessThan(cluster.lastIndex(witness));

        assertFollowersElect();
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aRepairedLogCountsOnceTheLeaderHasFilledIt(boolean grpc) throws Exception {
        start(grpc, 100_000);
        awaitKnown(follower);
        long last = cluster.lastIndex(follower);
        cluster.stop(follower);
        RaftDirectory directory = cluster.directory(follower);
        damageEntry(directory, last);
        DamagedTail.in(directory).orElseThrow().cut(directory, data.resolve("cut segment"));

        cluster.start(follower);
        cluster.awaitApplied(follower, last);
        cluster.stop(leader);

        assertFollowersElect();
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void anInstalledSnapshotStandsForItsEntries(boolean grpc) throws Exception {
        start(grpc, SNAPSHOT_ENTRIES);
        long last = cluster.lastIndex(follower);
        cluster.stop(follower);
        while (!cluster.allHavePurged(last + 1)) {
            cluster.awaitServing(cluster.all());
        }
        leader = cluster.leader();
        witness = cluster.others(leader).get(0);

        try (RaftTraffic traffic = new RaftTraffic()) {
            traffic.drop(request -> request.to().equals(follower) && request.entries() > 0);
            cluster.start(follower);
            await().until(() -> cluster.engine(follower).status().snapshotIndex() > last);
            awaitKnown(follower);
            cluster.stop(follower);
            cluster.stop(leader);
        }
        cluster.start(follower);

        assertFollowersElect();
    }

    private void start(boolean grpc, int snapshotEntries) throws Exception {
        cluster = new ThreeEngines(data, 3, new RaftConfig(300, 600, 1, snapshotEntries, 64, 3_600, 64, grpc));
        cluster.awaitServing(cluster.all());
        leader = cluster.leader();
        follower = cluster.others(leader).get(0);
        witness = cluster.others(leader).get(1);
    }

    /** Waits until the witness has stored how far this node has committed by now. */
    private void awaitKnown(NodeId node) {
        long committed = cluster.division(node).getRaftLog().getLastCommittedIndex();
        await().until(() -> CommitsFile.read(cluster.directory(witness)).getOrDefault(node.value(), 0L) >= committed);
    }

    private static void damageEntry(RaftDirectory directory, long index) throws IOException {
        LogRecord entry;
        try (LogReader log = directory.log()) {
            do {
                entry = log.next().orElseThrow();
            } while (entry.index() < index);
        }
        byte[] bytes = Files.readAllBytes(entry.file());
        bytes[(int) entry.position() + entry.length() / 2] ^= 1;
        Files.write(entry.file(), bytes);
    }

    private void assertFollowersElect() {
        cluster.awaitServing(List.of(follower, witness));
        assertThat(List.of(leader, follower, witness)).noneMatch(warnings::name);
        assertThat(cluster.halted).isEmpty();
    }
}
