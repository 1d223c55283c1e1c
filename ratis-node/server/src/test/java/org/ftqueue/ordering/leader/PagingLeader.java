package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.leader.paging.Pager;
import org.ftqueue.ordering.leader.paging.PagerThread;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;

/** A real replica and its pager, on one thread and with a clock of its own. The log is a list, with one envelope in each entry. */
public final class PagingLeader {
    private static final int MOST_TICKS = 50;
    private static final int MOST_STEPS = 10_000;

    /** The entries that it has applied. */
    public final List<OrderedEntry> log = new CopyOnWriteArrayList<>();

    public final Replica replica;

    /** Sees each envelope that was ordered, before it is committed. What it throws ends this leader. */
    Consumer<Envelope> beforeCommit = envelope -> {};

    public Runnable afterApply = () -> {};

    boolean diskFull;

    private long nanos;
    private final ParkedRequests parked = new ParkedRequests(() -> nanos, () -> 0);
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Submitted> submitted = new ArrayDeque<>();
    private final Pager pager;

    private record Submitted(Envelope envelope, Consumer<Outcome> answer) {}

    /** @param chunks its reads must be complete when they return */
    PagingLeader(Chunks chunks, int memoryBytes) {
        this(chunks, memoryBytes, new HeapBudget(1L << 30));
    }

    PagingLeader(Chunks chunks, int memoryBytes, HeapBudget heap) {
        replica = new Replica(Runnable::run, () -> nanos, chunks);
        PagerThread thread = new PagerThread(
                tasks::add,
                () -> nanos,
                (envelope, answer) -> submitted.add(new Submitted(envelope, answer)),
                fault -> {
                    throw new AssertionError(fault);
                });
        pager = new Pager(
                replica.backlog(),
                Gauges.of(replica, new ItemMemory(memoryBytes, heap), this::followers, this::canSpill),
                replica::takesTimeOfDay,
                () -> parked.release(thread.submission()),
                thread);
    }

    private MajoritySpace followers() {
        return diskFull
                ? new MajoritySpace(Optional.of("the followers are full"), 0, 0, -(1L << 30), true)
                : new MajoritySpace(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true);
    }

    private boolean canSpill() {
        return pager.canSpill();
    }

    /** Returns a leader that reads the store's files each time, so that no cache hides a chunk which is gone. */
    public static PagingLeader on(ChunkStore store, int memoryBytes) {
        return new PagingLeader(new Uncached(store), memoryBytes);
    }

    /** Returns its state. */
    public Replica replica() {
        return replica;
    }

    /** Orders a request, and then all that the pager wants. Time goes on until there is an answer. */
    public Outcome order(Envelope request) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        submitted.add(new Submitted(request, answer::complete));
        settle();
        for (int ticks = 0; !answer.isDone(); ticks++) {
            assertThat(ticks).as("ticks without an answer").isLessThan(MOST_TICKS);
            tick();
        }
        return answer.join();
    }

    /** Adds a request after those that wait, and drops its answer. */
    void submit(Envelope request) {
        submitted.add(new Submitted(request, outcome -> {}));
    }

    /** Lets the pager look once, and orders what it wants. */
    void tick() {
        nanos = Math.max(nanos, replica.stampNanos()) + TimeUnit.MILLISECONDS.toNanos(Pager.TICK_MILLIS);
        pager.tick();
        settle();
    }

    /** Applies an entry that is committed, of whichever leader. */
    public Outcome apply(OrderedEntry entry) {
        log.add(entry);
        Outcome outcome = Rig.deliver(replica, entry).get(0);
        afterApply.run();
        return outcome;
    }

    /** Returns the entry that would follow the log. */
    OrderedEntry next(Envelope envelope) {
        return new OrderedEntry(
                replica.deliveredIndex() + 1, Math.max(nanos, replica.stampNanos()), List.of(envelope), 0);
    }

    private void settle() {
        for (int steps = 0; !tasks.isEmpty() || !submitted.isEmpty(); steps++) {
            assertThat(steps).as("steps without time going on").isLessThan(MOST_STEPS);
            if (!tasks.isEmpty()) {
                tasks.remove().run();
                continue;
            }
            Submitted first = submitted.remove();
            beforeCommit.accept(first.envelope());
            Outcome outcome = apply(next(first.envelope()));
            if (!parked.keeps(first.envelope(), outcome, first.answer())) {
                first.answer().accept(outcome);
            }
            pager.applied();
        }
    }

    private record Uncached(ChunkStore store) implements Chunks {
        @Override
        public void add(ChunkName name, byte[] bytes) {
            store.add(name, bytes);
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name) {
            try {
                return CompletableFuture.completedFuture(store.readHere(name));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
            return read(name).thenApply(bytes -> Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }
}
