package org.ftqueue.internal.wire;

import java.util.Optional;
import org.ftqueue.api.GroupHold;

/** Words a held group alike for the diagnosis, the shell and the logs of workers. Thread-safe. */
public final class GroupHoldText {
    private GroupHoldText() {}

    /** Returns which group waits for which job. */
    public static String finding(GroupHold hold) {
        return "group '" + hold.group() + "' waits for its dead letter " + hold.deadLetter();
    }

    /** Returns the commands that end the wait. */
    public static String remedy(GroupHold hold) {
        return "run " + SuggestedCommand.of("queue retry", hold.listedIn(), hold.deadLetter())
                + ", or skip the job with " + SuggestedCommand.of("queue delete", hold.listedIn(), hold.deadLetter())
                + ", or skip all dead letters with " + SuggestedCommand.of("queue set --skip-dead on", hold.queue());
    }

    /** Returns the end of the line that reports the death of a job, without control characters; empty if no group waits for the job. */
    public static String afterDeath(Optional<GroupHold> hold) {
        return hold.map(held -> OneLine.of("; its group '" + held.group() + "' now waits for it: " + remedy(held)))
                .orElse("");
    }
}
