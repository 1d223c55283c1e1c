package org.ftqueue.statemachine.queue.view;

import java.util.Arrays;
import java.util.Collection;
import org.ftqueue.statemachine.queue.state.QueueView;

/** How many items each queue, and all of them, had seen at one moment. Immutable. */
public final class QueueCounts {
    /** In ascending order; the others belong to them. */
    private final int[] ids;

    private final long[] pushed;
    private final long[] popped;
    private final long allPushed;
    private final long allPopped;

    public QueueCounts(Collection<QueueView> queues, long allPushed, long allPopped) {
        this.ids = new int[queues.size()];
        this.pushed = new long[ids.length];
        this.popped = new long[ids.length];
        this.allPushed = allPushed;
        this.allPopped = allPopped;
        int at = 0;
        for (QueueView queue : queues) {
            ids[at] = queue.id();
            pushed[at] = queue.arrivals();
            popped[at] = poppedForRate(queue);
            at++;
        }
    }

    /** Dead-lettering is no progress, so the rate of pops leaves it out. */
    static long poppedForRate(QueueView queue) {
        return queue.popped() - queue.ledger().outcomes(0).deadLettered();
    }

    /** Items ever pushed to the queue; 0 if it was made later. */
    public long pushed(int queueId) {
        return of(pushed, queueId);
    }

    /** Items ever popped from the queue, acknowledged or moved away, but not dead-lettered. */
    public long popped(int queueId) {
        return of(popped, queueId);
    }

    private long of(long[] counts, int queueId) {
        int at = Arrays.binarySearch(ids, queueId);
        return at < 0 ? 0 : counts[at];
    }

    /** Items pushed to any queue since {@code QueueStateMachine.countAnew}. */
    public long allPushed() {
        return allPushed;
    }

    /** Likewise those that were popped, acknowledged or moved away, but not dead-lettered. */
    public long allPopped() {
        return allPopped;
    }
}
