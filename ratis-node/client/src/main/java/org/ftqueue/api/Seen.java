package org.ftqueue.api;

import java.util.List;

/**
 * What a person or a listing saw before deciding on a {@link JobCommand.IfUnchanged}.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public sealed interface Seen {
    /** Returns whether this can be the condition of the command. */
    boolean fits(QueueCommand command);

    /** A job, and the state in which the listing of the command's queue has shown it. */
    record Job(SeenJob times, ItemState state) {
        public Job {
            if (state == ItemState.DONE || state == ItemState.UNKNOWN) {
                throw new IllegalArgumentException("only a ready, leased, delayed or dead job can be changed");
            }
        }

        /** Returns what a listing or a status shows of a job that is not done. */
        public static Job of(QueuedItem job) {
            return new Job(SeenJob.of(job), job.state());
        }
    }

    /** For a delete, a cancel or a retry of exactly these jobs. A job has changed if its state or one of its times differs. */
    record Jobs(List<Job> jobs) implements Seen {
        public Jobs {
            jobs = CommandBounds.checked(jobs);
        }

        /** Returns the ids of the jobs, in order. */
        public List<ItemId> ids() {
            return jobs.stream().map(job -> job.times().id()).toList();
        }

        @Override
        public boolean fits(QueueCommand command) {
            return command instanceof QueueCommand.OnIds named && named.ids().equals(ids());
        }
    }

    /** For the close or removal of a batch, which has changed if its state or the number of its failed members differs. */
    record Batch(BatchInfo.State state, long failed) implements Seen {
        public Batch {
            if (state == BatchInfo.State.UNKNOWN || failed < 0) {
                throw new IllegalArgumentException("a batch has a known state, and 0 or more failed members");
            }
        }

        @Override
        public boolean fits(QueueCommand command) {
            return command instanceof QueueCommand.CloseBatch
                    || command instanceof QueueCommand.CloseBatchAlways
                    || command instanceof QueueCommand.RemoveBatch;
        }
    }

    /**
     * For a change of settings, or the purge or move of a group. The label must still have this id.
     *
     * @param pushed as in {@link QueuePage.QueueSummary}; items that came later stay
     */
    record Queue(int id, long pushed) implements Seen {
        public Queue {
            if (pushed < 0) {
                throw new IllegalArgumentException("a queue has had 0 or more pushes, not " + pushed);
            }
        }

        @Override
        public boolean fits(QueueCommand command) {
            return command instanceof QueueCommand.Configure change
                    ? change.fairness().fair().isEmpty()
                    : command instanceof GroupCommand.PurgeGroup || command instanceof GroupCommand.MoveGroup;
        }
    }
}
