package org.ftqueue.spring;

import static org.ftqueue.spring.AfterCommit.inTransaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.transaction.annotation.Isolation;

/** Pushes jobs, runs batches and steps, and reads results. Thread-safe. For all other operations, inject the {@link FtqClient}. */
public class FtqTemplate {
    private final FtqClient client;
    private final Bodies bodies;
    private final JobObservations observations;
    private final Declarations declarations;
    private final @Nullable JobOutbox outbox;

    /** Null unless the outbox is switched off. */
    private final @Nullable PushAfterCommit afterCommit;

    /** The name of a bean whose transactions a push cannot see, since they are bound to no thread. */
    private final Optional<String> reactiveManager;

    private final boolean remembers;

    /** The work of a step or a once that has no value. */
    @FunctionalInterface
    public interface Work {
        /** Runs on the caller's thread. */
        void run() throws Exception;
    }

    FtqTemplate(
            JobObservations observations,
            Declarations declarations,
            @Nullable JobOutbox outbox,
            @Nullable PushAfterCommit afterCommit,
            Optional<String> reactiveManager,
            boolean remembers) {
        this.client = declarations.client();
        this.bodies = declarations.bodies();
        this.observations = observations;
        this.declarations = declarations;
        this.outbox = outbox;
        this.afterCommit = afterCommit;
        this.reactiveManager = reactiveManager;
        this.remembers = remembers;
    }

    /**
     * Returns a template whose pushes a running job remembers, so that a retry skips an equal call and gets the first id. Use it only if
     * each run of the job makes the same calls; a job that resumes makes new calls that look like the old.
     */
    public FtqTemplate remembering() {
        return new FtqTemplate(observations, declarations, outbox, afterCommit, reactiveManager, true);
    }

    /** Returns a template with the default: each retry of a job makes its pushes again. */
    public FtqTemplate withoutRemembering() {
        return new FtqTemplate(observations, declarations, outbox, afterCommit, reactiveManager, false);
    }

    /** Returns a template for a caller that is in no reactive transaction, in an application that has a reactive transaction manager. */
    public FtqTemplate outsideReactiveTransaction() {
        return new FtqTemplate(observations, declarations, outbox, afterCommit, Optional.empty(), remembers);
    }

    /** As {@link #push(String, Object, PushOptions)}, without options. */
    public void push(String queue, Object job) {
        push(queue, job, PushOptions.NONE);
    }

    /**
     * Pushes a job. In a transaction, the push is a row of the outbox; in a listener after the transaction, that row commits by itself.
     * Otherwise this blocks until the cluster has stored the job. A retry of the calling job pushes again; see {@link #remembering}.
     *
     * @param job a {@code byte[]} or {@code String} is the body itself; anything else is written as JSON
     * @throws org.ftqueue.api.RejectedException if the cluster refuses it
     * @throws org.ftqueue.api.UnavailableException if the cluster was not reached; nothing was stored
     * @throws org.ftqueue.api.OutcomeUnknownException if it may have been stored
     * @throws org.springframework.dao.DataAccessException if the outbox cannot be written
     * @throws IllegalStateException in a transaction that has no outbox, or that may be a reactive one
     */
    public void push(String queue, Object job, PushOptions options) {
        KeyOfJob.requireOther(queue, options);
        observations.push(queue, options, traced -> {
            Label label = Label.of(queue);
            QueueCommand.Push push = command(label, job, traced);
            if (addRow(push)) {
                return;
            }
            if (afterCommit != null && inTransaction()) {
                afterCommit.register(label, push);
            } else if (afterCommit != null
                    && AfterCommit.isEnding()
                    && traced.batch().isEmpty()) {
                afterCommit.sendNow(label, push);
            } else {
                requireNoTransaction("a push");
                if (outbox == null || outbox.awaitEarlierRows(label, options)) {
                    send(label, options, push);
                } else {
                    outbox.addAlone(push);
                }
            }
        });
    }

