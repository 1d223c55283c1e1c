package org.ftqueue.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress of a batch. The counts no longer change once the cluster has tried to push its follow-up.
 *
 * @param queue      of the follow-up
 * @param parent     the batch of which the follow-up is a member
 * @param leftMillis until its time limit; 0 unless it is open or closed
 * @param timedOut   whether it is blocked by its time limit, or has ended at that limit
 * @param followUp   the id of the follow-up, once that is pushed
 * @param failure    why it is blocked; otherwise empty
 * @param creator    whose right to push the follow-up it uses; empty if it was opened while access control was off
 * @param always     whether the follow-up also comes if members have failed, and at the time limit
 */
public record BatchInfo(
        Label name,
        State state,
        long pending,
        long done,
        long failed,
        Label queue,
        Optional<Label> parent,
        long leftMillis,
        boolean timedOut,
        Optional<ItemId> followUp,
        String failure,
        String creator,
        boolean always) {

    /** Returns whether it is blocked by failed members or its time limit, and not by a rejection of its follow-up. */
    public boolean isBlockedByMembers() {
        return state == State.BLOCKED && !always && (failed > 0 || timedOut);
    }

    /** Where a batch stands. A blocked one is closed again while its retried members are pending. */
    public enum State {
        /** Members can be added. */
        OPEN(1),
        /** Members are pending, and only their workers can add more. */
        CLOSED(2),
        /** Members have failed, its time limit has passed, or its follow-up was rejected. */
        BLOCKED(3),
        /** Its follow-up was pushed. */
        FINISHED(4),
        /** A state of a newer node that this version does not know. */
        UNKNOWN(255);

        private final int code;

        State(int code) {
            this.code = code;
        }

        /** Returns its number in the binary protocol, which never changes. */
        public int code() {
            return code;
        }

        /** Returns its name in commands and JSON, such as {@code open}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One page of batches in the order of their names.
     *
     * @param more whether there are batches after the last of these
     */
    public record Page(List<BatchInfo> batches, boolean more) {
        /** Most batches of one page. */
        public static final int MAX_BATCHES = 500;

        /** Copies the list. */
        public Page {
            batches = List.copyOf(batches);
        }

        /** Returns the query for the next page; empty after the last. */
        public Optional<QueueCommand.Query.ListBatches> next() {
            return more && !batches.isEmpty()
                    ? Optional.of(new QueueCommand.Query.ListBatches(
                            Optional.of(batches.get(batches.size() - 1).name())))
                    : Optional.empty();
        }
    }
}
