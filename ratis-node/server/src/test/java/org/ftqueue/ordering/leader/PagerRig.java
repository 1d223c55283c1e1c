package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.leader.paging.Pager;
import org.ftqueue.ordering.leader.paging.PagerThread;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.PressureGauge;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.junit.jupiter.api.BeforeEach;

/** A pager with a real replica, on one thread and with a clock of its own. */
abstract class PagerRig {

    static final int MEMORY_BYTES = 256 << 10;
    static final long HOUR_MILLIS = 3_600_000;
    static final QueueRef JOBS = QueueRef.of(1);
    static final QueueRef OTHER = QueueRef.of(2);

    record Submitted(Envelope envelope, Consumer<Outcome> answer) {}

    long nanos;
    long index;
    long mostMovableBytes;
    long spareDiskBytes = Long.MAX_VALUE;
    boolean reported = true;
    final HeapChunks chunks = new HeapChunks();
    final Replica replica = new Replica(Runnable::run, () -> nanos, chunks);
    private final ParkedRequests parked = new ParkedRequests(() -> nanos, () -> 0);
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Submitted> submitted = new ArrayDeque<>();
    PressureGauge gauge;
    Pager pager = pager(MEMORY_BYTES, 1L << 30);
    Session session;

    final class Session {
        private final SessionId id =
                new SessionId(((Outcome.Applied) order(Envelope.open()).join()).position());
        long number;

        /** Acknowledges no answer that may still be missing. */
        CompletableFuture<Outcome> send(QueueCommand command) {
            return order(request(command));
        }

        Envelope request(QueueCommand command) {
            number++;
            return Envelope.command(
                    Machine.QUEUE, new RequestId(id, number), Math.max(0, number - 3), QueueOps.encode(command));
        }

        byte[] reply(QueueCommand command) {
            CompletableFuture<Outcome> outcome = send(command);
            assertThat(outcome.getNow(null)).isInstanceOf(Outcome.Applied.class);
            return ((Outcome.Applied) outcome.join()).reply();
        }
    }

    Pager pager(long memoryBytes, long heapBytes) {
        return pager(replica.backlog(), memoryBytes, heapBytes);
    }

    Pager pager(Backlog backlog, long memoryBytes, long heapBytes) {
        gauge = Gauges.of(
                replica,
                new ItemMemory(memoryBytes, new HeapBudget(heapBytes)),
                () -> new MajoritySpace(Optional.empty(), Long.MAX_VALUE, spareDiskBytes, Long.MAX_VALUE, reported),
                () -> pager.canSpill());
        PagerThread thread = new PagerThread(
                tasks::add,
                () -> nanos,
                (envelope, answer) -> submitted.add(new Submitted(envelope, answer)),
                fault -> {
                    throw new AssertionError(fault);
                });
        return new Pager(backlog, gauge, () -> true, () -> parked.release(thread.submission()), thread);
    }

    @BeforeEach
    void found() {
        order(Rig.founding()).join();
        order(Rig.raiseLevel()).join();
        session = new Session();
        session.reply(Rig.create("jobs"));
        session.reply(Rig.create("other"));
    }

    private CompletableFuture<Outcome> order(Envelope envelope) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        submitted.add(new Submitted(envelope, answer::complete));
        settle();
        return answer;
    }

    void settle() {
        for (int steps = 0; !tasks.isEmpty() || !submitted.isEmpty(); steps++) {
            assertThat(steps).as("steps without time going on").isLessThan(100_000);
            if (!tasks.isEmpty()) {
                run(tasks.remove());
                continue;
            }
            Submitted next = submitted.remove();
            Outcome outcome = Rig.deliver(replica, new OrderedEntry(++index, nanos, 0, List.of(next.envelope()), 0))
                    .get(0);
            if (!parked.keeps(next.envelope(), outcome, next.answer())) {
                next.answer().accept(outcome);
            }
            mostMovableBytes = Math.max(mostMovableBytes, movableBytes());
            pager.applied();
        }
    }

    /** Runs one task of the pager. */
    void run(Runnable task) {
        task.run();
    }

    void pass(int seconds) {
        for (long ticks = 1_000L * seconds / Pager.TICK_MILLIS; ticks > 0; ticks--) {
            nanos += TimeUnit.MILLISECONDS.toNanos(Pager.TICK_MILLIS);
            pager.tick();
            settle();
        }
    }

    static List<byte[]> items(int first, int count, int bytes) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> ByteBuffer.allocate(bytes).putInt(i).array())
                .toList();
    }

    void fill(QueueRef queue, int count, PushOptions options) {
        for (int first = 0; first < count; first += 50) {
            session.reply(new QueueCommand.Push(queue, items(first, 50, 1_000), options));
        }
    }

    List<Integer> pop(QueueRef queue, int count) {
        return numbers(QueueReplies.decodeItems(session.reply(new QueueCommand.Pop(queue, count, false))));
    }

    static List<Integer> numbers(List<byte[]> items) {
        return items.stream().map(item -> ByteBuffer.wrap(item).getInt()).toList();
    }

    static List<Integer> range(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    long movableBytes() {
        return replica.backlog().memory().movableBytes();
    }

    long chunkBytes() {
        return replica.freeze().chunks().bytes();
    }

    ChunkName firstChunk() {
        return replica.freeze().chunks().names().get(0);
    }
}