    /** As {@link #push(String, Object, PushOptions)}, for a job of a group: in a {@link FtqQueue#fair} queue, its tenant. */
    public void pushInGroup(String queue, String group, Object job) {
        push(queue, job, PushOptions.NONE.inGroup(Label.of(group)));
    }

    /** As {@link #pushForId(String, Object, PushOptions)}, without options. */
    public ItemId pushForId(String queue, Object job) {
        return pushForId(queue, job, PushOptions.NONE);
    }

    /**
     * Pushes a job, and returns its id; for a unique duplicate, that of the waiting job. Blocks.
     *
     * @throws IllegalStateException in a transaction, or if earlier jobs of its group stay in the outbox for a second
     * @throws IllegalArgumentException with a deduplication key
     */
    public ItemId pushForId(String queue, Object job, PushOptions options) {
        if (inTransaction()) {
            throw new IllegalStateException(
                    "a job has no id before its transaction commits; use push, or call pushForId outside the transaction");
        } else if (options.key().isPresent()) {
            throw new IllegalArgumentException("a deduplication key remembers no id; use push, or a unique key");
        }
        KeyOfJob.requireOther(queue, options);
        requireNoTransaction("a push");
        if (outbox != null && !outbox.awaitEarlierRows(Label.of(queue), options)) {
            throw new IllegalStateException(
                    "earlier jobs with this group or key still wait in ftq_outbox, so nothing was pushed;"
                            + " use push, which goes behind them, or see the health of ftqueue and try again");
        }
        List<ItemId> ids = new ArrayList<>();
        observations.push(queue, options, traced -> {
            Label label = Label.of(queue);
            QueueCommand.Push push = command(label, job, traced);
            ids.addAll(send(label, options, push).ids());
        });
        return ids.get(0);
    }

    /** Returns a job's state. Throws {@link RejectedException} if the id is unknown, or the job is no longer kept. Blocks. */
    public QueuedItem status(String queue, ItemId id) {
        return Blocking.get(client.status(QueueRef.of(Label.of(queue)), id));
    }

    /** As {@link #status(String, ItemId)}, once the job is done, dead or {@link QueuedItem#cancelled}, or the wait has ended. */
    public QueuedItem status(String queue, ItemId id, Duration wait) {
        return Blocking.getOrCancel(client.status(QueueRef.of(Label.of(queue)), id, wait));
    }

    /** Cancels a job at once, also in a transaction. Returns false if it is not ready, delayed or running. Blocks. */
    public boolean cancel(String queue, ItemId id) {
        return Blocking.get(client.cancel(QueueRef.of(Label.of(queue)), List.of(id)))
                .get(0)
                .filter(state -> state != ItemState.DEAD)
                .isPresent();
    }

    /** Reads a job's result as a body is read; empty if it has none. Throws {@link IllegalArgumentException} if it is of another type. */
    public <T> Optional<T> result(QueuedItem status, Class<T> type) {
        return result(status, ParameterizedTypeReference.<T>forType(type));
    }

    /** As {@link #result(QueuedItem, Class)}, for a generic type. */
    @SuppressWarnings("unchecked") // The mapper has read this type.
    public <T> Optional<T> result(QueuedItem status, ParameterizedTypeReference<T> type) {
        return status.result().map(bytes -> (T) bodies.readResult(bytes, type.getType()));
    }

    /**
     * Sets the result of a running job, written as a body is. It is kept for {@link FtqQueue#keepDone}, or else for a day. It is dropped if this
     * thread's transaction rolls back. Does not block.
     */
    public void setResult(WorkItem item, Object result) {
        RunningJob.followingTransactions(item)
                .result(bodies.write(Objects.requireNonNull(result, "a result must not be null")));
    }

    /**
     * Pushes a job in the step that acknowledges this item: once, and only if its worker method returns. It is dropped if this thread's
     * transaction rolls back. Does not block.
     */
    public void pushResult(WorkItem item, String queue, Object job) {
        pushResult(item, queue, job, PushOptions.NONE);
    }

