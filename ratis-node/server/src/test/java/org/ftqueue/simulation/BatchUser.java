package org.ftqueue.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.queue.FollowingModel;

/** Opens and closes the batches of a run, and waits for their follow-ups. The model checks what these contain. */
final class BatchUser {
    static final Label FOLLOW_UPS = Label.of("follow-ups");

    /** The parent of the batches of all jobs. */
    private static final Label ALL = Label.of("all");

    /** Has no members, and is closed when the cluster is fullest. */
    private static final Label EMPTY = Label.of("empty");

    /** Is never closed, and runs out of time while there are no requests. */
    private static final Label FORGOTTEN = Label.of("forgotten");

    private final World world;
    private final Client client;
    private final FollowingModel model;
    private final List<Conditions.Jobs> jobs;

    /** Opens the batches; none if no jobs have one. */
    BatchUser(World world, Client client, FollowingModel model) {
        this.world = world;
        this.client = client;
        this.model = model;
        this.jobs = world.conditions.jobs().stream()
                .filter(each -> each.tracking().batchMillis() > 0)
                .toList();
        if (!jobs.isEmpty()) {
            client.insist(new QueueCommand.Create(FOLLOW_UPS));
            open(named(ALL));
            open(named(EMPTY));
            open(named(FORGOTTEN).withAlways().within(Duration.ofMillis(Run.QUIET_MILLIS - 5_000)));
            jobs.forEach(each -> open(named(each.queue())
                    .inBatch(ALL)
                    .within(Duration.ofMillis(each.tracking().batchMillis()))));
            close(ALL);
        }
    }

    private static BatchDefinition named(Label name) {
        return new BatchDefinition(name, FOLLOW_UPS, Item.of("after " + name));
    }

    private void open(BatchDefinition batch) {
        client.insist(new QueueCommand.OpenBatch(batch));
    }

    /** A batch that ran out of time may be evicted at any moment. */
    private void close(Label name) {
        QueueCommand close = new QueueCommand.CloseBatch(name);
        if (Client.isRejected(client.call(close), Reason.NO_SPACE)
                && model.unfinishedBatches().contains(name)) {
            client.insist(close);
        }
    }

    /** To be called when the producers have stopped. */
    void closeAll() {
        if (!jobs.isEmpty()) {
            jobs.forEach(each -> close(each.queue()));
            close(EMPTY);
            consumeFollowUpOf(EMPTY);
        }
    }

    /** To be called after the time without requests. */
    void checkTimeLimit() {
        if (!jobs.isEmpty()) {
            consumeFollowUpOf(FORGOTTEN);
        }
    }

    /** To be called when the queues of the jobs and of their results are empty. */
    void checkAllFinished() {
        if (!jobs.isEmpty()) {
            for (Conditions.Jobs each : jobs) {
                pushIfMembersHaveFailed(each.queue());
                consumeFollowUpOf(each.queue());
            }
            consumeFollowUpOf(ALL);
        }
    }

    private void pushIfMembersHaveFailed(Label name) {
        if (model.hasFailedMembers(name)) {
            client.call(new Query.ShowBatch(name));
            client.insist(new QueueCommand.CloseBatchAlways(name));
        }
    }

    private void consumeFollowUpOf(Label name) {
        if (model.unfinishedBatches().contains(name)) {
            world.violated(Check.FOLLOW_UPS, "batch '" + name + "' has not finished");
        }
        client.call(new Query.ListBatches(Optional.empty()));
        while (model.size(FOLLOW_UPS) > 0) {
            client.insist(
                    new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QueueRef.of(FOLLOW_UPS)), 1, 0), ""));
        }
    }
}
