package org.ftqueue.ordering.raft;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Member;

/**
 * Finds out whether the members that a removal leaves can commit. Ratis cannot take a change back, so without them the cluster would
 * stop. Heartbeats prove nothing, since a full or lagging node answers them; nor does an old entry, since a dead node has stored it. So a
 * majority must store a new entry. Thread-safe.
 */
final class RemainingQuorum {
    private static final long LOOK_MILLIS = 10;

    /** How long a member may take after the entry is committed. The removal then delays requests by about as much at most. */
    private static final long LAG_MILLIS = 5_000;

    /** How long the present members may take to commit the entry. */
    private static final long COMMIT_MILLIS = 3 * LAG_MILLIS;

    private final LeaderContext context;
    private final Supplier<StoredIndices> indices;
    private final ScheduledExecutorService timer;

    RemainingQuorum(LeaderContext context, Supplier<StoredIndices> indices, ScheduledExecutorService timer) {
        this.context = context;
        this.indices = indices;
        this.timer = timer;
    }

    /** Completes empty if a majority of the members has stored a new entry; else, also if this node stops leading, with those that lack it. */
    CompletableFuture<Optional<List<Member>>> lagging(List<Member> remaining) {
        Check check = new Check(remaining, indices.get().firstUnstored());
        check.look();
        return check.result;
    }

    /** Counts looks instead of time, so that a pause of this process is not held against the members. */
    private final class Check {
        private final CompletableFuture<Optional<List<Member>>> result = new CompletableFuture<>();
        private final List<Member> remaining;
        private final long entry;
        private long beforeCommitMillis;
        private long afterCommitMillis;

        Check(List<Member> remaining, long entry) {
            this.remaining = remaining;
            this.entry = entry;
        }

        void look() {
            StoredIndices now = indices.get();
            List<Member> lagging =
                    remaining.stream().filter(member -> !now.has(member, entry)).toList();
            if (context.accepting() && 2 * lagging.size() < remaining.size()) {
                result.complete(Optional.empty());
            } else if (!context.accepting() || afterCommitMillis >= LAG_MILLIS || beforeCommitMillis >= COMMIT_MILLIS) {
                result.complete(Optional.of(lagging));
            } else {
                waitFor(now.committed() >= entry);
            }
        }

        private void waitFor(boolean committed) {
            if (committed) {
                afterCommitMillis += LOOK_MILLIS;
            } else {
                beforeCommitMillis += LOOK_MILLIS;
                if (!context.busy()) {
                    context.batcher().addEmpty();
                }
            }
            Future<?> unused = timer.schedule(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
