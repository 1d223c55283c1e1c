package org.ftqueue.ordering.leader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.env.Clock;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * While this node leads, orders that items go to disk when they take too much heap, and that they come back before consumers need
 * them. This is policy: a command that comes late or twice does no harm, and a new leader begins with nothing. Its fields belong to
 * one thread.
 */
final class Pager {

    /** {@link #tick} must be called about this often. */
    static final long TICK_MILLIS = 100;

    /** What was loaded for a request stays at least so long, so that the request finds it. */
    private static final long NEEDED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** While further reads are slow, it stays at most so long. */
    private static final long LONGEST_NEEDED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A queue that nobody has read for so long is no longer loaded ahead. */
    private static final long USED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** After a chunk was not to be had. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TIDY_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** A disk with so many times the memory for items to spare need not be tidied at once. */
    private static final int ROOMY_DISK_IN_LIMITS = 64;

    private static final long MOST_LOADING_BYTES = ItemMemory.ROUND_BYTES / 2;

    /** While space is short, a load for a request brings this part of the usual read-ahead, so that the next requests need none. */
    private static final int AHEAD_SHARE_WHEN_SHORT = 8;

    /** A plan for tidying can pass over a whole index, and loads wait meanwhile. The next plan begins so many times its duration later. */
    private static final int TIDY_PAUSE_FACTOR = 20;

    /** What is known of a queue that was read lately. */
    private static final class Use {
        private long usedNanos;
        private long neededUntilNanos;

        /** The same without searches. What they pass is of no use to their requests, and would add up over all queues. */
        private long allNeededUntilNanos;

        // When its last load for a request began, and when one last ended.
        private long askedNanos;
        private long loadedNanos;

        private long retryAtNanos;
        private int loads;

        Use(long nowNanos) {
            neededUntilNanos = nowNanos;
            allNeededUntilNanos = nowNanos;
            retryAtNanos = nowNanos;
        }

        void need(Backlog.Load load, long nowNanos) {
            loadedNanos = nowNanos;
            neededUntilNanos = nowNanos + NEEDED_NANOS;
            allNeededUntilNanos = load.searches() ? allNeededUntilNanos : neededUntilNanos;
        }

        /** Keeps what is needed now, if a read of one of these ages began during its load or just after: it may be for the same request. */
        void prolong(NavigableSet<Long> readAges, long nowNanos) {
            Long age = readAges.floor(nowNanos - askedNanos);
            if (age == null || age > LONGEST_NEEDED_NANOS || age < nowNanos - loadedNanos - NEEDED_NANOS) {
                return;
            }
            neededUntilNanos = nowNanos - neededUntilNanos < 0 ? nowNanos + NEEDED_NANOS : neededUntilNanos;
            allNeededUntilNanos = nowNanos - allNeededUntilNanos < 0 ? neededUntilNanos : allNeededUntilNanos;
        }
    }

    /** A load in flight. One that hangs counts no longer, so that it holds up its own queue only. */
    private record Flight(long bytes, long sinceNanos) {}

    private final ReplicatedStateMachine state;
    private final ItemMemory budget;
    private final Supplier<OptionalLong> spareDiskBytes;
    private final BooleanSupplier mayRewrite;
    private final ParkedRequests parked;
    private final BooleanSupplier leading;
    private final BiConsumer<Envelope, Consumer<Outcome>> submission;
    private final Executor thread;
    private final Clock clock;
    private final Consumer<Throwable> fault;
    private final AtomicBoolean lookPending = new AtomicBoolean();

    private final Map<Integer, Use> uses = new HashMap<>();

    /** By queue id, oldest first. */
    private final Map<Integer, Backlog.Want> wants = new LinkedHashMap<>();

    private final List<Flight> flights = new ArrayList<>();

    /** Those of {@link #flights} that are still being read for a request. */
    private final List<Flight> awaitedReads = new ArrayList<>();

    /** Loads that nobody waits for, and that have not begun. */
    private final Queue<Backlog.Load> chores = new ArrayDeque<>();

    private boolean spilling;

