package org.ftqueue.client;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.connection.ClientLog;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.worker.Handover;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.MergedPushes;
import org.ftqueue.internal.worker.PendingOutput;
import org.ftqueue.internal.worker.TraceContext;
import org.jspecify.annotations.Nullable;

/** An item that a {@link WorkHandler} has, and what comes of it. */
public final class WorkItem {
    private final Lease lease;
    private final QueuedItem record;
    private final JobRun run;

    private volatile Executor resultGate = Runnable::run;

    /** The group for results that name none. */
    private volatile Optional<Label> inherited = Optional.empty();

    private volatile Optional<GroupHold> hold = Optional.empty();

    /** @hidden */
    public WorkItem(TakenItem taken, Requests client) {
        this.run = new JobRun(this, client, taken.item().saved(), taken.expired());
        this.lease = taken.lease();
        this.record = taken.item();
    }

    /**
     * Returns the id, which is the same in each delivery. A new cluster gives the same ids again, so
     * recognise a repeated job by its {@link #idempotencyKey}.
     */
    public ItemId id() {
        return record.id();
    }

    /** Returns the {@link QueuedItem#idempotencyKey}. */
    public String idempotencyKey() {
        return id().idempotencyKey(pushedAt());
    }

    /** Returns when it was first pushed, up to a second early; empty if its cluster stored no times then. */
    public Optional<Instant> pushedAt() {
        return record.pushedAt();
    }

    /** Returns the queue that it came from, by label. */
    public QueueRef queue() {
        return QueueRef.of(record.queue());
    }

    /** @hidden */
    public Label queueLabel() {
        return record.queue();
    }

    /** Returns the attributes of its push, in the order of their names. Immutable. */
    public Map<String, String> attributes() {
        return record.attributes().values();
    }

    /**
     * Returns the key of its group; empty if it has none. Unless the queue is fair, no later item of the group is delivered while this
     * one is leased or delayed.
     */
    public Optional<Label> group() {
        return record.group();
    }

    /** Returns how its group waits for it, once it is {@linkplain WorkListener#dead dead}; empty if no group is known to wait. */
    public Optional<GroupHold> groupHold() {
        return hold;
    }

    /** @hidden */
    public void holds(GroupHold group) {
        hold = Optional.of(group);
    }

    /** Returns the batch of which it is a member; empty if it has none, or that batch has ended. */
    public Optional<Label> batch() {
        return record.batch();
    }

    /** Returns how often it was delivered, this time included, without the deliveries that went back uncounted. */
    public int deliveries() {
        return record.deliveries();
    }

    /**
     * Leaves out the {@link #handovers}.
     *
     * @hidden
     */
    public int uncountedDeliveries() {
        return lease().delivery() - deliveries() - handovers();
    }

    /** @hidden */
    public int handovers() {
        return Handover.countIn(record.saved(), lease().delivery() - deliveries());
    }

    /**
     * Returns when this delivery began, by the cluster's clock; empty in a sequencer group.
     *
     * @hidden
     */
    public Optional<Instant> takenAt() {
        return record.holder().flatMap(QueuedItem.Holder::since);
    }

    /** Returns why its last attempt failed; empty if none did. */
    public Optional<QueuedItem.Failure> failure() {
        return record.failure();
    }

    /** The item itself, not a copy. */
    public byte[] bytes() {
        return record.body();
    }

    /** The item as UTF-8. */
    public String text() {
        return Item.text(bytes());
    }

    /** Which delivery of which item this is. The worker settles it. */
    public Lease lease() {
        return lease;
    }

    /** Adds results at the end of a queue, as {@link #push(QueueCommand.Push)}. */
    public void push(String label, String... items) {
        push(new QueueCommand.Push(
                QueueRef.of(Label.of(label)), Stream.of(items).map(Item::of).toList()));
    }

