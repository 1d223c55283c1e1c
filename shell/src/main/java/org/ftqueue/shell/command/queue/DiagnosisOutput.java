package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Visible;

/** Shows the diagnosis that a node has made of a queue. */
final class DiagnosisOutput {
    private DiagnosisOutput() {}

    /** Returns one line for a person, without control characters. Its commands reach the cluster that was asked. */
    static String line(Diagnosis diagnosis, Output output) {
        return Visible.line(diagnosis.cause() + ": " + output.suggestions().completed(diagnosis.text()));
    }

    /** Returns whether the diagnosis of its queue tells why this job has not finished. {@code groupHolds} if it has a {@link GroupWait}. */
    static boolean explains(Diagnosis diagnosis, QueuedItem item, boolean groupHolds) {
        if (diagnosis.healthy()) {
            return item.state() == ItemState.READY && !groupHolds;
        }
        // The paused or held group may be another one, and a blocked batch holds back no job that is in the queue.
        return !List.of("groupPaused", "groupHeld", "batchBlocked").contains(diagnosis.cause());
    }

    /** Asks for the diagnosis of the queue in which a job has yet to finish; empty if it has ended, or there is no answer. Blocks. */
    static Optional<Diagnosis> of(QueuedItem item, Operations operations) {
        if (item.state() == ItemState.DONE || item.state() == ItemState.DEAD) {
            return Optional.empty();
        }
        try {
            return QueueDescriptions.describe(QueueRef.of(item.queue()), operations::glance)
                    .details()
                    .traffic()
                    .diagnosis();
        } catch (Failure unanswered) {
            // The job's own state was read, and is what the command promises.
            return Optional.empty();
        }
    }
}
