package org.ftqueue.statemachine.queue.state;

import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.items.Group;
import org.pcollections.TreePMap;

/** Charges the heap of batches or schedules to the labels of their queues, which need not exist. Derived, never stored. Immutable. */
public final class BytesByQueue {
    public static final BytesByQueue NONE = new BytesByQueue(TreePMap.empty(), 0);

    private final TreePMap<Label, Long> bytes;
    private final long total;

    private BytesByQueue(TreePMap<Label, Long> bytes, long total) {
        this.bytes = bytes;
        this.total = total;
    }

    /** Returns it with more bytes for a queue, or with fewer for a negative amount. */
    public BytesByQueue plus(Label queue, long more) {
        long sum = bytes.getOrDefault(queue, 0L) + more;
        return new BytesByQueue(
                sum == 0 ? bytes.minus(queue) : bytes.plus(queue, sum), total - of(queue) + withEntry(queue, sum));
    }

    /** Returns the bytes of one queue, with those of its entry here. */
    public long of(Label queue) {
        return withEntry(queue, bytes.getOrDefault(queue, 0L));
    }

    private static long withEntry(Label queue, long sum) {
        return sum == 0 ? 0 : sum + HeapSize.TREE_NODE + HeapSize.BOXED_LONG + Group.heldBytes(queue);
    }

    /** Returns the sum over all queues. */
    public long total() {
        return total;
    }

    /** Returns the queues that have any bytes. */
    public Stream<Label> labels() {
        return bytes.keySet().stream();
    }
}