    /** As {@link #pushResult(WorkItem, String, Object)}, with options. */
    public void pushResult(WorkItem item, String queue, Object job, PushOptions options) {
        options.batch().ifPresent(batch -> RunningJob.onThisThread().ifPresent(running -> running.addsTo(batch)));
        observations.push(
                queue,
                options,
                traced -> RunningJob.followingTransactions(item).push(command(Label.of(queue), job, traced)));
    }

    /**
     * As {@link #pushResult(WorkItem, String, Object)}, for a new member of this item's batch, which may be closed.
     * Without a running batch, as after its time limit, the job is a member of none.
     */
    public void pushToBatch(WorkItem item, String queue, Object job) {
        pushResult(item, queue, job, item.batch().map(PushOptions.NONE::inBatch).orElse(PushOptions.NONE));
    }

    /** As {@link WorkItem#checkpoint}, with a value that is written as JSON. Throws {@link IllegalStateException} in a transaction. */
    public void checkpoint(WorkItem item, String name, @Nullable Object value) {
        item.checkpoint(name, bodies.writeValue(value));
    }

    /** Reads a checkpoint; empty if it is missing or null. Throws {@link IllegalArgumentException} if it is of another type. */
    public <T> Optional<T> readCheckpoint(WorkItem item, String name, Class<T> type) {
        return readCheckpoint(item, name, ParameterizedTypeReference.<T>forType(type));
    }

    /** As {@link #readCheckpoint(WorkItem, String, Class)}, for a generic type. */
    public <T> Optional<T> readCheckpoint(WorkItem item, String name, ParameterizedTypeReference<T> type) {
        return Optional.ofNullable(item.checkpoints().get(name)).map(json -> bodies.readValue(name, json, type));
    }

    /** As {@link WorkItem#step}, without a value. Throws {@link IllegalStateException} in a transaction. */
    public void step(WorkItem item, String name, Work work) throws Exception {
        step(item, name, Object.class, withoutValue(work));
    }

    /** As {@link WorkItem#step}. Returns the value as it is read from its JSON, also in the first run; null only if the work returned null. */
    public <T> @Nullable T step(WorkItem item, String name, Class<T> type, Callable<? extends @Nullable T> work)
            throws Exception {
        return step(item, name, ParameterizedTypeReference.<T>forType(type), work);
    }

    /** As {@link #step(WorkItem, String, Class, Callable)}, for a generic type. */
    public <T> @Nullable T step(
            WorkItem item, String name, ParameterizedTypeReference<T> type, Callable<? extends @Nullable T> work)
            throws Exception {
        return bodies.readValue(name, item.step(name, () -> valueOfStep(name, work.call())), type);
    }

    private String valueOfStep(String name, @Nullable Object value) {
        try {
            return bodies.writeValue(value);
        } catch (IllegalArgumentException notJson) {
            throw new PermanentFailureException("step '" + name + "' has run, but its value cannot be stored", notJson);
        }
    }

    /**
     * As {@link FtqWorker#once}, for a part of a job: runs the work in a new transaction of the primary database, unless a run of this job
     * has committed one with this name. Blocks.
     *
     * @throws IllegalStateException in a transaction, or if this run has used the name before
     */
    public void once(WorkItem item, String name, Work work) throws Exception {
        once(item, name, Object.class, withoutValue(work));
    }

    /** As {@link #once(WorkItem, String, Work)}. Returns the value of the run that has committed, as it is read from its JSON. */
    public <T> @Nullable T once(WorkItem item, String name, Class<T> type, Callable<? extends @Nullable T> work)
            throws Exception {
        return once(item, name, Isolation.DEFAULT, type, work);
    }

    /** As {@link #once(WorkItem, String, Work)}, in a transaction with this isolation level. */
    public void once(WorkItem item, String name, Isolation level, Work work) throws Exception {
        once(item, name, level, Object.class, withoutValue(work));
    }

