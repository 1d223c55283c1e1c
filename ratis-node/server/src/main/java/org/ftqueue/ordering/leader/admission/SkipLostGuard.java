package org.ftqueue.ordering.leader.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;

/**
 * Lets {@code skip-lost} into the log only when every member has just looked for the chunk in vain. A stall records one failed read,
 * which may be old, and applying an entry cannot read a disk.
 *
 * <p>The command names a queue and no chunk. So it is decided while no other request is in flight, and is the first of its entry: then
 * the chunk that was searched is the one that it meets. Confined to the thread that fills entries, as {@link EntryAdmission} is.
 */
public final class SkipLostGuard implements EntryAdmission.Source {
    /** A result is used once, and within this time; a parked request comes back much sooner. */
    public static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each takes a thread, and may hold a chunk. */
    private static final int MOST_SEARCHES = 4;

    private final EntryAdmission.Source others;
    private final Function<Envelope, Optional<Backlog.Skip>> skippedBy;
    private final Function<ChunkName, CompletableFuture<SearchResult>> search;
    private final Runnable resume;
    private final Clock clock;
    private final Map<ChunkName, CompletableFuture<Searched>> searches = new HashMap<>();

    /** The entries with a request that are being filled or in flight. */
    private final AtomicInteger openEntries = new AtomicInteger();

    private record Searched(SearchResult result, long endNanos) {}

    /**
     * Creates a guard.
     *
     * @param others decides about all requests that this lets pass
     * @param search asks all members; must not block
     * @param resume has the stalled queues read their chunks again; must not block
     */
    public SkipLostGuard(
            EntryAdmission.Source others,
            Function<Envelope, Optional<Backlog.Skip>> skippedBy,
            Function<ChunkName, CompletableFuture<SearchResult>> search,
            Runnable resume,
            Clock clock) {
        this.others = others;
        this.skippedBy = skippedBy;
        this.search = search;
        this.resume = resume;
        this.clock = clock;
    }

    @Override
    public EntryAdmission begin() {
        return new Entry(others.begin());
    }

    /** Returns empty if the chunk is lost, and {@link Backlog#NOT_LOADED} if the request must come again. */
    private Optional<Outcome> refusal(Backlog.Skip skip) {
        Optional<SearchResult> result = takeResult(skip.chunk());
        if (result.isEmpty()) {
            return Optional.of(Backlog.NOT_LOADED);
        } else if (result.get() instanceof SearchResult.Absent) {
            return Optional.empty();
        } else if (result.get() instanceof SearchResult.Undecided undecided) {
            return kept(skip, undecided.why());
        } else if (!skip.stalled()) {
            return kept(skip, "it is intact, and the queue is not stalled");
        }
        // The load ends the stall, and then the command deletes nothing.
        resume.run();
        return Optional.of(Backlog.NOT_LOADED);
    }

    /** Released clients know this reason as final, and as one that leaves the number of the request free. */
    private static Optional<Outcome> kept(Backlog.Skip skip, String why) {
        return Optional.of(Outcome.rejected(Reason.NOT_YET, "chunk " + skip.chunk() + " was not discarded: " + why));
    }

    /** Returns the result of a search that has just ended; otherwise sees to it that one runs. */
    private Optional<SearchResult> takeResult(ChunkName chunk) {
        searches.values().removeIf(this::isUseless);
        CompletableFuture<Searched> running = searches.get(chunk);
        if (running == null && searches.size() < MOST_SEARCHES) {
            searches.put(chunk, search.apply(chunk).thenApply(result -> new Searched(result, clock.monotonicNanos())));
        } else if (running != null && running.isDone() && !isUseless(running)) {
            searches.remove(chunk, running);
            return Optional.of(running.join().result());
        }
        return Optional.empty();
    }

    private boolean isUseless(CompletableFuture<Searched> searched) {
        return searched.isDone()
                && (searched.isCompletedExceptionally()
                        || clock.monotonicNanos() - searched.join().endNanos() > VALID_NANOS);
    }

    private final class Entry implements EntryAdmission {
        private final EntryAdmission rest;
        private volatile boolean counted;

        Entry(EntryAdmission rest) {
            this.rest = rest;
        }

        @Override
        public Decision decide(Envelope request) {
            if (request.kind() == Envelope.Kind.COMMAND
                    && request.machine() == Machine.QUEUE
                    && ManagementOps.SKIP_LOST.begins(request.command())) {
                if (openEntries.get() > 0) {
                    return DEFER;
                }
                Optional<Outcome> refusal = skippedBy.apply(request).flatMap(SkipLostGuard.this::refusal);
                if (refusal.isPresent()) {
                    return new Refuse(refusal.get());
                }
            }
            Decision decision = rest.decide(request);
            if (!counted && (decision instanceof Admit || decision instanceof Instead)) {
                counted = true;
                openEntries.incrementAndGet();
            }
            return decision;
        }

        @Override
        public void release() {
            rest.release();
            if (counted) {
                openEntries.decrementAndGet();
            }
        }
    }
}
