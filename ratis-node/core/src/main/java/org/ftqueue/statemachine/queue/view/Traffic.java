package org.ftqueue.statemachine.queue.view;

import java.util.Optional;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.RecentJobs;

/**
 * What a node sees of its queues beside their state. It is asked when queues are shown, never while a command is executed, and
 * by any thread.
 */
public interface Traffic {

    /** Of a node where nobody looks. */
    Traffic UNSEEN = new Traffic() {
        @Override
        public QueueTraffic of(int queueId, long pushed, long popped) {
            return QueueTraffic.UNKNOWN;
        }

        @Override
        public QueueTraffic ofAll(long pushed, long popped) {
            return QueueTraffic.UNKNOWN;
        }

        @Override
        public RecentJobs jobs(int queueId, long balance, boolean withNames) {
            return RecentJobs.NONE;
        }

        @Override
        public long longestDoneMillis(int queueId) {
            return 0;
        }

        @Override
        public long sinceNanos(long stampNanos) {
            return 0;
        }

        @Override
        public Optional<OutcomeCounts> earlierOutcomes() {
            return Optional.empty();
        }

        @Override
        public Standstills standstills() {
            return new Standstills(() -> 0);
        }
    };

    /**
     * Of one queue.
     *
     * @param pushed items ever pushed to it
     * @param popped as in {@link QueueCounts#popped}
     */
    QueueTraffic of(int queueId, long pushed, long popped);

    /**
     * Of all queues together.
     *
     * @param pushed as in {@link QueueCounts#allPushed}
     * @param popped as in {@link QueueCounts#allPopped}
     */
    QueueTraffic ofAll(long pushed, long popped);

    /** How long ago it was that replicated time stood there. It stands still while nothing is ordered, and items grow older. */
    long sinceNanos(long stampNanos);

    /** Returns the outcomes of 5 to 10 minutes ago, or of when the node was first ready; empty before that. */
    Optional<OutcomeCounts> earlierOutcomes();

    /** Returns the times for which the work of queues has stood still. */
    Standstills standstills();

    /** Returns the recent jobs of a queue with this {@code QueueView.balance}; with its tasks and workers if {@code withNames}. */
    RecentJobs jobs(int queueId, long balance, boolean withNames);

    /** Returns the longest of those runs that ended with an acknowledgement, in milliseconds; 0 if none is known. */
    long longestDoneMillis(int queueId);
}
