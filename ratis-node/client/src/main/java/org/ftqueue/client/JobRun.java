package org.ftqueue.client;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SentReport;
import org.ftqueue.env.Randomness;
import org.ftqueue.wire.OneLine;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * The handler's side of one delivery. It owns the output that the cluster does not have yet, the steps, the effects of once, and whether
 * the run may go on; {@code HeldItem} has the states of its lease. For FTQueue's own libraries, not for applications. Thread-safe.
 */
public final class JobRun {
    /** Serials stay exact in the JSON of every language. */
    private static final int SERIAL_BITS = 52;

    private static final ClientLog LOG = new ClientLog("org.ftqueue.client.Worker");
    private static final int MOST_NAMED = 100;
    private static final long POLL_MILLIS = 20;
    private static final int POLLS_UNTIL_WARNING = 500;
    private static volatile Consumer<WorkItem> atStart = item -> {};

    private final WorkItem item;
    private final JobStates states;
    private final PendingOutput output = new PendingOutput();
    private final JobSteps steps;
    private final HookPushes ofHooks;
    /** Held while a part is open. */
    private final ReentrantLock effects = new ReentrantLock(true);

    /** By their identities, and by the serials of the commands that they replay. */
    private final Map<Object, PendingOutput.Scope> keptParts = new HashMap<>();

    /** The names of earlier effects whose pushes only a further call can send. */
    private final Map<Object, String> awaitingCall = new LinkedHashMap<>();

    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();
    /** What each further checkpoint, step and effect throws. */
    private final AtomicReference<@Nullable Throwable> ending = new AtomicReference<>();

    private volatile boolean interrupted;
    private volatile boolean keepsJob;
    private volatile RunPolicy policy = RunPolicy.OF_A_WORKER;
    private volatile @Nullable Part open;
    private volatile BooleanSupplier inFrameworkTransaction = () -> false;
    /** 0 until the run needs one. */
    private long lastSerial;

    private int skipped;

    /**
     * What a handler adds to its acknowledgement: pushes and the commands of batches, in their order, and a result.
     *
     * @param serial by which the item or the cluster remembers that these commands are stored; 0 without commands
     */
    public record Output(List<QueueCommand> commands, Optional<byte[]> result, long serial) {
        /** Returns the commands after their {@link SendOnce}. */
        public List<QueueCommand> guarded(boolean late) {
            return Stream.concat(Stream.of(new SendOnce(serial, commands.size(), late)), commands.stream())
                    .toList();
        }
    }

    /**
     * The output of an effect, in two parts.
     *
     * @param replayed for a later call of the same effect
     * @param owed must reach the cluster whether or not there is such a call
     */
    public record Split(Output replayed, Optional<Output> owed) {}

    /**
     * What the gate of {@link WorkItem#passResultsThrough} gets.
     *
     * @param dropped for a gate that will not run it; from then on it no longer counts towards the limits of the run
     */
    public record GatedChange(Runnable change, Runnable dropped) implements Runnable {
        @Override
        public void run() {
            change.run();
        }
    }

    JobRun(WorkItem item, Requests client, Checkpoints delivered) {
        this.item = item;
        this.states = new JobStates(client);
        this.steps = new JobSteps(item, output, delivered);
        this.ofHooks = new HookPushes(item);
    }

    /** Returns the run that has this item. */
    public static JobRun of(WorkItem item) {
        return item.run();
    }

    /** Sets what all workers outside a test kit call before each handler, on its thread. */
    public static void beginEachWith(Consumer<WorkItem> action) {
        atStart = action;
    }

    static WorkHandler afterItsBeginning(WorkHandler handler) {
        return item -> {
            atStart.accept(item);
            handler.handle(item);
            item.run().warnOfUncalled();
        };
    }

    /** Returns a reader that outlasts this run. */
    public JobStates states() {
        return states;
    }

    PendingOutput output() {
        return output;
    }

    JobSteps steps() {
        return steps;
    }

    HookPushes ofHooks() {
        return ofHooks;
    }

    /** Returns false in a sequencer group, where idempotency keys repeat. */
    public boolean hasReliableKey() {
        return item.takenAt().isPresent();
    }

