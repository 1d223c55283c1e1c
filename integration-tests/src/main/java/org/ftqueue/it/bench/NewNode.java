package org.ftqueue.it.bench;

import static org.ftqueue.it.bench.BacklogTable.number;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.it.bench.BacklogLoad.Shape;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;

/** Adds a fourth node to a cluster with a backlog, beside a client, and removes it again; compares that with a copy of the files. */
record NewNode(FtqBacklog system, BacklogTable.Column column) {
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final int PAUSE_MILLIS = 50;

    /** Returns the peak resident bytes of the new node. Blocks. */
    long measure() throws Exception {
        TestCluster cluster = system.cluster();
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        double copying = copyFiles(cluster);
        column.put("copy of a node's chunk files, forced, s", number(copying, 1));

        NodeId node = cluster.startOneMore();
        ClusterAdmin admin = new ClusterAdmin(cluster.addresses(), PATIENCE);
        Membership before = admin.members();
        Member newcomer = admin.waitingAt(cluster.address(node), before);
        AtomicBoolean added = new AtomicBoolean();
        FutureTask<Double> longestWait = new FutureTask<>(() -> serveUntil(added));
        new Thread(longestWait, "beside-the-new-node").start();
        long from = System.nanoTime();
        try {
            admin.change(before, Optional.empty(), Optional.of(newcomer), false);
            cluster.awaitCaughtUp(node);
        } finally {
            added.set(true);
        }
        double joining = (System.nanoTime() - from) / 1e9;
        column.put(
                "a new node, s (its speed, of the copy's)",
                number(joining, 1) + " (" + number(copying / joining, 2) + ")");
        column.put("a new node, longest push and take meanwhile, ms", number(1e3 * longestWait.get(), 0));

        long peakBytes = ServerProcesses.peakResidentBytes(cluster.pid(node));
        Path data = cluster.dataOf(node);
        new Operator(cluster).remove(node);
        FileTree.delete(data);
        return peakBytes;
    }

    private double serveUntil(AtomicBoolean added) throws Exception {
        double longest = 0;
        try (BacklogLoad load = new BacklogLoad(system, Shape.ONE, 1)) {
            do {
                longest = Math.max(longest, load.push(1) + load.work(1, false));
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } while (!added.get());
        }
        return longest;
    }

    private static double copyFiles(TestCluster cluster) throws IOException {
        Path copies = Files.createDirectory(cluster.directory().resolve("copies"));
        long from = System.nanoTime();
        for (Path file : new StoredChunks(cluster, cluster.awaitLeader()).files()) {
            if (Files.exists(file)) {
                DurableFiles.force(Files.copy(file, copies.resolve(file.getFileName())));
            }
        }
        double seconds = (System.nanoTime() - from) / 1e9;
        FileTree.delete(copies);
        return seconds;
    }
}
