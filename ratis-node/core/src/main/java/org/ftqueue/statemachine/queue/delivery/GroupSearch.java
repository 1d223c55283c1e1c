package org.ftqueue.statemachine.queue.delivery;

import java.util.Iterator;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.NextItemSearch;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Totals;

/**
 * Keeps the next item of each queue known: an item at the head of a {@link FreshList} that its group holds back is set aside, to wait
 * with that group. This follows each change, so a request that is rejected changes nothing, and a waiting consumer is woken only for an
 * item that it can get. What exceeds the limits of one command is left to the following entries. In a fair queue it passes over the
 * {@link BlockedGroups} instead.
 */
public final class GroupSearch implements NextItemSearch {
    /** Most items or parts that one command, or the beginning of one entry, sets aside. */
    public static final int MOST_STEPS = 10_000;

    /** Of all queues together. Beyond it, nothing is set aside until waiting items have gone to disk or were delivered. */
    private static final int MOST_WAITING = 20_000;

    /** The leader writes waiting items to disk when all queues together have more. */
    public static final int MANY_WAITING = MOST_WAITING / 2;

    /** At level 3, a queue with less than this share of the references may exceed their limit by half. */
    private static final int OWN_REFERENCE_SHARES = 1_024;

    private final QueueTable queues;
    private final Consumer<QueueView> loadFirst;

    /** Has at least the queues whose search is not finished. Derived. */
    private final TreeSet<Integer> searching = new TreeSet<>();

    private int stepsLeft;
    private long nowNanos;

    GroupSearch(QueueTable queues, Consumer<QueueView> loadFirst) {
        this.queues = queues;
        this.loadFirst = loadFirst;
    }

    @Override
    public void renewSteps() {
        stepsLeft = MOST_STEPS;
    }

    @Override
    public void resumeSearches(long stampNanos) {
        nowNanos = stampNanos;
        for (Iterator<Integer> ids = searching.iterator(); ids.hasNext(); ) {
            QueueView queue = queues.read(ids.next());
            if (queue == null || !ReadyItems.isSearched(queue)) {
                ids.remove();
            } else if (canGoOn(queue)) {
                queues.write(queue);
            }
        }
    }

    /** Asks for a load if the search reaches the disk. */
    @Override
    public void update(Queue queue) {
        if (queue.setAsideBytes() > 0 || !queue.groups().isEmpty()) {
            advance(queue);
            note(queue);
            if (ReadyItems.searchesOnDisk(queue) && canGoOn(queue)) {
                loadFirst.accept(queue);
            }
        } else {
            passBlockedGroups(queue);
        }
    }

    /** Sets items aside until the next one is known, as far as the limits allow. */
    void advance(Queue queue) {
        passBlockedGroups(queue);
        while (ReadyItems.isBehindHead(queue)) {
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

    private void passBlockedGroups(Queue queue) {
        stepsLeft -= BlockedGroups.pass(queue, nowNanos, stepsLeft);
    }

    private boolean hasSpace(QueueView queue) {
        Totals totals = queues.totals();
        if (queues.follows(LevelRule.LEADER_LIMITS_SEARCH)) {
            boolean hasOwn =
                    queue.tracked().waitingCount() < Totals.OWN_WAITING && totals.ownWaitingItems() < MOST_WAITING / 2;
            return (hasOwn || totals.waitingItems() < MOST_WAITING) && !ReadyItems.isStopped(queue);
        }
        return isBelow(totals.waitingItems(), MOST_WAITING, queue.tracked().waitingCount() < Totals.OWN_WAITING)
                && isBelow(
                        totals.referenceBytes(),
                        queues.mostReferenceBytes(),
                        queue.groups().referenceBytes() < queues.mostReferenceBytes() / OWN_REFERENCE_SHARES);
    }

    private static boolean isBelow(long amount, long limit, boolean queueHasLittle) {
        return amount < (queueHasLittle ? limit + limit / 2 : limit);
    }

    @Override
    public void note(QueueView queue) {
        if (ReadyItems.isSearched(queue)) {
            searching.add(queue.id());
        }
    }

    private boolean canGoOn(QueueView queue) {
        if (ReadyItems.isBehindHead(queue)) {
            // A part on disk has its reference already.
            return queue.fresh().coldHead() != null || hasSpace(queue);
        }
        return ReadyItems.searchesOnDisk(queue) && !ReadyItems.isStalled(queue) && hasSpace(queue);
    }

    @Override
    public boolean needsEntry() {
        return !searching.isEmpty()
                && searching.stream().map(queues::read).anyMatch(queue -> queue != null && canGoOn(queue));
    }

    @Override
    public void clear() {
        searching.clear();
    }
}