    /**
     * Adds results in the step that acknowledges this item: both happen or neither does, whatever fails. Nothing is pushed if the
     * handler throws or the lease is lost. A run holds up to 10,000 pushes and 1 MiB. Results without a {@code traceparent}
     * attribute inherit the trace context of this item, if it fits.
     *
     * <p>A {@link #checkpoint} or {@link #step} stores pushes and the commands of batches earlier, so each can take as many again.
     *
     * <p>Inside the function of once, the push is a row of the outbox in that transaction, and this blocks for its INSERT.
     *
     * @throws IllegalArgumentException if this push exceeds what the run can hold; the earlier ones stay
     * @throws IllegalStateException if the handler has ended; inside once, if the INSERT fails, or that transaction has not opened the batch
     * @throws WorkerFaultException inside once, if no relay is known to serve its database
     */
    public void push(QueueCommand.Push push) {
        QueueCommand grouped = inherited
                .filter(group -> push.options().group().isEmpty())
                .map(group -> new QueueCommand.Push(
                        push.queue(), push.items(), push.options().inGroup(group)))
                .orElse(push);
        add("pushed", grouped);
    }

    /**
     * As {@link #push(String, String...)}, and the new items are members of this item's batch, even if that is closed.
     * Without a {@link #batch}, as after its time limit, they are members of none.
     *
     * @throws IllegalStateException if the handler has ended, or for a member inside once
     */
    public void pushToBatch(String label, String... items) {
        PushOptions options = batch().map(PushOptions.NONE::inBatch).orElse(PushOptions.NONE);
        push(new QueueCommand.Push(
                QueueRef.of(Label.of(label)), Stream.of(items).map(Item::of).toList(), options));
    }

    /**
     * Opens a batch in the step that acknowledges this item, in order with its pushes. Nothing is opened if the handler throws.
     *
     * @throws IllegalStateException if the handler has ended
     */
    public void openBatch(BatchDefinition batch) {
        BatchDefinition grouped =
                batch.group().or(() -> inherited).map(batch::inGroup).orElse(batch);
        add("stored", new QueueCommand.OpenBatch(grouped));
    }

    /**
     * Closes a batch in the step that acknowledges this item, after the members that the handler has pushed so far.
     *
     * @throws IllegalStateException if the handler has ended
     */
    public void closeBatch(Label name) {
        add("stored", new QueueCommand.CloseBatch(name));
    }

    /** Returns whether the acknowledgement adds members to this batch, and would be rejected if the batch were closed before. */
    boolean needsOpenBatch(Label name) {
        return !batch().equals(Optional.of(name))
                && run.output().commands().stream()
                        .anyMatch(step -> step instanceof QueueCommand.Push push
                                && push.options().batch().equals(Optional.of(name)));
    }

    /**
     * Sets the result that {@link FtqClient#status} shows once the item is done. A queue that keeps no done items keeps this one for a
     * day. The last call counts.
     *
     * @param bytes not copied
     * @throws IllegalArgumentException if it has more than 64 KiB, or exceeds 1 MiB together with the run's pushes
     * @throws IllegalStateException if the handler has ended, or inside a {@link #step}
     */
    public void result(byte[] bytes) {
        run.output().requireNoStep();
        requireHandling("kept");
        run.output().requireSpaceForResult(new QueueCommand.AcknowledgeWith(lease, bytes).result().length);
        passGate(() -> changeNow("kept", () -> run.output().setResult(bytes)), () -> {});
    }

