package org.ftqueue.it.fault;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.load.StandingBacklog;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;

/**
 * Closed chunk files of a running node are cut short or deleted: those with the next items of each {@link StandingBacklog}, and
 * some others. The other nodes have all chunks then. Healed when the node has been restarted, which makes it notice what it has
 * not read yet, and has all chunks again.
 */
final class LoseChunks implements Fault {
    private static final int AHEAD = 20;
    private static final int OTHER_FILES = 3;

    private final TestCluster cluster;
    private final NodeId node;
    private final SplittableRandom random;
    private final String how;
    private final Predicate<Path> damage;
    private final boolean allFiles;

    private LoseChunks(
            TestCluster cluster,
            NodeId node,
            SplittableRandom random,
            String how,
            Predicate<Path> damage,
            boolean allFiles) {
        this.cluster = cluster;
        this.node = node;
        this.random = random;
        this.how = how;
        this.damage = damage;
        this.allFiles = allFiles;
    }

    /** Returns the fault that cuts files at random places. */
    static LoseChunks cut(TestCluster cluster, NodeId node, SplittableRandom random) {
        return new LoseChunks(
                cluster, node, random, "cut short", file -> StoredChunks.cut(file, random.nextDouble()), false);
    }

    /** Returns the fault that deletes files. */
    static LoseChunks deleted(TestCluster cluster, NodeId node, SplittableRandom random) {
        return new LoseChunks(cluster, node, random, "deleted", StoredChunks::delete, false);
    }

    /** Returns this fault for all closed files. It needs no leader to say which items are next. */
    Fault ofAllFiles() {
        return new LoseChunks(cluster, node, random, how, damage, true);
    }

    @Override
    public void inject() {
        cluster.nodes().forEach(each -> new StoredChunks(cluster, each).awaitComplete());
        StoredChunks chunks = new StoredChunks(cluster, node);
        if (allFiles) {
            if (closedFiles(chunks).stream().filter(damage).toList().isEmpty()) {
                throw new IllegalStateException(node + " has no closed chunk file");
            }
            return;
        }
        // Both backlogs may have their next items in one file, so all are found before any is damaged.
        Awaitility.await("closed chunk files of " + node + " with the next items")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> damage(
                        chunks,
                        StandingBacklog.LABELS.stream()
                                .map(label -> fileAhead(chunks, label))
                                .toList()));
    }

    private Optional<Path> fileAhead(StoredChunks chunks, String label) {
        try (BacklogHead head = new BacklogHead(cluster, label)) {
            return chunks.fileWith(NumberedItems.mark(label, head.number() + AHEAD));
        }
    }

    private static List<Path> closedFiles(StoredChunks chunks) {
        List<Path> files = chunks.files();
        return files.subList(0, Math.max(0, files.size() - 1));
    }

    private boolean damage(StoredChunks chunks, List<Optional<Path>> next) {
        List<Path> closed = closedFiles(chunks);
        if (!next.stream().allMatch(file -> file.filter(closed::contains).isPresent())
                || !next.stream().flatMap(Optional::stream).distinct().allMatch(damage)) {
            return false;
        }
        for (int i = 0; i < OTHER_FILES; i++) {
            boolean unused = damage.test(FaultKind.any(closed, random));
        }
        return true;
    }

    @Override
    public void heal() {
        cluster.kill(node);
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
        new StoredChunks(cluster, node).awaitComplete();
    }

    @Override
    public String toString() {
        return "chunk files of " + node + " are " + how;
    }
}
