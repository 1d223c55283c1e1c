package org.ftqueue.ordering.leader.paging;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Threshold;

/** Brings items back from disk: those that requests wait for, and those that consumers will need next. */
final class Loader {
    static final long MOST_LOADING_BYTES = ItemMemory.ROUND_BYTES / 2;

    /** The pause after a chunk could not be read. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** While space is short, a load for a request brings this part of the usual read-ahead, so that the next requests need none. */
    private static final int AHEAD_SHARE_WHEN_SHORT = 8;

    /**
     * The read-ahead of a queue begins with so much, and grows with its loads. Loads pass through the log, so whole read-aheads of
     * several queues would hold up the first takes of all.
     */
    private static final long FIRST_AHEAD_BYTES = 128 << 10;

    /** A load in flight. One that hangs counts no longer, so that it holds up its own queue only. */
    private record Flight(long bytes, long sinceNanos) {}

    private final Backlog backlog;
    private final PagerThread thread;
    private final WorkingSet workingSet;
    private final Runnable resumeParked;
    private final Runnable lookAgain;

    /** By queue id, oldest first. */
    private final Map<Integer, Backlog.Want> wants = new LinkedHashMap<>();

    private final List<Flight> flights = new ArrayList<>();

    /** Those of {@link #flights} that are still being read for a request. */
    private final List<Flight> awaitedReads = new ArrayList<>();

    /** While disk and heap are both full, the size of the state from which nothing is loaded. */
    private long loadsEndAtBytes = Long.MAX_VALUE;

    private long windowBeganNanos;
    private long windowBytes;

    Loader(Backlog backlog, PagerThread thread, WorkingSet workingSet, Runnable resumeParked, Runnable lookAgain) {
        this.backlog = backlog;
        this.thread = thread;
        this.workingSet = workingSet;
        this.resumeParked = resumeParked;
        this.lookAgain = lookAgain;
        this.windowBeganNanos = thread.nowNanos();
    }

    void clear() {
        wants.clear();
    }

    void note(Backlog.Want want, long nowNanos) {
        workingSet.use(want.queueId(), nowNanos);
        // A request that waits for ids is not pushed aside by consumers.
        wants.merge(
                want.queueId(),
                want,
                (old, next) -> old.ids().isEmpty()
                                && (!next.ids().isEmpty() || next.count() > old.count() || next.place() > old.place())
                        ? next
                        : old);
    }

    void look(Pressure pressure, long nowNanos) {
        long heldBytes = pressure.usage().heldBytes();
        // Without spills, only consumers free the heap. It may be full of items that they cannot have yet, so loads may
        // add a little.
        loadsEndAtBytes =
                pressure.lacksDiskForSpills(1) && heldBytes >= pressure.heap().secondLimitBytes()
                        ? Math.min(loadsEndAtBytes, heldBytes + MOST_LOADING_BYTES)
                        : Long.MAX_VALUE;
        if (wants.isEmpty()) {
            return;
        }
        if (nowNanos - windowBeganNanos >= WorkingSet.NEEDED_NANOS) {
            windowBeganNanos = nowNanos;
            windowBytes = 0;
        }
        boolean onlyForRequests = pressure.excessItemBytes() > 0 || pressure.hasReached(Threshold.REWRITES);
        long ahead = pressure.items().aheadBytes(pressure.itemLimitBytes(), workingSet.size())
                / (onlyForRequests ? AHEAD_SHARE_WHEN_SHORT : 1);
        Backlog.View view = backlog.view();
        // Each load that starts adds to windowBytes, so the flights are summed only once.
        long otherBytes = loadingBytes(nowNanos) - windowBytes;
        for (Iterator<Backlog.Want> oldest = wants.values().iterator(); oldest.hasNext(); ) {
            Backlog.Want want = oldest.next();
            // A crowded heap gets no more in a while than can go back to disk meanwhile.
            if (otherBytes + windowBytes >= Math.min(MOST_LOADING_BYTES, loadsEndAtBytes - heldBytes)
                    || (pressure.isCrowded() && windowBytes >= MOST_LOADING_BYTES)) {
                return;
            }
            oldest.remove();
            if (want.count() == Backlog.Want.OF_TASK && onlyForRequests) {
                continue;
            }
            WorkingSet.Use use = workingSet.of(want.queueId(), nowNanos);
            if (use.loads == 0 && nowNanos - use.retryAtNanos >= 0) {
                long grown = Math.min(ahead, FIRST_AHEAD_BYTES + use.loadedBytes / 4);
                view.load(want, onlyForRequests && !want.isUrgent() ? 0 : grown)
                        .forEach(load -> start(load, use, want.isUrgent(), nowNanos));
            }
        }
    }

    long loadingBytes(long nowNanos) {
        return flights.stream()
                .filter(flight -> nowNanos - flight.sinceNanos() < RETRY_NANOS)
                .mapToLong(Flight::bytes)
                .sum();
    }

    private void start(Backlog.Load load, WorkingSet.Use use, boolean urgent, long nowNanos) {
        Flight flight = new Flight(load.bytes(), nowNanos);
        flights.add(flight);
        windowBytes += load.bytes();
        use.loads++;
        use.loadedBytes += load.bytes();
        if (urgent) {
            awaitedReads.add(flight);
            use.askedNanos = nowNanos;
        }
        thread.read(load, loaded -> {
            long readNanos = thread.nowNanos();
            use.retryAtNanos = loaded.whole() ? readNanos : readNanos + RETRY_NANOS;
            if (urgent) {
                awaitedReads.remove(flight);
                use.need(load, readNanos);
            }
            thread.order(loaded.commands(), applied -> {
                flights.remove(flight);
                use.loads--;
                workingSet.loadTook(thread.nowNanos() - readNanos);
                if (urgent) {
                    use.need(load, thread.nowNanos());
                }
                resumeParked.run();
                lookAgain.run();
            });
            if (urgent && !loaded.commands().isEmpty()) {
                // Directly behind the load, or later requests would take its items.
                resumeParked.run();
            }
        });
    }

    /** Starts a load that no request waits for, and then tells whether all of it was read and applied. */
    void startInBackground(Backlog.Load load, long nowNanos, Consumer<Boolean> then) {
        Flight flight = new Flight(load.bytes(), nowNanos);
        flights.add(flight);
        thread.read(
                load,
                loaded -> thread.order(loaded.commands(), applied -> {
                    flights.remove(flight);
                    then.accept(applied && loaded.whole());
                }));
    }

    /** A request can need several loads. If the first went back to disk while the next is read, they would take turns for ever. */
    void keepDuringSlowReads(Pressure pressure, long nowNanos) {
        NavigableSet<Long> ages = new TreeSet<>();
        awaitedReads.forEach(read -> ages.add(nowNanos - read.sinceNanos()));
        ages.headSet(TimeUnit.MILLISECONDS.toNanos(Pager.TICK_MILLIS)).clear();
        if (!ages.isEmpty() && !pressure.isCrowded()) {
            workingSet.prolong(ages, nowNanos);
        }
    }
}
