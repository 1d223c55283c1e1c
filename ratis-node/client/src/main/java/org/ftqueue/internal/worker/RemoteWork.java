package org.ftqueue.internal.worker;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;

/**
 * What a handler needs beyond the API if its work runs in another process, which it cannot interrupt. For FTQueue's own libraries, not for
 * applications. Thread-safe.
 */
public final class RemoteWork {
    private RemoteWork() {}

    /** A handler whose jobs cannot kill the worker, so an expired lease makes none of them run alone. */
    public interface Handler extends WorkHandler {
        /** Returns how often a process that the jobs share has gone down during this job. After two times it runs alone. Must not block. */
        default int crashes(WorkItem item) {
            return 0;
        }
    }

    /** The likely cause of a failure, which decides whether it uses up a delivery. */
    public enum Blame {
        /** It counts. */
        JOB,
        /** It counts if it happens again after other jobs have succeeded. */
        UNCLEAR,
        /** It counts only after ten uncounted deliveries. */
        APPLICATION,

        /** The application has not begun the job, so this never uses up a delivery. */
        NOBODY
    }

    /** What a failed attempt keeps until the handler's timeout, because its work may go on. */
    public enum Keeps {
        NOTHING,
        LEASE,
        LEASE_AND_SLOT
    }

    /** Ends an attempt, and never the worker. Its message is stored with the item. */
    public static final class AttemptFailure extends Exception {
        private static final long serialVersionUID = 1L;

        final Blame blame;
        final transient Optional<Duration> delay;
        final Keeps keeps;

        /**
         * Describes the failure.
         *
         * @param delay replaces the backoff if the job is blamed, and is otherwise its lower bound
         */
        public AttemptFailure(String reason, Blame blame, Optional<Duration> delay, Keeps keeps) {
            super(reason, null, false, false);
            this.blame = blame;
            this.delay = delay;
            this.keeps = keeps;
        }

        /** For work that has ended, and gets the usual backoff. */
        public AttemptFailure(String reason, Blame blame) {
            this(reason, blame, Optional.empty(), Keeps.NOTHING);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The stored failure has no use for the name of this class.
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** As {@link WorkItem#checkpoint}, for one or more values that are stored all or none. */
    public static void checkpoint(WorkItem item, Map<String, String> jsonByName) {
        item.run().steps().checkpoint(jsonByName);
    }

    /** Returns whether the worker of this item stops. */
    public static boolean isStopping(WorkItem item) {
        return item.run().steps().holder().isStopping();
    }

    /** Restarts the handler's timeout, unless that has passed. Blocks for a moment. */
    public static void restartTimeout(WorkItem item) {
        item.run().steps().holder().restartTimeout().join();
    }
}
