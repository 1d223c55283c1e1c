package org.ftqueue.api;

/** A command on exactly one group of a fair queue. Any other queue answers {@link Reason#MALFORMED}. */
public sealed interface GroupCommand extends QueueCommand.OnGroup {

    /** Most paused groups of one queue. */
    int MAX_PAUSED = 10_000;

    /** Returns the fair queue. */
    QueueRef queue();

    /** Returns the key of the group. */
    Label group();

    /** Stops the deliveries of a group, which need not have items. Pushes and leases go on. Answer: 1, or 0 if it was paused already. */
    record PauseGroup(QueueRef queue, Label group) implements GroupCommand {}

    /** Ends a {@link PauseGroup}. Answer: 1, or 0 if the group was not paused. */
    record ResumeGroup(QueueRef queue, Label group) implements GroupCommand {}

    /**
     * Deletes some of the ready, delayed and leased items of a group. Answer: a {@link GroupStep}.
     *
     * @param end {@link GroupStep#FIRST}, or the {@link GroupStep#end} of the step before
     */
    record PurgeGroup(QueueRef queue, Label group, long end) implements GroupCommand {
        public PurgeGroup {
            GroupStep.requireEnd(end);
        }
    }

    /**
     * Moves the oldest ready items of a group to the end of another queue, also while the group is paused. Answer: a {@link GroupStep}.
     *
     * @param count most items; a step moves no more than {@link GroupStep#MAX_ITEMS} in any case
     * @param end   as for {@link PurgeGroup}
     */
    record MoveGroup(QueueRef queue, Label group, QueueRef to, int count, long end) implements GroupCommand {
        public MoveGroup {
            GroupStep.requireEnd(end);
            if (count < 1 || count > MAX_BATCH) {
                throw new IllegalArgumentException("one move takes 1 to " + MAX_BATCH + " items, not " + count);
            }
        }
    }
}
