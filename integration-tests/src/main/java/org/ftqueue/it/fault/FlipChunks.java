package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.load.StandingBacklog;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;

/**
 * One byte flips in each of the next items of each {@link StandingBacklog}, in a chunk file of the leader. Only a read finds that,
 * so it is healed when the consumer has got these items, which the leader must fetch from another node.
 */
final class FlipChunks implements Fault {
    /** More than a leader loads ahead. */
    private static final int AHEAD = 10;

    private static final int ITEMS = 20;

    private final TestCluster cluster;
    private final NodeId leader;
    private final Map<String, Long> ends = new HashMap<>();
    private int flipped;

    FlipChunks(TestCluster cluster, NodeId leader) {
        this.cluster = cluster;
        this.leader = leader;
    }

    @Override
    public void inject() {
        cluster.nodes().forEach(node -> new StoredChunks(cluster, node).awaitComplete());
        StoredChunks chunks = new StoredChunks(cluster, leader);
        for (String label : StandingBacklog.LABELS) {
            try (BacklogHead head = new BacklogHead(cluster, label)) {
                Awaitility.await("a chunk file of " + leader + " with the next items of " + label)
                        .atMost(PATIENCE)
                        .pollDelay(Duration.ZERO)
                        .pollInSameThread()
                        .until(() -> flip(chunks, label, head.number() + AHEAD));
            }
        }
    }

    private boolean flip(StoredChunks chunks, String label, long first) {
        long end = first + ITEMS;
        ends.put(label, end);
        List<String> marks = LongStream.range(first, end)
                .mapToObj(number -> NumberedItems.mark(label, number))
                .toList();
        int found = chunks.fileWith(marks.get(ITEMS / 2))
                .map(file -> StoredChunks.flipAfter(file, marks))
                .orElse(0);
        flipped += found;
        return found > 0;
    }

    @Override
    public void heal() {
        ends.forEach((label, end) -> {
            try (BacklogHead head = new BacklogHead(cluster, label)) {
                head.awaitAtLeast(end);
            }
        });
    }

    @Override
    public String toString() {
        return "bytes flip in chunks of " + leader + (flipped == 0 ? "" : ", in " + flipped + " items");
    }
}
