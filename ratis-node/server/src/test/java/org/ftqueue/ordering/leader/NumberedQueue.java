package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.Rig;

/** A session that pushes numbered items to one queue, and checks every byte of those that it pops. */
public final class NumberedQueue {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final int BATCH = 10;

    /** So many items fill the memory, and three fill a chunk. */
    private static final int ITEMS_IN_MEMORY = 56;

    private final Function<Envelope, Outcome> cluster;
    private final int itemBytes;
    private final SessionId session;
    private long number;

    /** @param memoryBytes what the leader lets items take of the heap; their length follows from it */
    public NumberedQueue(Function<Envelope, Outcome> cluster, int memoryBytes) {
        this.cluster = cluster;
        this.itemBytes = memoryBytes / ITEMS_IN_MEMORY;
        this.session = new SessionId(applied(Envelope.open()).position());
    }

    /** Founds a cluster at this level, with an empty queue. */
    public static NumberedQueue found(Function<Envelope, Outcome> cluster, Level level, int memoryBytes) {
        assertThat(cluster.apply(Rig.founding())).isInstanceOf(Outcome.Applied.class);
        assertThat(cluster.apply(Rig.raiseLevel(level))).isInstanceOf(Outcome.Applied.class);
        NumberedQueue items = new NumberedQueue(cluster, memoryBytes);
        items.send(Rig.create("jobs"));
        return items;
    }

    /** Pushes the items from the first number to before the second. */
    public void push(int from, int to) {
        for (int first = from; first < to; first += BATCH) {
            send(new QueueCommand.Push(JOBS, items(first, Math.min(to, first + BATCH))));
        }
    }

    /** Fails unless the next items are those from the first number to before the second. */
    public void pop(int from, int to) {
        for (int first = from; first < to; first += BATCH) {
            int end = Math.min(to, first + BATCH);
            List<byte[]> popped = QueueReplies.decodeItems(send(new QueueCommand.Pop(JOBS, end - first, false)));
            assertThat(popped.stream().map(item -> ByteBuffer.wrap(item).getInt()))
                    .containsExactlyElementsOf(
                            IntStream.range(first, end).boxed().toList());
            assertThat(Arrays.deepEquals(popped.toArray(), items(first, end).toArray()))
                    .as("the bytes of the items from %d on", first)
                    .isTrue();
        }
    }

    /** As {@link #pop}, and fails if the queue has more. */
    public void drain(int from, int to) {
        pop(from, to);
        assertThat(cluster.apply(request(new QueueCommand.Pop(JOBS, 1, false))))
                .isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
                    assertThat(refusal.reason()).isEqualTo(Reason.QUEUE_EMPTY);
                    assertThat(refusal.hint()).doesNotContain("stalled");
                });
    }

    private List<byte[]> items(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(item -> {
                    byte[] bytes = new byte[itemBytes];
                    Arrays.fill(bytes, (byte) ~item);
                    return ByteBuffer.wrap(bytes).putInt(item).array();
                })
                .toList();
    }

    private byte[] send(QueueCommand command) {
        return applied(request(command)).reply();
    }

    private Envelope request(QueueCommand command) {
        number++;
        return Envelope.command(Machine.QUEUE, new RequestId(session, number), number - 1, QueueOps.encode(command));
    }

    private Outcome.Applied applied(Envelope request) {
        Outcome outcome = cluster.apply(request);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }
}