    /** Whether a spill was due at the last look, and the disk had no space for it. */
    private boolean diskFull;

    /** The same for twice that spill. Searches stop then, while the items that they have passed can still go back to disk. */
    private boolean diskNearlyFull;

    /** While disk and heap are both full, the size of the state from which nothing is loaded. */
    private long loadsEndAtBytes = Long.MAX_VALUE;

    private int tidying;
    private long tidyAtNanos;
    private long tidyAgainAtNanos;
    private long reviewSearchesAtNanos;
    private long windowEndNanos;
    private long windowBytes;

    /** Below this size of the items in the heap, there is nothing to spill. */
    private volatile long lookAtBytes;

    private volatile boolean exhausted;

    /** Whether the last look could spill no waiting items although there were many; only ticks look again then. */
    private volatile boolean exhaustedWaiting;

    /**
     * @param spareDiskBytes how much further chunks may take of the disks; empty while a new leader waits for its followers' reports
     * @param mayRewrite whether there is space to load items that no request waits for
     * @param leading    whether this node orders requests, in a cluster at level 3 or above
     * @param submission orders an envelope before those of clients
     * @param thread     runs one task after the other
     * @param fault      told of a fault in the program, after which the node cannot go on
     */
    Pager(
            ReplicatedStateMachine state,
            ItemMemory budget,
            Supplier<OptionalLong> spareDiskBytes,
            BooleanSupplier mayRewrite,
            ParkedRequests parked,
            BooleanSupplier leading,
            BiConsumer<Envelope, Consumer<Outcome>> submission,
            Executor thread,
            Clock clock,
            Consumer<Throwable> fault) {
        this.state = state;
        this.budget = budget;
        this.spareDiskBytes = spareDiskBytes;
        this.mayRewrite = mayRewrite;
        this.parked = parked;
        this.leading = leading;
        this.submission = submission;
        this.thread = thread;
        this.clock = clock;
        this.fault = fault;
        this.tidyAtNanos = clock.monotonicNanos();
        this.reviewSearchesAtNanos = tidyAtNanos + TIDY_NANOS;
        this.windowEndNanos = tidyAtNanos;
    }

    /** Must be called after each entry that was applied and answered. Does not block. */
    void applied() {
        if (leading.getAsBoolean()) {
            Backlog.Memory memory = state.backlog().memory();
            boolean due =
                    memory.anyWant() || (memory.manyWait() && !exhaustedWaiting) || memory.movableBytes() > lookAtBytes;
            if (due && budget.isUsed(memory) && !lookPending.getAndSet(true)) {
                run(this::look);
            }
        }
    }

    /** Any thread. Parked requests are submitted again, so that none depends on one notice. */
    void tick() {
        run(() -> {
            parked.release(submission);
            long nowNanos = clock.monotonicNanos();
            keepDuringSlowReads(nowNanos);
            look();
            uses.values().removeIf(use -> !isNeeded(use, nowNanos) && nowNanos - use.usedNanos > USED_NANOS);
        });
    }

    /** Has the stalled queues read their chunks again without the usual pause. Any thread. */
    void retryStalled() {
        run(() -> {
            tidyAtNanos = clock.monotonicNanos();
            look();
        });
    }

    /** Returns whether the heap will soon hold less, since items are on their way to disk. Any thread. */
    boolean makesRoom() {
        if (exhausted || !leading.getAsBoolean()) {
            return false;
        }
        Backlog.Memory memory = state.backlog().memory();
        return budget.isUsed(memory)
                && memory.movableBytes() > budget.limitBytes(state.heldBytes(), memory.movableBytes());
    }

