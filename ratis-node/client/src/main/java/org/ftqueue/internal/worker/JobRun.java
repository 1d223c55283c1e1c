package org.ftqueue.internal.worker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.connection.ClientLog;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.PushedCall;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * The handler's side of one delivery. It owns the output that the cluster does not have yet, the steps, the effects of once, and whether
 * the run may go on; {@code HeldItem} has the states of its lease. For FTQueue's own libraries, not for applications. Thread-safe.
 */
public final class JobRun {
    private static final ClientLog LOG = new ClientLog("org.ftqueue.client.Worker");
    private static final long POLL_MILLIS = 20;
    private static final int POLLS_UNTIL_WARNING = 500;

    /** The part whose function runs on this thread. */
    private static final ThreadLocal<Part> WRITING = new ThreadLocal<>();

    private final WorkItem item;
    private final ExpiredLeases expired;
    private final JobStates states;
    private final PendingOutput output = new PendingOutput();
    private final JobSteps steps;
    private final JobCalls calls;
    /** Held while a part is open. */
    private final ReentrantLock effects = new ReentrantLock(true);

    /** By their identities. */
    private final Map<Object, PendingOutput.Scope> keptParts = new HashMap<>();

    /** What each further checkpoint, step and effect throws. */
    private final AtomicReference<@Nullable Throwable> ending = new AtomicReference<>();

    private volatile boolean interrupted;
    private volatile boolean keepsJob;
    private volatile boolean untilEmpty;
    private volatile RunPolicy policy = RunPolicy.OF_A_WORKER;
    private volatile @Nullable Part open;
    private volatile BooleanSupplier inFrameworkTransaction = () -> false;
    private int skipped;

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

    public JobRun(WorkItem item, Requests client, Checkpoints delivered, ExpiredLeases expired) {
        this.item = item;
        this.expired = expired;
        this.states = new JobStates(client);
        this.steps = new JobSteps(item, output, delivered);
        this.calls = new JobCalls(item, client);
    }

    ExpiredLeases expiredLeases() {
        return expired;
    }

    /** Returns the run that has this item. */
    public static JobRun of(WorkItem item) {
        return item.run();
    }

    /** Returns a reader that outlasts this run. */
    public JobStates states() {
        return states;
    }

    public PendingOutput output() {
        return output;
    }

    public JobSteps steps() {
        return steps;
    }

    JobCalls calls() {
        return calls;
    }

    /** To be called before the handler starts. */
    void heldBy(JobSteps.Holder worker, boolean endsWhenEmpty) {
        steps.heldBy(worker);
        untilEmpty = endsWhenEmpty;
    }

    /** Returns whether the worker ends when its queues are empty, and so would miss a job that is still in the outbox. */
    public boolean endsWhenEmpty() {
        return untilEmpty;
    }

    /** Returns false in a sequencer group, where idempotency keys repeat. */
    public boolean hasReliableKey() {
        return item.takenAt().isPresent();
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

    public boolean isKept() {
        return keepsJob;
    }

    public RunPolicy policy() {
        return policy;
    }

    /** Forgets the output that a crash would lose, so that the handler can be called again, under this policy. */
    public synchronized void restart(RunPolicy next) {
        policy = next;
        keptParts.clear();
        calls.forgetWith(() -> {});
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

    public void setPolicy(RunPolicy next) {
        policy = next;
    }

    void interrupt() {
        interrupted = true;
    }

    public boolean wasInterrupted() {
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
        if (calls.skipped() > 0) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "item " + item.id() + " has skipped " + calls.skipped()
                            + " of its pushes, which an earlier run had stored");
        }
    }

    // ---- pushes

    /**
     * Stores a push at once, unless an earlier run of the job has made an equal call. Blocks, and throws the client's exceptions.
     *
     * @param call decides which calls are equal, apart from its due time
     * @param sent the same with what a library adds, such as a trace context
     */
    public PushedCall pushRemembered(QueueCommand.Push call, QueueCommand.Push sent) {
        return calls.push("", call, sent);
    }

    /**
     * Writes a push or a command for a batch to the outbox, if this thread is in the transaction of a once. Returns false otherwise.
     * Blocks, and throws as {@link WorkItem#push(QueueCommand.Push)}.
     */
    public boolean pushInOnce(QueueCommand command) {
        Part part = open;
        return part != null && part.isCurrent.getAsBoolean() && writeRow(command);
    }

    /** As {@link #pushInOnce}, also from inside a further transaction. */
    public boolean writeRow(QueueCommand command) {
        Part part = open;
        return part != null && output.isRecording(output.scope()) && part.write(command);
    }

    /** Throws {@link IllegalStateException} if the command pushes, and this thread runs the function of a once. */
    public static void refusePushInOnce(QueueCommand command) {
        if (WRITING.get() != null
                && QueueOps.steps(command).stream()
                        .map(QueueOps::unwrapped)
                        .anyMatch(QueueCommand.Push.class::isInstance)) {
            throw new IllegalStateException("a push through the client inside once would stay after a rollback, and a"
                    + " retry would repeat it; call item.push, or push after once");
        }
    }

    /** Returns the JSON text of a checkpoint of FTQueue's own; empty if it is not stored. */
    public Optional<String> reserved(String name) {
        return Optional.ofNullable(steps.storedValue(name));
    }

