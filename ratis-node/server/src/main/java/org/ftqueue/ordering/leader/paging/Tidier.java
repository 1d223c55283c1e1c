package org.ftqueue.ordering.leader.paging;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Threshold;

/** Every few seconds, starts the {@linkplain Backlog.View#tidy loads that no request waits for}, and reviews the limits of searches. The windows of the queues are spread over that time. */
final class Tidier {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A disk with so many times the memory for items to spare need not be tidied at once. */
    private static final int ROOMY_DISK_IN_LIMITS = 64;

    /** A plan can pass over a whole index, and loads wait meanwhile. The next plan begins so many times its duration later. */
    private static final int PAUSE_FACTOR = 20;

    private final Backlog backlog;
    private final PagerThread thread;
    private final WorkingSet workingSet;
    private final Spiller spiller;
    private final Loader loader;
    private final Queue<Backlog.Load> planned = new ArrayDeque<>();
    private int inFlight;
    private boolean heapWasShort;
    private int nextId = Backlog.FIRST_WINDOW;
    private long planAtNanos;
    private long planAfterSuccessAtNanos;

    Tidier(Backlog backlog, PagerThread thread, WorkingSet workingSet, Spiller spiller, Loader loader) {
        this.backlog = backlog;
        this.thread = thread;
        this.workingSet = workingSet;
        this.spiller = spiller;
        this.loader = loader;
        hurry();
    }

    /** Lets the next look plan at once. */
    void hurry() {
        planAtNanos = thread.nowNanos();
    }

    void clear() {
        planned.clear();
    }

    void look(Pressure pressure, long nowNanos) {
        if (pressure.stopsConversions()
                && !heapWasShort
                && pressure.usage().backlog().anyFair()) {
            // A queue that is becoming fair can fill the rest of the heap with groups within one period.
            spiller.limitSearches(backlog.view().window(nextId).view(), pressure);
        }
        heapWasShort = pressure.stopsConversions();
        if (planned.isEmpty() && inFlight == 0 && nowNanos - planAtNanos >= 0) {
            // A spill will soon make the space that this round lacks, also if requests need the items just now.
            boolean soon = pressure.spilling() && !spiller.isExhausted();
            Backlog.Window window = backlog.view().window(nextId);
            nextId = window.nextId();
            planAtNanos =
                    nowNanos + Math.min(soon ? WorkingSet.NEEDED_NANOS : PERIOD_NANOS, PERIOD_NANOS / window.count());
            planned.addAll(pressure.usage().backlog().anyChunk() ? plan(window.view(), pressure) : List.of());
            planAfterSuccessAtNanos = nowNanos + Math.min(PERIOD_NANOS, PAUSE_FACTOR * (thread.nowNanos() - nowNanos));
            if (window.count() > 1 && planAfterSuccessAtNanos - planAtNanos > 0) {
                // Large queues can be in every window.
                planAtNanos = planAfterSuccessAtNanos;
            }
            // Also without chunks: a disk that was full before the first spill can have left a limit, even under an
            // earlier leader.
            spiller.limitSearches(window.view(), pressure);
        }
        while (!planned.isEmpty()
                && !pressure.isCrowded()
                && loader.loadingBytes(nowNanos) < Loader.MOST_LOADING_BYTES / 2) {
            inFlight++;
            loader.startInBackground(planned.remove(), nowNanos, succeeded -> {
                inFlight--;
                // There may be more.
                planAtNanos = succeeded ? planAfterSuccessAtNanos : planAtNanos;
            });
        }
    }

    private List<Backlog.Load> plan(Backlog.View window, Pressure pressure) {
        long limit = pressure.itemLimitBytes();
        long spare = pressure.followers().reported() ? pressure.spareDiskBytes() : 0;
        long mostBytes = pressure.excessItemBytes() > 0 ? 0 : Math.min(Loader.MOST_LOADING_BYTES, limit / 4);
        // Tidying frees chunks only with the next snapshot, and writes its items twice before.
        mostBytes = Math.min(mostBytes, Math.max(0, spare - pressure.usage().heldBytes()) / 2);
        return window.tidy(
                mostBytes,
                pressure.items().chunkBytes(),
                pressure.items().mostReferences(),
                id -> spare > ROOMY_DISK_IN_LIMITS * limit && workingSet.contains(id),
                !pressure.hasReached(Threshold.REWRITES) || pressure.stopsLongSearches());
    }
}
