package org.ftqueue.edge.grpc;

import java.util.OptionalLong;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.grpc.v1.CheckpointRequest;
import org.ftqueue.grpc.v1.ItemIdsRequest;
import org.ftqueue.grpc.v1.Progress;
import org.ftqueue.grpc.v1.SetProgressRequest;

/** Converts the messages of {@link WorkService} for checkpoints, progress and cancellation. Throws as {@link Requests} does. */
final class LongJobMessages {
    /** A rejection changes nothing, and the node cannot send a further command in the caller's session. */
    private static final String REJECT_IT = "; reject the item with GiveBack, since a retry would fail again";

    private LongJobMessages() {}

    static QueueCommand checkpoint(CheckpointRequest request) {
        try {
            return JobCommand.Checkpoint.of(Lease.parse(request.getLease()), request.getName(), request.getValue());
        } catch (Checkpoints.TooLargeException refused) {
            throw new IllegalArgumentException(refused.getMessage() + REJECT_IT, refused);
        }
    }

    /** Returns the outcome of a request with a checkpoint; if that was too large, its hint says what the worker must do. */
    static Outcome withRemedy(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.TOO_LARGE
                ? new Outcome.Rejected(rejected.position(), rejected.reason(), rejected.hint() + REJECT_IT)
                : outcome;
    }

    static QueueCommand progress(SetProgressRequest request) {
        Progress given = request.getProgress();
        OptionalLong total = given.hasTotal() ? OptionalLong.of(given.getTotal()) : OptionalLong.empty();
        return JobCommand.Checkpoint.of(
                Lease.parse(request.getLease()), new org.ftqueue.api.Progress(given.getDone(), total, given.getText()));
    }

    static Progress message(org.ftqueue.api.Progress progress) {
        Progress.Builder shown = Progress.newBuilder().setDone(progress.done()).setText(progress.text());
        progress.total().ifPresent(shown::setTotal);
        return shown.build();
    }

    static QueueCommand cancel(ItemIdsRequest request) {
        return new JobCommand.Cancel(Requests.queue(request.getQueue()), ItemRequests.ids(request));
    }

    static QueueCommand retryFromStart(ItemIdsRequest request) {
        return new JobCommand.RetryFromStart(Requests.queue(request.getQueue()), ItemRequests.ids(request));
    }
}
