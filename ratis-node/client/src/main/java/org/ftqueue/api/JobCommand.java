package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.queue.SentReport;

/**
 * The commands for long jobs and for repairs.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public sealed interface JobCommand extends QueueCommand.OnJob {

    /**
     * Sets one of the {@link Checkpoints} of a leased item. The lease goes on, and is not extended. Answer: 1, or 0 for a progress that had no
     * space. After {@link Reason#TOO_LARGE} the worker should reject the item, with the hint as the reason.
     *
     * <p>The constructor throws {@link IllegalArgumentException} for a bad name or value, and accepts reserved names.
     */
    record Checkpoint(Lease lease, String name, String json) implements JobCommand, Settlement {

        private static final String NO_PROGRESS = "null";

        public Checkpoint {
            Objects.requireNonNull(lease, "lease");
            Checkpoints.check(name, json);
            if (name.equals(Checkpoints.PROGRESS) && !json.equals(NO_PROGRESS)) {
                Progress.parse(json);
            }
        }

        /** Returns a checkpoint or a step of a user, whose name must not be reserved. */
        public static Checkpoint of(Lease lease, String name, String json) {
            Checkpoints.requireUserName(name);
            return new Checkpoint(lease, name, json);
        }

        /** Returns the checkpoint that reports progress. */
        public static Checkpoint of(Lease lease, Progress progress) {
            return new Checkpoint(lease, Checkpoints.PROGRESS, progress.toJson());
        }

        /** Returns whether it reports progress. */
        public boolean isProgress() {
            return name.equals(Checkpoints.PROGRESS);
        }

        /** Returns what a leader makes of a progress that it has no space for. It only checks the lease. */
        public Checkpoint dropped() {
            return new Checkpoint(lease, Checkpoints.PROGRESS, NO_PROGRESS);
        }

        /** Returns whether it is a result of {@link #dropped}. */
        public boolean isDropped() {
            return isProgress() && json.equals(NO_PROGRESS);
        }

        /** Returns the length of its name and value as they are stored, in bytes. */
        public int storedBytes() {
            return Checkpoints.storedBytes(name, json);
        }
    }

    /**
     * Ends ready, delayed and leased items, and leaves dead letters as they are. Answer: for each id the {@link ItemState} that the item
     * had, or none if it was not found.
     */
    record Cancel(QueueRef queue, List<ItemId> ids) implements JobCommand, OnIds {
        public Cancel {
            ids = CommandBounds.checked(ids);
        }

        @Override
        public OnIds withIds(List<ItemId> others) {
            return new Cancel(queue, others);
        }
    }

    /** As {@link RetryItems}, and drops the checkpoints, the progress and the remembered calls of the items that it retries. */
    record RetryFromStart(QueueRef queue, List<ItemId> ids) implements JobCommand, OnIds {

        /** Most bytes of items with checkpoints, which must all be in the heap. More is {@link Reason#LIMIT_EXCEEDED}. */
        public static final int MAX_BYTES = 2 << 20;

        public RetryFromStart {
            ids = CommandBounds.checked(ids);
        }

        @Override
        public OnIds withIds(List<ItemId> others) {
            return new RetryFromStart(queue, others);
        }
    }

    /**
     * Retries dead letters with new bodies, or deletes failed jobs, each only if it is still as it was seen. Answer: a {@link Verdict}
     * for each job. If one body does not fit its job or its queue, nothing is done.
     *
     * @param queue the queue that they failed in, or its dead-letter queue
     */
    record Repair(QueueRef queue, Action action, List<Target> jobs) implements JobCommand {
        /** What is done to the jobs. The order is that of their codes. */
        public enum Action {
            /** Retries dead letters. They keep all but their bodies. */
            RETRY,
            /** Also drops their checkpoints and their progress. */
            RETRY_FROM_START,
            /** Deletes dead letters. */
            DELETE_DEAD,
            /** Deletes jobs that are delayed after a failure. */
            DELETE_RETRYING;

            /** Returns whether the jobs are deleted, and so get no bodies. */
            public boolean deletes() {
                return this == DELETE_DEAD || this == DELETE_RETRYING;
            }
        }

        /** What became of one job. The order is that of their codes. */
        public enum Verdict {
            /** It was retried or deleted. */
            CHANGED,
            /** Neither the queue nor its dead letters have a job with this idempotency key. */
            GONE,
            /** Its last failure has another time. */
            FAILED_AGAIN,
            /** It is leased, or not in the state that the action is for. */
            OTHER_STATE,
            /** A verdict of a newer node that this version does not know. */
            UNKNOWN
        }

        /**
         * One job, and its new body.
         *
         * @param body not copied; empty for a deletion
         */
        public record Target(SeenJob seen, byte[] body) {
            /** The length of a target in a command, without its body. */
            public static final int HEAD_BYTES = 36;

            /** A job to delete. */
            public Target(SeenJob seen) {
                this(seen, new byte[0]);
            }
        }

        public Repair {
            jobs = List.copyOf(jobs);
            CommandBounds.checkRepair(action, jobs);
        }

        /** Returns the ids of the jobs, in order. */
        public List<ItemId> ids() {
            return jobs.stream().map(job -> job.seen().id()).toList();
        }
    }

    /**
     * Applies a command only to what is still as it was seen. Answer: that of the command, in which a job that has changed has no state.
     * A batch that has changed is {@link Reason#BATCH_CONFLICT}, and a queue with another id is {@link Reason#NO_SUCH_QUEUE}.
     */
    record IfUnchanged(Seen seen, QueueCommand command) implements JobCommand {
        public IfUnchanged {
            if (!seen.fits(command)) {
                throw new IllegalArgumentException("the condition of if-unchanged does not fit its command");
            }
        }
    }

    /**
     * In a transaction, lets the pushes and batch commands that follow it run only once for this serial. They are skipped if an earlier
     * transaction had it, and each then answers {@link QueueCommand#STORED_BEFORE}. Answer: 1 if they have run, else 0.
     *
     * @param serial positive. The cluster remembers ranges, so count up from a random number
     * @param steps how many operations it guards. With 0 it stands alone, and proposes the serial as {@link SentReport#setId}
     * @param late whether an operation whose batch refuses it runs without that batch
     */
    record SendOnce(long serial, int steps, boolean late) implements JobCommand {
        public SendOnce {
            int most = Transaction.MAX_PUSHES + Transaction.MAX_OPERATIONS - 1;
            if (serial < 1 || serial == Long.MAX_VALUE || steps < 0 || steps > most) {
                throw new IllegalArgumentException(
                        "send-once has a positive serial, and guards 0 to " + most + " operations");
            }
        }
    }

    /**
     * A push of a running job, which remembers the call with the ids. If the job remembers an equal call, nothing is stored. Answer: a
     * {@link PushedCall}. It cannot stand in a transaction.
     *
     * <p>It is a plain push if the lease is lost, if it has a unique key, or if the job has no space for the call. The job forgets its
     * calls at a {@link Checkpoint} of a user, at a {@link GiveBack} that says so, and at a retry from the start.
     */
    record RememberedPush(Lease lease, CallDigest call, Push push) implements JobCommand {
        /** Most calls that one job remembers. */
        public static final int MAX_CALLS = 2_000;

        public RememberedPush {
            Objects.requireNonNull(lease, "lease");
            Objects.requireNonNull(call, "call");
            Objects.requireNonNull(push, "push");
        }
    }
}
