package org.ftqueue.internal.queue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Label;

/**
 * What a cluster knows of the databases that it relays.
 *
 * @param checkpoints in the order of their queues' ids
 * @param more whether a further page follows
 */
public record OutboxReport(Owner owner, List<Entry> checkpoints, boolean more) {
    public static final int MAX_ENTRIES = 500;

    public OutboxReport {
        checkpoints = List.copyOf(checkpoints);
    }

    /**
     * The cluster as an owner of databases.
     *
     * @param id differs after each restore and recovery
     * @param restoredFrom the id that the cluster of the backup had; 0 without a restore, and for a backup below level 10
     * @param adoptsRestored whether relays may take the databases of {@code restoredFrom}
     * @param testKitSinceMillis when the test kit started, by the real clock, in milliseconds since 1970; empty for a cluster
     */
    public record Owner(
            long id, long restoredFrom, boolean adoptsRestored, boolean temporary, OptionalLong testKitSinceMillis) {}

    /** What a relay's queue holds. Its ordinal is sent. */
    public enum State {
        READY,
        EMPTY,
        /** A restore has paused it. */
        PAUSED,
        /** Anything but one ready checkpoint, as while a relay renews it. */
        BUSY
    }

    /**
     * The checkpoint of one database.
     *
     * @param number of the last item that came to its queue
     * @param ageMillis since a relay has rewritten it
     * @param database empty if only relays before 0.11.0 have used it
     */
    public record Entry(
            Label label,
            int queueId,
            long number,
            State state,
            long ageMillis,
            Optional<Label> database,
            boolean inMemory) {
        /** Running relays rewrite their checkpoint at least twice in this time. */
        public static final long MISSING_MILLIS = 180_000;

        /** Returns whether a relay has rewritten the checkpoint lately. */
        public boolean isRelayed() {
            return state == State.READY && ageMillis < MISSING_MILLIS;
        }

        /** Returns whether rows of the database may be waiting for a relay that does not run. */
        public boolean lacksRelay() {
            return !inMemory && ageMillis >= MISSING_MILLIS;
        }
    }
}
