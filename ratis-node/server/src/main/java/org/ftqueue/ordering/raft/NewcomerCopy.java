package org.ftqueue.ordering.raft;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.raft.transfer.BacklogCopy;
import org.ftqueue.report.RejectionHints;
import org.jspecify.annotations.Nullable;

/**
 * Holds a change of members back until the new node has the chunks. Meanwhile the change is answered BUSY with the progress, and
 * clients of all versions ask again. So no timeout limits the copying, and the members stay as they are if the operator gives up.
 * Thread-safe.
 */
final class NewcomerCopy {
    private static final long ANSWER_MILLIS = 1_000;

    private final ChunkTransfers transfers;

    /** The copy for the change that was asked for last; null if there is none. */
    private @Nullable Running running;

    private record Running(ClusterChange.Members change, Member newcomer, BacklogCopy copy) {}

    NewcomerCopy(ChunkTransfers transfers) {
        this.transfers = transfers;
    }

    /** Completes within a second: empty if the members may change now, otherwise with the answer to the change. */
    synchronized CompletableFuture<Optional<Outcome>> obstacle(ClusterChange.Members change) {
        MemberSteps steps = new MemberSteps(change);
        Optional<Member> joining = steps.joining().stream().findFirst();
        if (joining.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Running current = running;
        if (current == null || !current.copy().isWanted()) {
            current = transfers
                    .copyAhead(joining.get(), steps.leaving())
                    .map(copy -> new Running(change, joining.get(), copy))
                    .orElse(null);
            running = current;
        }
        if (current == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (!current.change().equals(change)) {
            return CompletableFuture.completedFuture(Optional.of(Outcome.rejected(
                    Reason.CHANGE_GOING_ON,
                    "the backlog is being copied to " + current.newcomer().id() + "; one change at a time")));
        }
        return awaitBriefly(current);
    }

    private static CompletableFuture<Optional<Outcome>> awaitBriefly(Running running) {
        BacklogCopy copy = running.copy();
        Optional<Outcome> busy = busy(copy);
        return copy.end()
                .thenApply(failure -> failure.<Outcome>map(why -> Outcome.rejected(
                        Reason.NOT_JOINING,
                        "the backlog was not copied to " + running.newcomer().id() + ": " + why
                                + "; the same command continues the copy")))
                .completeOnTimeout(busy, ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(answer -> {
                    if (answer.equals(busy)) {
                        // That progress is a second old, and a new copy may not have known its size then.
                        return busy(copy);
                    }
                    copy.stop();
                    return answer;
                });
    }

    private static Optional<Outcome> busy(BacklogCopy copy) {
        return Optional.of(Outcome.rejected(Reason.BUSY, RejectionHints.of(copy.progress())));
    }
}
