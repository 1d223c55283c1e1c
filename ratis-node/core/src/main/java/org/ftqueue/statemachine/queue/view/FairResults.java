package org.ftqueue.statemachine.queue.view;

import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.queue.command.FairQueues;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;

/**
 * Decides whether the results that one request pushes to fair queues take more heap than its acknowledgements free. Each item of a fair
 * queue takes heap even on disk, and so does each group. Used once.
 */
final class FairResults {
    /**
     * A queue with fewer items and groups accepts results. So a worker that feeds a fair queue always goes on at the pace of that queue's
     * consumers, and cannot turn a backlog on disk into heap.
     */
    private static final int FEW = 128;

    private final Set<Integer> targetIds = new TreeSet<>();
    private int pushed;
    private int acknowledged;
    private int acknowledgedInFairQueues;
    private boolean addsGroup;

    /** Counts the acknowledgement of an item of any queue. */
    void countAcknowledgement(QueueView queue) {
        acknowledged++;
        acknowledgedInFairQueues += queue.turns() == null ? 0 : 1;
    }

    /** Counts a push to a fair queue, which has these turns. */
    void countPush(QueueView queue, Turns turns, QueueCommand.Push push) {
        targetIds.add(queue.id());
        pushed += push.items().size();
        addsGroup |= FairQueues.groupOf(queue, push.options())
                .filter(name -> turns.get(name).itemCount() == 0)
                .isPresent();
    }

    /** Returns whether the results for this queue need free heap, after all operations were counted. */
    boolean needHeap(QueueView queue) {
        Turns turns = queue.turns();
        if (turns == null || !targetIds.contains(queue.id())) {
            return false;
        }
        boolean few = queue.itemCount() + turns.groups().size() + Math.max(0, pushed - acknowledged) < FEW;
        return !few && (addsGroup || pushed > acknowledgedInFairQueues);
    }
}
