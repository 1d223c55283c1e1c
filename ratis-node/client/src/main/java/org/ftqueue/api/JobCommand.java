package org.ftqueue.api;

import java.util.List;
import java.util.Objects;

/** The commands for long jobs, from level 6 on. */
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
    record Cancel(QueueRef queue, List<ItemId> ids) implements JobCommand {
        public Cancel {
            ids = CommandBounds.checked(ids);
        }
    }

    /** As {@link RetryItems}, and drops the checkpoints and the progress of the items that it retries. */
    record RetryFromStart(QueueRef queue, List<ItemId> ids) implements JobCommand {

        /** Most bytes of items with checkpoints, which must all be in the heap. More is {@link Reason#LIMIT_EXCEEDED}. */
        public static final int MAX_BYTES = 2 << 20;

        public RetryFromStart {
            ids = CommandBounds.checked(ids);
        }
    }
}