    /** Runs a task on the thread of the pager. Any thread. */
    void run(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    fault.accept(e);
                }
            });
        } catch (RejectedExecutionException stopping) {
            // The node closes its connections, so nobody waits.
        }
    }

    private void look() {
        lookPending.set(false);
        Backlog backlog = state.backlog();
        List<Backlog.Want> wanted = backlog.takeWants();
        Backlog.Memory memory = backlog.memory();
        long nowNanos = clock.monotonicNanos();
        if (!leading.getAsBoolean() || !budget.isUsed(memory)) {
            wants.clear();
            chores.clear();
            if (leading.getAsBoolean() && reviewsSearches(nowNanos)) {
                order(backlog.view().searchLimits(Long.MAX_VALUE, Long.MAX_VALUE), applied -> {});
            }
            return;
        }
        wanted.forEach(want -> note(want, nowNanos));
        long movable = memory.movableBytes();
        long limit = budget.limitBytes(state.heldBytes(), movable);
        if (!spilling) {
            spill(memory, limit, nowNanos);
        }
        load(movable, limit, nowNanos);
        if (memory.anyChunk()) {
            tidy(movable, limit, nowNanos);
        } else if (reviewsSearches(nowNanos)) {
            limitSearches(movable, limit);
        }
    }

    /** Returns true every few seconds. A disk that was full before the first spill can have left a limit, also under an earlier leader. */
    private boolean reviewsSearches(long nowNanos) {
        boolean due = nowNanos - reviewSearchesAtNanos >= 0;
        reviewSearchesAtNanos = due ? nowNanos + TIDY_NANOS : reviewSearchesAtNanos;
        return due;
    }

    private void note(Backlog.Want want, long nowNanos) {
        Use use = uses.computeIfAbsent(want.queueId(), id -> new Use(nowNanos));
        use.usedNanos = nowNanos;
        // A request that waits for ids is not pushed aside by consumers.
        wants.merge(
                want.queueId(),
                want,
                (old, next) -> old.ids().isEmpty()
                                && (!next.ids().isEmpty() || next.count() > old.count() || next.place() > old.place())
                        ? next
                        : old);
    }

    // ---- to disk

    private void spill(Backlog.Memory memory, long limit, long nowNanos) {
        long movable = memory.movableBytes();
        boolean tight = movable > limit;
        long step = Math.max(2L * budget.chunkBytes(), 1);
        List<byte[]> commands = List.of();
        boolean due = tight || memory.manyWait() || (memory.anyChunk() && movable > lookAtBytes);
        OptionalLong spare = due ? spareDiskBytes.get() : OptionalLong.of(Long.MAX_VALUE);
        if (spare.isEmpty()) {
            // A spill that the quorum cannot store would block the log. The next tick looks again.
            return;
        }
        // All or nothing: no snapshot fits such a disk either, and a part of the items would take the space that the
        // log needs to drain them.
        diskFull = spare.getAsLong() < movable;
        diskNearlyFull = spare.getAsLong() < 2 * movable;
        if (diskFull) {
            lookAtBytes = movable + step;
        } else if (due) {
            long ahead = budget.aheadBytes(limit, uses.size());
            commands = state.backlog()
                    .view()
                    .spills(
                            tight ? movable - limit * 3 / 4 : 0,
                            ItemMemory.ROUND_BYTES,
                            budget.chunkBytes(),
                            queueId -> keptBytes(uses.get(queueId), ahead, nowNanos),
                            queueId -> keepsList(uses.get(queueId), nowNanos));
            lookAtBytes = movable + step;
        } else {
            lookAtBytes = memory.anyChunk() ? Math.min(lookAtBytes, movable + step) : limit;
        }
        lookAtBytes = tight ? lookAtBytes : Math.min(lookAtBytes, limit);
        exhausted = tight
                && commands.isEmpty()
                && (diskFull || uses.values().stream().noneMatch(use -> isNeeded(use, nowNanos)));
        exhaustedWaiting = memory.manyWait() && commands.isEmpty();
        if (memory.manyWait() || (tight && (diskNearlyFull || budget.isInReserve(state.heldBytes() - movable)))) {
            limitSearches(movable, limit);
        }
        if (!commands.isEmpty()) {
            spilling = true;
            order(commands, applied -> {
                spilling = false;
                if (applied) {
                    // Until a round finds nothing: a tail that is left would keep the arrays of all that follows it.
                    lookAtBytes = 0;
                    look();
                }
            });
        }
    }

    /** A search adds index entries without a request, so admission cannot bound it. */
    private void limitSearches(long movable, long limit) {
        order(
                state.backlog()
                        .view()
                        .searchLimits(
                                budget.searchLimit(state.heldBytes() - movable),
                                diskNearlyFull ? limit : Long.MAX_VALUE),
                applied -> {});
    }

    /** A request can need several loads. If the first went back to disk while the next is read, they would take turns for ever. */
    private void keepDuringSlowReads(long nowNanos) {
        NavigableSet<Long> ages = new TreeSet<>();
        awaitedReads.forEach(read -> ages.add(nowNanos - read.sinceNanos()));
        ages.headSet(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS)).clear();
        if (!ages.isEmpty()) {
            long movable = state.backlog().memory().movableBytes();
            if (!isCrowded(movable, budget.limitBytes(state.heldBytes(), movable))) {
                uses.values().forEach(use -> use.prolong(ages, nowNanos));
            }
        }
    }

    private static boolean isNeeded(Use use, long nowNanos) {
        return use.loads > 0 || nowNanos - use.neededUntilNanos < 0;
    }

    private static long keptBytes(@Nullable Use use, long aheadBytes, long nowNanos) {
        if (use == null) {
            return 0;
        }
        return nowNanos - use.allNeededUntilNanos < 0 ? Backlog.KEEP_ALL : 2 * aheadBytes;
    }

    private static boolean keepsList(@Nullable Use use, long nowNanos) {
        return use != null && nowNanos - use.neededUntilNanos < 0;
    }

    // ---- back into the heap

    private void load(long movable, long limit, long nowNanos) {
        long heldBytes = state.heldBytes();
        // Without spills, only consumers free the heap. It may be full of items that they cannot have yet, so loads may
        // add a little.
        loadsEndAtBytes = diskFull && heldBytes >= budget.heap().secondLimitBytes()
                ? Math.min(loadsEndAtBytes, heldBytes + MOST_LOADING_BYTES)
                : Long.MAX_VALUE;
        if (wants.isEmpty()) {
            return;
        }
        if (nowNanos - windowEndNanos >= 0) {
            windowEndNanos = nowNanos + NEEDED_NANOS;
            windowBytes = 0;
        }
        // A heap that is too full gets no more in a while than can go back to disk meanwhile.
        boolean crowded = isCrowded(movable, limit);
        boolean onlyForRequests = movable > limit || !mayRewrite.getAsBoolean();
        long ahead = budget.aheadBytes(limit, uses.size()) / (onlyForRequests ? AHEAD_SHARE_WHEN_SHORT : 1);
        Backlog.View view = state.backlog().view();
        for (Backlog.Want want : List.copyOf(wants.values())) {
            if (loadingBytes(nowNanos) >= Math.min(MOST_LOADING_BYTES, loadsEndAtBytes - heldBytes)
                    || (crowded && windowBytes >= MOST_LOADING_BYTES)) {
                return;
            }
            wants.remove(want.queueId());
            if (want.count() == Backlog.Want.OF_TASK && onlyForRequests) {
                continue;
            }
            Use use = uses.computeIfAbsent(want.queueId(), id -> new Use(nowNanos));
            if (use.loads == 0 && nowNanos - use.retryAtNanos >= 0) {
                view.load(want, onlyForRequests && !want.isUrgent() ? 0 : ahead)
                        .forEach(load -> start(load, use, want.isUrgent(), nowNanos));
            }
        }
    }

    private long loadingBytes(long nowNanos) {
        long bytes = 0;
        for (Flight flight : flights) {
            bytes += nowNanos - flight.sinceNanos() < RETRY_NANOS ? flight.bytes() : 0;
        }
        return bytes;
    }

    private void start(Backlog.Load load, Use use, boolean urgent, long nowNanos) {
        Flight flight = new Flight(load.bytes(), nowNanos);
        flights.add(flight);
        windowBytes += load.bytes();
        use.loads++;
        if (urgent) {
            awaitedReads.add(flight);
            use.askedNanos = nowNanos;
        }
        read(load, loaded -> {
            long readNanos = clock.monotonicNanos();
            use.retryAtNanos = loaded.whole() ? readNanos : readNanos + RETRY_NANOS;
            if (urgent) {
                awaitedReads.remove(flight);
                use.need(load, readNanos);
            }
            order(loaded.commands(), applied -> {
                flights.remove(flight);
                use.loads--;
                if (urgent) {
                    use.need(load, clock.monotonicNanos());
                }
                parked.release(submission);
                look();
            });
            if (urgent && !loaded.commands().isEmpty()) {
                // Directly behind the load, or later requests would take its items.
                parked.release(submission);
            }
        });
    }

    private void tidy(long movable, long limit, long nowNanos) {
        if (chores.isEmpty() && tidying == 0 && nowNanos - tidyAtNanos >= 0) {
            // A spill will soon make the space that this round lacks, also if requests need the items just now.
            tidyAtNanos = nowNanos + (!exhausted && movable > limit ? NEEDED_NANOS : TIDY_NANOS);
            long mostBytes = movable <= limit ? Math.min(MOST_LOADING_BYTES, limit / 4) : 0;
            long spare = spareDiskBytes.get().orElse(0);
            // Tidying frees chunks only with the next snapshot, and writes its items twice before.
            mostBytes = Math.min(mostBytes, Math.max(0, spare - state.heldBytes()) / 2);
            boolean roomy = spare > ROOMY_DISK_IN_LIMITS * limit;
            long begunNanos = clock.monotonicNanos();
            chores.addAll(state.backlog()
                    .view()
                    .tidy(
                            mostBytes,
                            budget.chunkBytes(),
                            budget.mostReferences(),
                            id -> roomy && uses.containsKey(id),
                            mayRewrite.getAsBoolean() || budget.isShort(state.heldBytes() - movable)));
            tidyAgainAtNanos =
                    nowNanos + Math.min(TIDY_NANOS, TIDY_PAUSE_FACTOR * (clock.monotonicNanos() - begunNanos));
            limitSearches(movable, limit);
        }
        while (!chores.isEmpty() && !isCrowded(movable, limit) && loadingBytes(nowNanos) < MOST_LOADING_BYTES / 2) {
            Backlog.Load load = chores.remove();
            Flight flight = new Flight(load.bytes(), nowNanos);
            flights.add(flight);
            tidying++;
            read(
                    load,
                    loaded -> order(loaded.commands(), applied -> {
                        flights.remove(flight);
                        tidying--;
                        // There may be more.
                        tidyAtNanos = applied && loaded.whole() ? tidyAgainAtNanos : tidyAtNanos;
                    }));
        }
    }

    private static boolean isCrowded(long movable, long limit) {
        return movable > limit + ItemMemory.ROUND_BYTES;
    }

    /** Calls {@code then} on this thread. */
    private void read(Backlog.Load load, Consumer<Backlog.Loaded> then) {
        var unused = load.read().get().whenComplete((loaded, failure) -> {
            if (failure == null) {
                run(() -> then.accept(loaded));
            } else {
                fault.accept(failure);
            }
        });
    }

    /** Orders commands, and tells on this thread whether all were applied. */
    private void order(List<byte[]> commands, Consumer<Boolean> then) {
        AtomicInteger open = new AtomicInteger(commands.size());
        AtomicBoolean allApplied = new AtomicBoolean(true);
        for (byte[] command : commands) {
            submission.accept(Envelope.backlog(command), outcome -> {
                if (!(outcome instanceof Outcome.Applied)) {
                    allApplied.set(false);
                }
                if (outcome instanceof Outcome.Rejected refusal
                        && refusal.position().isPresent()) {
                    fault.accept(new IllegalStateException(refusal.hint()));
                }
                if (open.decrementAndGet() == 0) {
                    run(() -> then.accept(allApplied.get()));
                }
            });
        }
        if (commands.isEmpty()) {
            run(() -> then.accept(false));
        }
    }
}