    /** As {@link #once(WorkItem, String, Class, Callable)}, in a transaction with this isolation level. */
    public <T> @Nullable T once(
            WorkItem item, String name, Isolation level, Class<T> type, Callable<? extends @Nullable T> work)
            throws Exception {
        if (AfterCommit.isEnding() || RunningJob.inOwnTransaction()) {
            throw new IllegalStateException("once '" + name
                    + "' commits a transaction of its own; call it outside @Transactional and once = true");
        }
        WorkerMethod.Guard guard = declarations
                .beans()
                .getBeanProvider(WorkerMethod.Guard.class)
                .getIfAvailable(() -> {
                    throw new IllegalStateException("once needs spring-jdbc and a DataSource");
                });
        String json =
                guard.run(RunningJob.followingTransactions(item), name, level, () -> bodies.writeValue(work.call()));
        return bodies.readValue(name, json, ParameterizedTypeReference.<T>forType(type));
    }

    private static Callable<@Nullable Object> withoutValue(Work work) {
        return () -> {
            work.run();
            return null;
        };
    }

    /**
     * Opens a batch, whose follow-up is pushed to the queue once. In a transaction, this goes to the outbox. Blocks.
     *
     * @return the options that make a push a member
     * @throws IllegalStateException in a transaction without an outbox
     */
    public PushOptions openBatch(String name, String queue, Object followUp) {
        return openBatch(name, queue, followUp, UnaryOperator.identity());
    }

    /** As {@link #openBatch(String, String, Object)}. {@code settings} can add a time limit, {@code withAlways}, and outside a transaction a parent. */
    public PushOptions openBatch(String name, String queue, Object followUp, UnaryOperator<BatchDefinition> settings) {
        BatchDefinition batch = settings.apply(definition(name, queue, followUp));
        // No row can hold a batch with a parent, so a listener opens that directly.
        if ((batch.parent().isPresent() && !inTransaction()) || !addRow(new QueueCommand.OpenBatch(batch))) {
            requireNoTransaction("opening a batch");
            call(
                    batch.queue(),
                    batch.parent(),
                    () -> Blocking.get(client.batches().open(batch)));
        }
        return PushOptions.NONE.inBatch(batch.name());
    }

    /**
     * Opens a batch in the step that acknowledges this item, and drops it as {@link #pushResult(WorkItem, String, Object)} drops a job. If the
     * item is a member of a batch, that is the parent. Does not block.
     *
     * @return the options that make a {@code pushResult} a member
     */
    public PushOptions openBatch(WorkItem item, String name, String queue, Object followUp) {
        return openBatch(item, name, queue, followUp, UnaryOperator.identity());
    }

    /** As {@link #openBatch(WorkItem, String, String, Object)}. {@code settings} can add a time limit or {@code withAlways}, or choose another parent. */
    public PushOptions openBatch(
            WorkItem item, String name, String queue, Object followUp, UnaryOperator<BatchDefinition> settings) {
        BatchDefinition alone = definition(name, queue, followUp);
        BatchDefinition batch = settings.apply(item.batch().map(alone::inBatch).orElse(alone));
        RunningJob.followingTransactions(item).openBatch(batch);
        return PushOptions.NONE.inBatch(batch.name());
    }

    /** Closes a batch in the step that acknowledges this item, after the results so far, unless the transaction rolls back. Does not block. */
    public void closeBatch(WorkItem item, String name) {
        RunningJob.followingTransactions(item).closeBatch(Label.of(name));
    }

    /**
     * Closes a batch, after the members of this transaction and of committed ones. In a transaction, this goes to the outbox. Blocks.
     *
     * @throws IllegalStateException in a transaction without an outbox; outside one, if members stay in the outbox for {@code ftqueue.timeout};
     *     in a worker method, if its results are members of the batch
     */
    public void closeBatch(String name) {
        Label batch = Label.of(name);
        RunningJob.onThisThread().ifPresent(job -> job.checkClose(batch));
        if (addRow(new QueueCommand.CloseBatch(batch))) {
            return;
        }
        requireNoTransaction("closing a batch");
        if (outbox != null) {
            outbox.awaitBatch(batch);
        }
        Blocking.get(client.batches().close(batch));
    }

