package org.ftqueue.statemachine;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.MalformedSnapshotException;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.statemachine.queue.state.Timer;

/**
 * What a replica was doing when an exception left its state half changed.
 *
 * @param index of the entry; {@link #NO_ENTRY} if the replica was reading a snapshot
 * @param ordered whether this process had ordered the entry as leader, and was about to answer it
 * @param request empty if the timers of the entry were running
 * @param timer the kind of timer, if it was that of a queue
 * @param queues that the request names, or that were being changed
 */
public record BrokenState(
        long index,
        boolean ordered,
        Optional<Envelope> request,
        Optional<Timer> timer,
        List<Label> queues,
        Throwable cause) {
    /** In place of an index. */
    public static final long NO_ENTRY = 0;

    /** Returns the failure of work that is not the applying of an entry. */
    public static BrokenState outsideEntry(Throwable cause) {
        return new BrokenState(NO_ENTRY, false, Optional.empty(), Optional.empty(), List.of(), cause);
    }

    /** Returns whether the cause is in the code, and not a disk, a lack of memory, a damaged installation or data of a newer version. */
    public boolean isBug() {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof MalformedSnapshotException) {
                return true;
            } else if (each instanceof IOException
                    || each instanceof OutOfMemoryError
                    || (each instanceof LinkageError && !(each instanceof ExceptionInInitializerError))
                    || each instanceof NewerVersionException) {
                return false;
            }
        }
        return true;
    }
}
