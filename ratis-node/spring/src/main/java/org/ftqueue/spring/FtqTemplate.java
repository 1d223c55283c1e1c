package org.ftqueue.spring;

import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Pushes jobs. Thread-safe. For all other operations, inject the {@link FtqClient}. */
public class FtqTemplate {
    private final FtqClient client;
    private final Bodies bodies;
    private final JobObservations observations;
    private final Declarations declarations;
    private final @Nullable JobOutbox outbox;

    FtqTemplate(
            FtqClient client,
            Bodies bodies,
            JobObservations observations,
            Declarations declarations,
            @Nullable JobOutbox outbox) {
        this.client = client;
        this.bodies = bodies;
        this.observations = observations;
        this.declarations = declarations;
        this.outbox = outbox;
    }

    /** As {@link #push(String, Object, PushOptions)}, without options. */
    public void push(String queue, Object job) {
        push(queue, job, PushOptions.NONE);
    }

    /**
     * Pushes a job. In a transaction, the push goes to the outbox, or without an outbox waits for the commit. Otherwise this blocks until
     * the cluster has stored it.
     *
     * @param job a {@code byte[]} or {@code String} is the body itself; anything else is written as JSON
     * @throws org.ftqueue.api.RejectedException if the cluster refuses it
     * @throws org.ftqueue.api.UnavailableException if the cluster was not reached; nothing was stored
     * @throws org.ftqueue.api.OutcomeUnknownException if it may have been stored
     * @throws org.springframework.dao.DataAccessException if the outbox cannot be written
     */
    public void push(String queue, Object job, PushOptions options) {
        observations.push(queue, options, traced -> {
            Label label = Label.of(queue);
            QueueCommand.Push push = command(label, job, traced);
            if (!TransactionSynchronizationManager.isActualTransactionActive()
                    || !TransactionSynchronizationManager.isSynchronizationActive()) {
                send(label, push);
            } else if (outbox != null) {
                outbox.push(label, push.items().get(0), traced);
            } else {
                TransactionSynchronizationManager.registerSynchronization(
                        new PushAfterCommit(label, () -> send(label, push)));
            }
        });
    }

    /** Pushes a job in the step that acknowledges this item: once, and only if its worker method returns. Does not block. */
    public void pushResult(WorkItem item, String queue, Object job) {
        observations.push(queue, PushOptions.NONE, traced -> item.push(command(Label.of(queue), job, traced)));
    }

    private QueueCommand.Push command(Label queue, Object job, PushOptions options) {
        return new QueueCommand.Push(QueueRef.of(queue), List.of(bodies.write(job)), options);
    }

    private void send(Label queue, QueueCommand.Push push) {
        try {
            Blocking.get(client.push(push.queue(), push.items(), push.options()));
        } catch (RejectedException e) {
            if (e.reason() != Reason.NO_SUCH_QUEUE || !declarations.queues().contains(queue)) {
                throw e;
            }
            // The declarations run in the background, and this push was earlier.
            declarations.declare(queue);
            Blocking.get(client.push(push.queue(), push.items(), push.options()));
        }
    }
}
