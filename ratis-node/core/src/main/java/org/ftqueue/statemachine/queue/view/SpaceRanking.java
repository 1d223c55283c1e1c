package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueSpace;
import org.jspecify.annotations.Nullable;

/** Finds the owners that hold most of the heap, or of the disk. */
public final class SpaceRanking {
    private static final int MOST_QUEUES = 5;
    private static final int SMALL_SHARE = 100;

    private final boolean heap;
    private final Comparator<QueueSpace> order;
    private final PriorityQueue<QueueSpace> queues;
    private final LongStream.Builder bytesOfQueues = LongStream.builder();
    private @Nullable SpaceOwner largest;
    private long wholeBytes;

    private SpaceRanking(boolean heap) {
        this.heap = heap;
        this.order = Comparator.comparingLong(heap ? QueueSpace::heapBytes : QueueSpace::diskBytes)
                .thenComparing(QueueSpace::label, Comparator.reverseOrder());
        this.queues = new PriorityQueue<>(order);
    }

    /** Ranks at least one owner, on any thread. */
    public static SpaceOwner.Largest of(Stream<SpaceOwner> owners) {
        SpaceRanking byHeap = new SpaceRanking(true);
        SpaceRanking byDisk = new SpaceRanking(false);
        owners.forEach(owner -> {
            byHeap.offer(owner);
            byDisk.offer(owner);
        });
        return new SpaceOwner.Largest(
                Objects.requireNonNull(byHeap.largest),
                Objects.requireNonNull(byDisk.largest),
                byHeap.smallQueues(),
                byDisk.smallQueues(),
                new LargestQueues(byHeap.largestQueues(), byDisk.largestQueues()));
    }

    /** Returns the space that these owners take of a node's limits, and the largest of their queues. */
    public static NodeSpace partOf(NodeSpace node, Stream<SpaceOwner> owners) {
        SpaceRanking byHeap = new SpaceRanking(true);
        SpaceRanking byDisk = new SpaceRanking(false);
        owners.forEach(owner -> {
            byHeap.offer(owner);
            byDisk.offer(owner);
        });
        return new NodeSpace(
                byHeap.partOf(node.heap()),
                byDisk.partOf(node.disk()),
                new LargestQueues(byHeap.largestQueues(), byDisk.largestQueues()));
    }

    private NodeSpace.Use partOf(NodeSpace.Use node) {
        return new NodeSpace.Use(wholeBytes, node.limitBytes(), node.reserveBytes());
    }

    private void offer(SpaceOwner owner) {
        long bytes = owner.bytes(heap);
        largest = largest == null || bytes > largest.bytes(heap) ? owner : largest;
        wholeBytes += bytes;
        if (owner.queue().isPresent()) {
            bytesOfQueues.add(bytes);
        }
        owner.queue().ifPresent(label -> queues.add(new QueueSpace(label, owner.bytes(true), owner.bytes(false))));
        if (queues.size() > MOST_QUEUES) {
            queues.remove();
        }
    }

    private SpaceOwner.SmallQueues smallQueues() {
        LongSummaryStatistics small = bytesOfQueues
                .build()
                .filter(bytes -> SMALL_SHARE * bytes < wholeBytes)
                .summaryStatistics();
        return new SpaceOwner.SmallQueues((int) small.getCount(), small.getSum());
    }

    private List<QueueSpace> largestQueues() {
        return queues.stream().sorted(order.reversed()).toList();
    }
}
