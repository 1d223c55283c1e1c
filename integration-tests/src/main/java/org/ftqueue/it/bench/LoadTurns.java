package org.ftqueue.it.bench;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Runs one load at one system, turn after turn. Pushed items stay from turn to turn, and those that workers took are replaced. */
final class LoadTurns implements AutoCloseable {
    private static final double SETTLING_SECONDS = 0.25;
    private static final int FILL_REQUEST_BYTES = 32 << 10;

    private final Target.OfItems target;
    private final ItemLoad load;
    private final byte[] item;
    /** By slot: how many items its queue lacks. */
    private final AtomicLongArray lacking;

    /** Takes over a target, which must be {@link Target.OfItems} and {@link Target.Purgeable}. */
    LoadTurns(Target target, ItemLoad load) {
        this.target = (Target.OfItems) target;
        this.load = load;
        this.item = new byte[load.itemBytes()];
        this.lacking = new AtomicLongArray(load.outstanding());
        new Random(1).nextBytes(item);
        IntStream.range(0, lacking.length()).forEach(slot -> lacking.set(slot, load.backlog() / lacking.length()));
    }

    /** Returns whether the system has the operations of the load. */
    boolean isPossible() {
        return load.backlog() == 0 || target instanceof Target.Workers;
    }

    /** Runs one turn, which must be too short to use up the backlog. Blocks. */
    ClosedLoop.Figures run(double seconds) throws Exception {
        CompletableFuture.allOf(IntStream.range(0, lacking.length())
                        .mapToObj(this::fill)
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        ClosedLoop.Figures figures = ClosedLoop.run(this::operate, load.outstanding(), SETTLING_SECONDS, seconds);
        if (!(target instanceof Target.Workers)) {
            // ZooKeeper and etcd are not made to hold a backlog.
            ((Target.Purgeable) target).purge();
        }
        return figures;
    }

    /** Empties the queues of a load that only pushes, so that a long warm-up does not fill the disk. Blocks. */
    void dropPushed() throws Exception {
        if (load.backlog() == 0) {
            ((Target.Purgeable) target).purge();
        }
    }

    private CompletableFuture<?> operate(int slot) {
        if (load.backlog() == 0) {
            return target.push(slot, item);
        }
        lacking.incrementAndGet(slot);
        return ((Target.Workers) target).work(slot);
    }

    private CompletableFuture<?> fill(int slot) {
        int count = (int) Math.min(lacking.get(slot), Math.max(1, FILL_REQUEST_BYTES / item.length));
        lacking.addAndGet(slot, -count);
        return count == 0
                ? CompletableFuture.completedFuture(null)
                : target.push(slot, item, count).thenCompose(pushed -> fill(slot));
    }

    /** Empties the queues, and closes the target. */
    @Override
    public void close() {
        try (target) {
            ((Target.Purgeable) target).purge();
        } catch (Exception e) {
            throw new IllegalStateException("the queues cannot be emptied after: " + load.name(), e);
        }
    }
}