    /** Returns when this run began, in milliseconds since 1970 by the cluster's clock; 0 without a {@link #hasReliableKey reliable key}. */
    public long takenMillis() {
        return item.takenAt().map(Instant::toEpochMilli).orElse(0L);
    }

    /** Returns false if it is certain that the job has not run before, also not before a restore of this cluster. */
    public boolean mayBeRepeat(SentReport cluster) {
        Lease lease = item.lease();
        return lease.delivery() > 1
                || item.id().queueId() != lease.queueId()
                || item.id().number() != lease.item()
                || item.id().era() != cluster.era();
    }

    /** Returns the label of the queue that the job came from. */
    public Label queue() {
        return item.queueLabel();
    }

    /** Lets the acknowledgement ask that the job is kept, as a result does. */
    public void keepJob() {
        keepsJob = true;
    }

    boolean isKept() {
        return keepsJob;
    }

    public RunPolicy policy() {
        return policy;
    }

    /** Forgets the output that a crash would lose, so that the handler can be called again, under this policy. */
    synchronized void restart(RunPolicy next) {
        policy = next;
        keptParts.clear();
        attachments.clear();
        output.begin();
        steps.forgetNames();
    }

    // ---- its end

    /** Returns what a log says after the name of a cancelled job. It is a warning for a job with a group. */
    public String cancellation() {
        return " was cancelled"
                + item.group()
                        .map(group -> " while it ran, so the next job of group '" + group + "' may have run beside it")
                        .orElse("");
    }

    void setPolicy(RunPolicy next) {
        policy = next;
    }

    void interrupt() {
        interrupted = true;
    }

    boolean wasInterrupted() {
        return interrupted;
    }

    /** Makes each further checkpoint, step and effect throw this unchecked exception or error, unless the run has ended before. */
    void end(Throwable why) {
        ending.compareAndSet(null, why);
    }

    void throwIfEnded() {
        Throwable why = ending.get();
        if (why instanceof Error error) {
            throw error;
        } else if (why != null) {
            throw (RuntimeException) why;
        }
    }

