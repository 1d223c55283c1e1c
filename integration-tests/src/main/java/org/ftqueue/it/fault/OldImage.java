package org.ftqueue.it.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/**
 * Restores a follower from an older copy of its directory, three times. The first time its leader must warn. Then it meets a node that was
 * down, and the third node has the only copy of some items. While the node that was down knows of the loss, the two must elect nobody.
 * Without that knowledge they do. The third node must then exit, refuse to start again, and name the command that brings the items back.
 *
 * @param items      pushed one by one before the restore; with enough of them, the third node has a snapshot beyond the fork
 * @param laterItems pushed one by one after it
 */
record OldImage(int items, int laterItems) implements SecondCluster.Experiment {
    private static final Label JOBS = Label.of("jobs");
    private static final int SNAPSHOT_ENTRIES = 100;
    private static final int CANNOT_START = 7;

    @Override
    public ClusterSpec adapt(ClusterSpec defaults) {
        return new ClusterSpec(3, defaults.raft(), defaults.own(), 0, 0).withSnapshotEvery(SNAPSHOT_ENTRIES);
    }

    @Override
    public void run(TestCluster cluster) {
        push(cluster, 0);
        NodeId restored = cluster.followers().get(0);
        Path image = cluster.directory().resolve("image");
        cluster.terminate(restored);
        FileTree.copy(cluster.dataOf(restored), image);
        cluster.restart(restored);
        requireWarning(cluster, restored, image);

        List<NodeId> others =
                cluster.nodes().stream().filter(node -> !node.equals(restored)).toList();
        NodeId keeper = others.get(0);
        NodeId absent = others.get(1);
        requireWaiting(cluster, restored, image, keeper, absent);

        cluster.terminate(absent);
        push(cluster, items);
        cluster.awaitCaughtUp(keeper);
        cluster.terminate(keeper);
        cluster.restoreDisk(restored, image);
        FileTree.delete(directoryOf(cluster, absent).commits());
        cluster.restart(absent);
        push(cluster, laterItems);

        requireExit(cluster, keeper, Fault.FailDisk.HALTED);
        requireExit(cluster, keeper, CANNOT_START);
        recover(cluster, keeper, List.of(restored, absent));
    }

    /** A new leader knows nothing of what the follower had acknowledged, so an election excuses the silence. */
    private static void requireWarning(TestCluster cluster, NodeId restored, Path image) {
        NodeId leader = cluster.awaitLeader();
        Optional<Long> term = cluster.status(leader).map(NodeStatus::term);
        push(cluster, 0);
        cluster.awaitCaughtUp(restored);
        cluster.restoreDisk(restored, image);
        cluster.awaitCaughtUp(restored);
        if (term.equals(cluster.status(leader).map(NodeStatus::term))
                && !cluster.log(leader).contains(restored + " had acknowledged entry")) {
            throw new ViolationException(leader + " did not warn that " + restored + " has lost acknowledged entries");
        }
    }

    private static void requireWaiting(TestCluster cluster, NodeId restored, Path image, NodeId keeper, NodeId absent) {
        long known = cluster.status(restored).orElseThrow().appliedIndex();
        Awaitility.await(absent + " to store how far " + restored + " has committed")
                .atMost(Fault.PATIENCE)
                .until(() ->
                        CommitsFile.read(directoryOf(cluster, absent)).getOrDefault(restored.value(), 0L) >= known);
        cluster.kill(absent);
        push(cluster, 0);
        cluster.kill(keeper);
        cluster.restoreDisk(restored, image);
        int logged = cluster.log(absent).length();
        cluster.restart(absent);
        Awaitility.await(absent + " to warn or to have a leader")
                .atMost(Fault.PATIENCE)
                .until(() -> cluster.log(absent).substring(logged).contains(restored + " had committed entry")
                        || hasLeader(cluster, absent));
        if (hasLeader(cluster, absent)) {
            throw new ViolationException("an older copy of the disk of " + restored + " has decided an election");
        }
        cluster.restart(keeper);
        push(cluster, 0);
        cluster.nodes().forEach(cluster::awaitCaughtUp);
    }

    private static boolean hasLeader(TestCluster cluster, NodeId node) {
        return cluster.status(node).flatMap(NodeStatus::leader).isPresent();
    }

    private static RaftDirectory directoryOf(TestCluster cluster, NodeId node) {
        try {
            return RaftDirectory.in(cluster.dataOf(node).resolve("raft")).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireExit(TestCluster cluster, NodeId keeper, int code) {
        int logged = cluster.log(keeper).length();
        long term = cluster.status(cluster.awaitLeader()).orElseThrow().term();
        cluster.restart(keeper);
        Awaitility.await(keeper + " to exit or to follow")
                .atMost(Fault.PATIENCE)
                .until(() ->
                        cluster.hasExited(keeper) || follows(cluster.log(keeper).substring(logged), term));
        if (!cluster.hasExited(keeper)) {
            throw new ViolationException(keeper + " follows a leader that lacks items which it had applied");
        }
        int exit = cluster.awaitEnded(keeper);
        String said = cluster.log(keeper).substring(logged);
        if (exit != code || !said.contains("'ftq recover " + cluster.dataOf(keeper) + " --apply'")) {
            throw new ViolationException(keeper + " exited with code " + exit + ", and said: " + said);
        }
    }

    private static boolean follows(String log, long term) {
        return log.contains(" follows ") && log.contains(" in term " + term);
    }

    private void recover(TestCluster cluster, NodeId keeper, List<NodeId> others) {
        others.forEach(cluster::kill);
        others.forEach(cluster::forget);
        new Operator(cluster).recover(keeper);
        cluster.restart(keeper);
        try (FtqClient client = connect(cluster)) {
            long size = client.size(QueueRef.of(JOBS)).join();
            if (size != items) {
                throw new ViolationException("'ftq recover' brought back " + size + " of " + items + " items");
            }
        }
    }

    private static void push(TestCluster cluster, int count) {
        try (FtqClient client = connect(cluster)) {
            client.create(JOBS).join();
            for (int i = 0; i < count; i++) {
                client.push(QueueRef.of(JOBS), List.of(Item.of(i))).join();
            }
        }
    }

    private static FtqClient connect(TestCluster cluster) {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Fault.PATIENCE));
    }

    @Override
    public String toString() {
        return "an older copy of a disk leaves " + items + " items on one node, and the others take " + laterItems
                + " more";
    }
}
