package org.ftqueue.statemachine.queue.state;

import java.util.Iterator;
import java.util.TreeSet;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.FreshList;

/**
 * Keeps the next item of each queue known: an item at the head of a {@link FreshList} that its group holds back is set aside, to wait
 * with that group. This follows each change, so a request that is rejected changes nothing, and a waiting consumer is woken only for an
 * item that it can get. What exceeds the limits of one command is left to the following entries.
 */
public final class Heads {
    /** Most items or parts that one command, or the beginning of one entry, sets aside. */
    public static final int MOST_STEPS = 10_000;

    /** Of all queues together. Beyond it, nothing is set aside until waiting items have gone to disk or were delivered. */
    static final int MOST_WAITING = 20_000;

    /** The leader writes waiting items to disk when all queues together have more. */
    public static final int MANY_WAITING = MOST_WAITING / 2;

    // Each queue may have so much beyond the limits. At level 3, only until these are exceeded by half.
    static final int OWN_WAITING = 64;
    private static final int OWN_REFERENCE_SHARES = 1_024;

    private final QueueTable queues;

    /** Has at least the queues whose search is not finished. Derived. */
    private final TreeSet<Integer> searching = new TreeSet<>();

    private int stepsLeft;

    Heads(QueueTable queues) {
        this.queues = queues;
    }

    void renewSteps() {
        stepsLeft = MOST_STEPS;
    }

    /** Marks the queues as written whose search can go on. */
    void resumeSearches() {
        for (Iterator<Integer> ids = searching.iterator(); ids.hasNext(); ) {
            QueueView queue = queues.read(ids.next());
            if (queue == null || !NextItem.isSearched(queue)) {
                ids.remove();
            } else if (canGoOn(queue)) {
                queues.write(queue);
            }
        }
    }

    /** Searches for the next item of a queue that was written, and asks for a load if the search reaches the disk. */
    void update(Queue queue) {
        if (queue.setAsideBytes() > 0 || !queue.groups().isEmpty()) {
            advance(queue);
            note(queue);
            if (NextItem.searchesOnDisk(queue) && canGoOn(queue)) {
                queues.wants().needFirst(queue, 1);
            }
        }
    }

    /** Sets items aside until the next one is known, as far as the limits allow. A handler needs this only between the items of one batch. */
    public void advance(Queue queue) {
        while (NextItem.isBehindHead(queue)) {
            if (stepsLeft <= 0 || !canGoOn(queue)) {
                return;
            }
            stepsLeft--;
            queue.setHeadAside();
        }
        if (queue.fresh().coldHead() == null) {
            queue.endSearch();
        }
    }

    private boolean hasSpace(QueueView queue) {
        Totals totals = queues.totals();
        if (queues.follows(LevelRule.LEADER_LIMITS_SEARCH)) {
            boolean hasOwn =
                    queue.tracked().waitingCount() < OWN_WAITING && totals.ownWaitingItems() < MOST_WAITING / 2;
            return (hasOwn || totals.waitingItems() < MOST_WAITING) && !NextItem.isStopped(queue);
        }
        return isBelow(totals.waitingItems(), MOST_WAITING, queue.tracked().waitingCount() < OWN_WAITING)
                && isBelow(
                        totals.referenceBytes(),
                        queues.mostReferenceBytes(),
                        queue.groups().referenceBytes() < queues.mostReferenceBytes() / OWN_REFERENCE_SHARES);
    }

    private static boolean isBelow(long amount, long limit, boolean queueHasLittle) {
        return amount < (queueHasLittle ? limit + limit / 2 : limit);
    }

    /** Remembers the queue if its search is not finished. */
    void note(QueueView queue) {
        if (NextItem.isSearched(queue)) {
            searching.add(queue.id());
        }
    }

    private boolean canGoOn(QueueView queue) {
        if (NextItem.isBehindHead(queue)) {
            // A part on disk has its reference already.
            return queue.fresh().coldHead() != null || hasSpace(queue);
        }
        return NextItem.searchesOnDisk(queue) && !queue.isStalled() && hasSpace(queue);
    }

    /** Returns whether an entry would carry a search on. */
    boolean needEntry() {
        return !searching.isEmpty()
                && searching.stream().map(queues::read).anyMatch(queue -> queue != null && canGoOn(queue));
    }

    void clear() {
        searching.clear();
    }
}