    /** Stores a checkpoint of FTQueue's own together with these commands. Blocks and throws as {@link WorkItem#checkpoint}. */
    public void storeReserved(String name, String json, List<QueueCommand> commands) {
        steps.saveReserved(name, json, commands);
    }

    // ---- effects

    /** Makes checkpoints and steps throw while this test finds a database transaction on the caller's thread. */
    public void refuseCheckpointsWhile(BooleanSupplier inTransaction) {
        inFrameworkTransaction = inTransaction;
    }

    boolean isInTransaction() {
        return inFrameworkTransaction.getAsBoolean();
    }

    boolean hasEffectRunning() {
        return effects.isLocked();
    }

    /**
     * Begins to record what this thread and its helpers add to the item. Waits for the part of another thread. Returns empty inside a part.
     *
     * @param identity equal for parts that do the same work, with the same text in each run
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

    public boolean bypassesGate() {
        Part part = open;
        return part != null && !part.gated && output.isRecording(output.scope());
    }

    /**
     * One call of once. Its pushes go to the outbox between {@link #beginWrites} and {@link #endWrites}; later ones of its thread come
     * from the hooks of its transaction. Confined to the thread that has begun it, but for the writes of its helpers.
     */
    public final class Part implements AutoCloseable {
        private final Object identity;
        private final boolean gated;
        private final PendingOutput.@Nullable Scope keptIn;
        private final PendingOutput.Mark before;

        /** Guards the rest, and the connection. No monitor, since a virtual thread waits for the database with it. */
        private final ReentrantLock writing = new ReentrantLock();

        private final Set<Label> openBatches = new HashSet<>();
        private @Nullable Consumer<QueueCommand> outbox;
        private volatile BooleanSupplier isCurrent = () -> false;
        private long firstOfHooks = Long.MAX_VALUE;
        private boolean kept;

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

        /**
         * Notes that the function begins.
         *
         * @param rows inserts a command in the function's transaction
         * @param inTransaction whether that is the innermost transaction of the calling thread
         */
        public void beginWrites(Consumer<QueueCommand> rows, BooleanSupplier inTransaction) {
            outbox = rows;
            isCurrent = inTransaction;
            WRITING.set(this);
        }

        /** Notes that the transaction takes no more rows. Waits for the INSERT of a helper. May be repeated. */
        public void endWrites() {
            writing.lock();
            try {
                if (outbox != null) {
                    outbox = null;
                    WRITING.remove();
                    firstOfHooks = output.nextNumber();
                }
            } finally {
                writing.unlock();
            }
        }

        private boolean write(QueueCommand command) {
            writing.lock();
            try {
                if (outbox == null) {
                    return false;
                }
                BatchOrder.requireInOnce(command, openBatches, output::commands);
                outbox.accept(
                        command instanceof QueueCommand.Push push
                                ? TraceContext.passOn(item.attributes(), push)
                                : command);
                if (command instanceof QueueCommand.OpenBatch opened) {
                    openBatches.add(opened.batch().name());
                } else if (command instanceof QueueCommand.CloseBatch closed) {
                    openBatches.remove(closed.name());
                }
                output.noteRecorded();
                return true;
            } finally {
                writing.unlock();
            }
        }

        /** Returns the result that the function has set. */
        public Optional<byte[]> result() {
            return output.resultSince(before);
        }

        /** Sets the result that the function has set in an earlier run. */
        public void restoreResult(byte[] stored) {
            output.setResult(stored);
        }

        /** Lets {@link #close} send these commands as it sends those of hooks, and before them. For a test kit. */
        public void sendAtClose(List<QueueCommand> committed) {
            output.insertBefore(firstOfHooks, committed);
        }

        /** Notes the commit. Its listeners may begin another part. */
        public void keep() {
            endWrites();
            synchronized (JobRun.this) {
                keptParts.put(identity, before.scope());
                skipped += firstOfHooks == Long.MAX_VALUE ? 1 : 0;
            }
            kept = true;
            end();
        }

        /** Drops the result unless {@link #keep} was called, and sends the pushes of hooks. Blocks, also during an outage. */
        @Override
        public void close() {
            if (!kept) {
                endWrites();
                end();
            }
            Thread thread = Thread.currentThread();
            for (PendingOutput.Entry entry : output.entries(
                    each -> each.number() >= firstOfHooks && each.author().equals(thread))) {
                if (!sendOfHook(entry.command())) {
                    return;
                }
                output.remove(each -> each.number() == entry.number());
            }
        }

        /** Returns false at a refusal. A retry skips the hook, so its push then waits with the run's output. */
        private boolean sendOfHook(QueueCommand command) {
            while (true) {
                try {
                    if (command instanceof QueueCommand.Push push) {
                        calls.push(identity.toString(), push, TraceContext.passOn(item.attributes(), push));
                    } else {
                        states.execute(command);
                    }
                    return true;
                } catch (RejectedException refused) {
                    ClientLog.warn(
                            "a push after the commit of once is refused, so it goes with the next checkpoint or the"
                                    + " acknowledgement of item " + item.id() + ": " + refused.getMessage());
                    return false;
                } catch (UnavailableException | OutcomeUnknownException outage) {
                    if (interrupted || states.isClosed()) {
                        throw outage;
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
                }
            }
        }

        private void end() {
            output.endRecording(before, kept);
            open = null;
            effects.unlock();
        }
    }
}