    /** Returns the progress of a batch. Outside a transaction, this waits for a batch that is still in the outbox. Blocks. */
    public BatchInfo batch(String name) {
        Label batch = Label.of(name);
        return onceOpened(
                Optional.of(batch), () -> Blocking.get(client.batches().show(batch)));
    }

    /** As {@link #batch(String)}, once the batch has finished or is blocked by its members, or the wait has ended. */
    public BatchInfo batch(String name, Duration wait) {
        Label batch = Label.of(name);
        return onceOpened(
                Optional.of(batch), () -> Blocking.getOrCancel(client.batches().show(batch, wait)));
    }

    /** Adds a row to the outbox, if this thread is in a once, in a transaction, or in a listener after one. Returns whether it has. */
    private boolean addRow(QueueCommand command) {
        boolean inOnce = RunningJob.onThisThread()
                .map(job -> JobRun.of(job.item()).pushInOnce(command))
                .orElse(false);
        return inOnce || (outbox != null && outbox.add(command));
    }

    /** Throws if a request to the cluster could outlast the rollback of its caller's transaction. */
    private void requireNoTransaction(String subject) {
        if (inTransaction()) {
            throw new IllegalStateException(subject + " in a transaction needs the outbox, which "
                    + (afterCommit == null
                            ? "needs spring-jdbc and a DataSource; call it after the commit, or set"
                                    + " ftqueue.outbox.enabled=false to send pushes after the commit, where a crash can lose them"
                            : "is switched off; open a batch before the transaction, and close it after the commit"));
        } else if (reactiveManager.isPresent()) {
            throw new IllegalStateException(subject + " cannot join a reactive transaction of bean '"
                    + reactiveManager.get() + "', and would stay after its rollback; call it in a transaction of"
                    + " JDBC or JPA, or after the commit on FtqTemplate.outsideReactiveTransaction()");
        }
    }

    private BatchDefinition definition(String name, String queue, Object followUp) {
        return new BatchDefinition(Label.of(name), Label.of(queue), bodies.write(followUp));
    }

    private QueueCommand.Push command(Label queue, Object job, PushOptions options) {
        return new QueueCommand.Push(QueueRef.of(queue), List.of(bodies.write(job)), KeyOfJob.marked(options));
    }

    /** Stores a push now. {@code untraced} has the caller's own options, by which a running job recognises the call. */
    private Pushed send(Label queue, PushOptions untraced, QueueCommand.Push push) {
        Optional<JobRun> run =
                RunningJob.onThisThread().filter(job -> remembers).map(job -> JobRun.of(job.item()));
        QueueCommand.Push asCalled = new QueueCommand.Push(push.queue(), push.items(), untraced);
        return call(
                queue,
                untraced.batch(),
                () -> run.isPresent()
                        ? run.get().pushRemembered(asCalled, push).pushed()
                        : Blocking.get(client.pushForIds(push.queue(), push.items(), push.options())));
    }

    /** Repeats a request that was earlier than the row of the outbox that opens its batch. */
    private <T> T onceOpened(Optional<Label> batch, Supplier<T> request) {
        try {
            return request.get();
        } catch (RejectedException e) {
            if (e.reason() != Reason.NO_SUCH_BATCH || outbox == null || inTransaction()) {
                throw e;
            }
            batch.ifPresent(outbox::awaitBatch);
            return request.get();
        }
    }

    private <T> T call(Label queue, Optional<Label> batch, Supplier<T> answer) {
        try {
            return onceOpened(batch, answer);
        } catch (RejectedException e) {
            if (e.reason() != Reason.NO_SUCH_QUEUE || !declarations.queues().contains(queue)) {
                throw e;
            }
            // The declarations run in the background, and this request was earlier.
            declarations.declareForUse(queue);
            return onceOpened(batch, answer);
        }
    }
}
