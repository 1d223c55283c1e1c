package org.ftqueue.ordering.leader.paging;

import java.util.List;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.Pressure;

/** Orders that items go to disk when they take too much heap, one round at a time. A round sees one window of the queues. */
final class Spiller {
    /** One search that holds fewer items back does not fill the heap. Many can. */
    private static final int LONG_SEARCH_ITEMS = 10_000;

    private static final int SHORT_SEARCH_ITEMS = 100;

    /**
     * The result of the last look.
     *
     * @param nextAtBytes below this size of the items in the heap, there is nothing to spill
     * @param inFlight    whether its commands have no outcome yet
     * @param exhausted   whether items took too much heap, and none could be spilled
     * @param stuck       whether many items waited behind their groups, and none could be spilled; only ticks look again then
     */
    private record Round(long nextAtBytes, boolean inFlight, boolean exhausted, boolean stuck) {}

    private final Backlog backlog;
    private final PagerThread thread;
    private final WorkingSet workingSet;
    private final Runnable lookAgain;
    private volatile Round last = new Round(0, false, false, false);

    /** Where the window of the next round begins. */
    private int nextId = Backlog.FIRST_WINDOW;

    /** How many windows in a row had nothing to spill although a spill was needed. */
    private int emptyWindows;

    Spiller(Backlog backlog, PagerThread thread, WorkingSet workingSet, Runnable lookAgain) {
        this.backlog = backlog;
        this.thread = thread;
        this.workingSet = workingSet;
        this.lookAgain = lookAgain;
    }

    /** Returns whether a look could find something to spill. Any thread. */
    boolean isDue(Backlog.Memory memory) {
        Round round = last;
        return (memory.manyWait() && !round.stuck()) || memory.movableBytes() > round.nextAtBytes();
    }

    /** Returns whether the last look could not bring the items back to their limit. Any thread. */
    boolean isExhausted() {
        return last.exhausted();
    }

    void look(Pressure pressure, long nowNanos) {
        Backlog.Memory memory = pressure.usage().backlog();
        long movable = memory.movableBytes();
        long limit = pressure.itemLimitBytes();
        boolean tight = movable > limit;
        boolean due = pressure.needsSpill() || (memory.anyChunk() && movable > last.nextAtBytes());
        // A spill that the quorum cannot store would block the log. The next tick looks again.
        if (last.inFlight() || (due && !pressure.followers().reported())) {
            return;
        }
        // All or nothing: no snapshot fits such a disk either, and a part of the items would take the space that the
        // log needs to drain them.
        boolean fits = pressure.spareDiskBytes() >= movable;
        List<byte[]> commands = List.of();
        if (due) {
            Backlog.Window window = backlog.view().window(nextId);
            nextId = window.nextId();
            if (fits) {
                commands = plan(window.view(), pressure, tight ? movable - limit * 3 / 4 : 0, nowNanos);
            }
            if (memory.manyWait() || (tight && (pressure.lacksDiskForSpills(2) || pressure.stopsShortSearches()))) {
                limitSearches(window.view(), pressure);
            }
            emptyWindows = fits && commands.isEmpty() && pressure.needsSpill() ? emptyWindows + 1 : 0;
            if (emptyWindows > 0 && emptyWindows < window.count()) {
                // As a task of its own, so that loads do not wait for the rest of the pass.
                thread.run(lookAgain);
                return;
            }
        }
        long next = movable + Math.max(2L * pressure.items().chunkBytes(), 1);
        if (!due) {
            next = memory.anyChunk() ? Math.min(last.nextAtBytes(), next) : limit;
        }
        boolean none = commands.isEmpty();
        boolean exhausted = tight && none && (!fits || !workingSet.isAnyNeeded(nowNanos));
        last = new Round(tight ? next : Math.min(next, limit), !none, exhausted, none && memory.manyWait());
        if (!none) {
            thread.order(commands, applied -> {
                // Until a round finds nothing: a tail that is left would keep the arrays of all that follows it.
                last = new Round(applied ? 0 : last.nextAtBytes(), false, false, false);
                if (applied) {
                    lookAgain.run();
                }
            });
        }
    }

    private List<byte[]> plan(Backlog.View window, Pressure pressure, long freedBytes, long nowNanos) {
        long ahead = pressure.items().aheadBytes(pressure.itemLimitBytes(), workingSet.size());
        return window.spills(
                freedBytes,
                ItemMemory.ROUND_BYTES,
                pressure.items().chunkBytes(),
                queueId -> workingSet.keptBytes(queueId, ahead, nowNanos),
                queueId -> workingSet.keepsList(queueId, nowNanos));
    }

    /** A search adds index entries without a request, so admission cannot bound it. It stops while its items can still go back to disk. */
    void limitSearches(Backlog.View window, Pressure pressure) {
        long mostItems = Long.MAX_VALUE;
        long mostBytes = Long.MAX_VALUE;
        if (pressure.items().isUsed(pressure.usage().backlog())) {
            mostItems = pressure.stopsLongSearches() ? LONG_SEARCH_ITEMS : mostItems;
            mostItems = pressure.stopsShortSearches() ? SHORT_SEARCH_ITEMS : mostItems;
            mostBytes = pressure.lacksDiskForSpills(2) ? pressure.itemLimitBytes() : mostBytes;
        } else if (pressure.usage().backlog().anyFair() && pressure.stopsConversions()) {
            mostItems = LONG_SEARCH_ITEMS;
        }
        thread.order(window.searchLimits(mostItems, mostBytes), applied -> {});
    }
}