    /** Notes that the handler has returned or thrown. */
    synchronized void close() {
        output.close();
        if (skipped > 0) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "item " + item.id() + " has skipped " + skipped
                            + " of its calls of once, whose effects had committed before");
        }
    }

    // ---- effects

    /** Makes checkpoints and steps throw while this test finds a database transaction on the caller's thread. */
    public void refuseCheckpointsWhile(BooleanSupplier inTransaction) {
        inFrameworkTransaction = inTransaction;
    }

    boolean isInTransaction() {
        return inFrameworkTransaction.getAsBoolean();
    }

    boolean hasEffectOnThisThread() {
        return effects.isHeldByCurrentThread();
    }

    boolean hasEffectRunning() {
        return effects.isLocked();
    }

    /** Returns the state of this type that another module keeps for the run. Thread-safe. */
    public <T> T attachment(Class<T> type, Supplier<T> first) {
        return type.cast(attachments.computeIfAbsent(type, absent -> first.get()));
    }

    /** Adds what an earlier run owes. Blocks while the owed commands fill more than one request, and throws as a checkpoint. */
    public void adopt(Output owed) {
        output.adopt(owed.guarded(true));
        steps.boundOwed(owed.guarded(true));
    }

    /** Adds what has committed during this run: in an overlapping run, or with a lost answer. Blocks and throws as {@link #adopt}. */
    public void adoptLate(Output owed) {
        output.adoptLate(owed.guarded(true));
        steps.boundOwed(owed.guarded(true));
    }

    /** Notes the output in the own row of an earlier effect. {@code identity} is as for {@link #record}, or the serial. */
    public void expectCall(Object identity, String name, Output stored) {
        if (stored.commands().stream().anyMatch(QueueCommand.Push.class::isInstance)
                && !steps.sentSerials().contains(stored.serial())) {
            synchronized (this) {
                awaitingCall.put(identity, name);
            }
        }
    }

    private synchronized void warnOfUncalled() {
        awaitingCall.keySet().removeIf(keptParts::containsKey);
        if (!awaitingCall.isEmpty()) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "job " + item.idempotencyKey() + " may end without the pushes of " + awaitingCall.size()
                            + " earlier calls of once from before level 7, which it has not made again; push those that are missing: "
                            + awaitingCall.values().stream()
                                    .limit(MOST_NAMED)
                                    .map(OneLine::of)
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** Runs may overlap, and jobs may share an output, so each run begins at a random number. */
    private synchronized long nextSerial() {
        if (lastSerial == 0) {
            lastSerial = Randomness.system().bits64() >>> (Long.SIZE - SERIAL_BITS);
        }
        return ++lastSerial;
    }

    /**
     * Begins to record what this thread and its helpers add to the item. Waits for the part of another thread. Returns empty inside a part.
     *
     * @param identity equal for parts that do the same work
     * @param gated whether the gate of {@link WorkItem#passResultsThrough} still applies
     * @throws JobInterruptedError if the worker has interrupted the handler, or the run has ended
     */
    public Optional<Part> record(Object identity, boolean gated) {
        if (effects.isHeldByCurrentThread()) {
            return Optional.empty();
        }
        if (output.isClosed() && !interrupted) {
            // The task's future is rarely read.
            String line = "a once of item " + item.id()
                    + " is refused, since its handler has ended; a handler must wait for its tasks";
            LOG.log(System.Logger.Level.ERROR, line);
            throw new IllegalStateException(line);
        } else if (!output.noteOwnEffects()) {
            ClientLog.warn("a push of item " + item.id()
                    + " was taken for a part of another thread's once, so it can be lost or repeated;"
                    + " on several threads, push inside once or inside a step");
        }
        awaitTurn();
        try {
            synchronized (this) {
                Part part = new Part(identity, gated, keptParts.get(identity), output.mark());
                open = part;
                return Optional.of(part);
            }
        } catch (IllegalStateException besideSeveralSteps) {
            effects.unlock();
            throw besideSeveralSteps;
        }
    }

    /** The worker interrupts only the handler's own thread, so the others poll. */
    private void awaitTurn() {
        boolean flagged = false;
        Part holder = null;
        int polls = 0;
        try {
            while (true) {
                throwIfEnded();
                steps.failIfInterrupted();
                polls = Objects.equals(holder, open) ? polls + 1 : 0;
                holder = open;
                if (polls == POLLS_UNTIL_WARNING) {
                    ClientLog.warn(
                            "a once of item " + item.id()
                                    + " waits for another of its job; if that one waits for this thread, both last until the timeout");
                }
                try {
                    if (effects.tryLock(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                        if (!interrupted && ending.get() == null) {
                            return;
                        }
                        effects.unlock();
                    }
                } catch (InterruptedException e) {
                    flagged = true;
                }
            }
        } finally {
            if (flagged) {
                Thread.currentThread().interrupt();
            }
        }
    }

    boolean bypassesGate() {
        Part part = open;
        return part != null && !part.gated && output.isRecording(output.scope());
    }

    /** A recording. Closing it drops its output, unless {@link #keep} was called. Confined to the thread that has begun it. */
    public final class Part implements AutoCloseable {
        private final Object identity;
        private final boolean gated;
        private final PendingOutput.@Nullable Scope keptIn;
        private final PendingOutput.Mark before;
        private Output replayed = new Output(List.of(), Optional.empty(), 0);
        private List<QueueCommand> owed = List.of();
        private boolean called;
        private boolean kept;

        /** What this thread adds from this entry on, until the part is closed, comes from the hooks of its commit. */
        private long firstOfHooks = Long.MAX_VALUE;

        private Part(Object identity, boolean gated, PendingOutput.@Nullable Scope keptIn, PendingOutput.Mark before) {
            this.identity = identity;
            this.gated = gated;
            this.keptIn = keptIn;
            this.before = before;
        }

        /** Returns whether this run has kept a part with the same identity before. */
        public boolean isRepeated() {
            return keptIn != null;
        }

        /** Returns whether that part was in a step that has thrown, and may therefore run again. */
        public boolean isRetried() {
            return keptIn != null && keptIn.hasFailed();
        }

        /** Returns an action that drops what this thread adds from now on. */
        public Runnable savepoint() {
            return output.savepoint();
        }

        /** Returns what was added, for a replay. Throws {@link IllegalArgumentException} if no acknowledgement can carry it. */
        public Output output() {
            return split(false, false).replayed();
        }

        /**
         * Returns what was added; once for each part. Throws {@link IllegalArgumentException} if no request can carry it.
         *
         * @param owes whether the cluster knows {@link SendOnce}
         * @param shared whether other jobs replay the commands too
         */
        public Split split(boolean owes, boolean shared) {
            called = true;
            firstOfHooks = output.nextNumber();
            List<QueueCommand> recorded = MergedPushes.of(output.takeRecorded());
            List<QueueCommand> staying = recorded.isEmpty() ? List.of() : output.commandsBesideRecording();
            // Such a close must wait for members that only a run can send.
            Map<Boolean, List<QueueCommand>> byWaiting = recorded.stream()
                    .collect(Collectors.partitioningBy(command -> BatchOrder.closesEarly(command, staying)));
            List<QueueCommand> waiting = byWaiting.getOrDefault(true, List.of());
            List<QueueCommand> free = BatchOrder.withTheirOpens(byWaiting.getOrDefault(false, List.of()), staying);
            if (!owes || free.isEmpty() || (shared && !waiting.isEmpty()) || !fitsWithGuard(free)) {
                replayed = forReplay(recorded, staying);
                return new Split(replayed, Optional.empty());
            }
            replayed = forReplay(waiting, List.of());
            // A sweep does not know the item's trace.
            List<QueueCommand> traced =
                    QueueOps.steps(TraceContext.passOn(item.attributes(), new QueueCommand.Transaction(free)));
            Output debt = new Output(
                    traced.equals(free) || fitsWithGuard(traced) ? traced : free,
                    Optional.empty(),
                    states.nextSerial());
            owed = debt.guarded(false);
            return new Split(
                    shared ? new Output(recorded, replayed.result(), nextSerial()) : replayed, Optional.of(debt));
        }

        private boolean fitsWithGuard(List<QueueCommand> commands) {
            return MergedPushes.countFitting(List.of(new Output(commands, Optional.empty(), 1).guarded(false))) == 1;
        }

        private Output forReplay(List<QueueCommand> commands, List<QueueCommand> earlier) {
            MergedPushes.requireSendable(item.acknowledgement(
                    Stream.concat(earlier.stream(), commands.stream()).toList()));
            return new Output(commands, output.resultSince(before), commands.isEmpty() ? 0 : nextSerial());
        }

        /** Adds the output of an earlier run, without the commands if a checkpoint has stored them. */
        public void replay(Output stored) {
            stored.result().ifPresent(output::setResult);
            if (!stored.commands().isEmpty() && !steps.sentSerials().contains(stored.serial())) {
                replayed = stored;
            }
        }

        /** Ends the recording, and leaves its output with the item. The listeners of its commit may begin another. */
        public void keep() {
            synchronized (JobRun.this) {
                keptParts.put(identity, before.scope());
                if (replayed.serial() != 0) {
                    keptParts.put(replayed.serial(), before.scope());
                }
                skipped += called ? 0 : 1;
                owed = isRepeated() ? owed : policy.owedBy(identity, owed);
                output.bind(before, List.of(new Output(owed, Optional.empty(), 0), replayed));
            }
            kept = true;
            end();
        }

        /** Blocks and throws as {@link #adopt}. */
        @Override
        public void close() {
            if (!kept) {
                // The split has taken the effect's own commands, and the commit may have happened.
                if (output.reset(before) && called) {
                    ofHooks.reportLoss();
                }
                end();
                return;
            }
            // In the order in which keep takes the two monitors.
            synchronized (JobRun.this) {
                output.commitSince(firstOfHooks, () -> ofHooks.add(nextSerial()));
            }
            if (!owed.isEmpty()) {
                steps.boundOwed(owed);
            }
        }

        private void end() {
            open = null;
            effects.unlock();
        }
    }
}