    /** As {@link #result(byte[])}, in UTF-8. */
    public void result(String text) {
        result(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the JSON text of each checkpoint and step by its name, with those of this run so far. Immutable. */
    public Map<String, String> checkpoints() {
        return run.steps().stored().values();
    }

    /**
     * Stores a value for later deliveries, together with the pushes so far, and restarts the handler's timeout. Blocks until a majority has
     * both, also while space is short.
     *
     * @param name 1 to 255 bytes that do not begin with {@code ftq.}; a later call replaces its value
     * @param json JSON text; null stands for {@code "null"}
     * @throws JobInterruptedError if the run ends here, such as when the worker stops
     * @throws PermanentFailureException if the item's checkpoints exceed 60 KiB; it becomes a dead letter even if this is caught
     * @throws org.ftqueue.api.RejectedException if the cluster refuses it; the item goes back even if this is caught
     * @throws IllegalArgumentException if the name or the JSON is invalid, or the pushes do not fit one request
     * @throws IllegalStateException inside a transaction of Spring or of once, or if a step of this run has the name
     */
    public void checkpoint(String name, @Nullable String json) {
        run.steps().checkpoint(name, json);
    }

    /**
     * Calls the work on this thread, unless a delivery has stored this step. Then stores its value and its own pushes, and throws as
     * {@link #checkpoint} does. Work that throws stores nothing. Steps may nest, and run on several threads.
     *
     * @param work returns JSON text; null stands for {@code "null"}
     * @return the stored JSON text
     * @throws IllegalStateException if this run has used the name before
     * @throws PermanentFailureException if the work has returned no JSON
     * @throws Exception what the work throws
     */
    public String step(String name, Callable<@Nullable String> work) throws Exception {
        return run.steps().step(name, work);
    }

    /**
     * Reports how far the job is. Never blocks or throws; the newest value is sent at most once a second. Any thread.
     *
     * @param total negative if it is unknown
     * @param text cut to 256 bytes; null for none
     */
    public void progress(long done, long total, @Nullable String text) {
        run.steps()
                .holder()
                .report(new Progress(
                        Math.max(0, done),
                        total < 0 ? OptionalLong.empty() : OptionalLong.of(total),
                        text == null ? "" : text));
    }

    /** As {@link #progress(long, long, String)}, without a text. */
    public void progress(long done, long total) {
        progress(done, total, "");
    }

    /**
     * For frameworks that tie results to a database transaction. Each later call that adds to the acknowledgement, such as a push, gives
     * its effect to this executor, on the caller's thread. The executor runs it before the handler ends, or drops it.
     */
    public void passResultsThrough(Executor gate) {
        resultGate = gate;
    }

    /** Returns whether the worker has interrupted the handler: at a shutdown, at its timeout, at a cancellation, or because the lease is lost. Any thread. */
    public boolean wasInterrupted() {
        return run.wasInterrupted();
    }

    /**
     * Applies {@link WorkOptions#sameGroup}; before the handler starts.
     *
     * @hidden
     */
    public void passGroupOn() {
        inherited = group();
    }

    private void add(String verb, QueueCommand command) {
        requireHandling(verb);
        if (!run.pushInOnce(command)) {
            PendingOutput.Booking booking = run.output().book(command);
            passGate(
                    () -> addAfterGate(verb, command, booking),
                    () -> run.output().drop(booking));
        }
    }

    /** A transaction inside the function of once may have committed the command. */
    private void addAfterGate(String verb, QueueCommand command, PendingOutput.Booking booking) {
        try {
            if (!run.writeRow(command)) {
                changeNow(verb, () -> run.output().add(booking));
            }
        } finally {
            run.output().drop(booking);
        }
    }

    /** A caller that is too late hears of it, also if the gate would postpone the change. */
    private void requireHandling(String verb) {
        changeNow(verb, () -> {});
    }

    private void passGate(Runnable change, Runnable dropped) {
        Executor gate = run.bypassesGate() ? Runnable::run : resultGate;
        gate.execute(new JobRun.GatedChange(change, dropped));
    }

    private void changeNow(String verb, Runnable change) {
        synchronized (run.output()) {
            if (!run.output().isClosed()) {
                change.run();
                return;
            }
        }
        String line = "a result of item " + id() + " is not " + verb
                + ", since its handler has ended; a handler must wait for its tasks";
        // The task's future is rarely read.
        ClientLog.warn(line);
        throw new IllegalStateException(line);
    }

    /** @hidden */
    public JobRun run() {
        return run;
    }

    /**
     * @throws IllegalArgumentException if there are more results than a transaction carries, or the result is too large
     *
     * @hidden
     */
    public QueueCommand acknowledgement(List<QueueCommand> commands) {
        Optional<byte[]> result = run.output().result();
        List<QueueCommand> results = MergedPushes.of(commands);
        QueueCommand acknowledge = result.isPresent() || run.isKept()
                ? new QueueCommand.AcknowledgeAndKeep(lease(), result)
                : new QueueCommand.Acknowledge(lease());
        return results.isEmpty()
                ? acknowledge
                : TraceContext.passOn(
                        attributes(),
                        new QueueCommand.Transaction(Stream.concat(Stream.of(acknowledge), results.stream())
                                .toList()));
    }

    /** {@code 3-1042-1}, the lease. */
    @Override
    public String toString() {
        return lease.toString();
    }
}
