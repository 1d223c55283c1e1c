package org.ftqueue.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.calls.GroupSteps;
import org.ftqueue.internal.calls.TypedCalls;
import org.ftqueue.internal.wire.queue.GroupOps;

/**
 * The groups of one fair queue. Producers name a group with {@link PushOptions#inGroup}. The futures complete as those
 * of the typed operations of {@link FtqClient}; a queue that is not fair gives {@link Reason#MALFORMED}. Thread-safe.
 */
public final class Groups {
    private final FtqClient client;
    private final QueueRef queue;

    Groups(FtqClient client, QueueRef queue) {
        this.client = client;
        this.queue = queue;
    }

    /** Makes the queue fair, unless it is. Its items keep their groups; {@link Reason#NO_SPACE} if the heap cannot hold them then. */
    public CompletableFuture<Void> makeFair() {
        return configure(Fairness.Change.NONE.withFair(true));
    }

    /** Turns fairness on or off, or changes the limits for each group, in one step. */
    public CompletableFuture<Void> configure(Fairness.Change change) {
        return client.configure(QueueCommand.Configure.fairness(queue, change));
    }

    /**
     * Sets the given overrides of a group, also for its backlog. Its other overrides stay.
     *
     * @throws IllegalArgumentException for {@link GroupOverrides#NONE}
     */
    public CompletableFuture<Void> set(Label group, GroupOverrides overrides) {
        return client.call(GroupOps.SET_GROUP, new QueueCommand.SetGroup(queue, group, overrides));
    }

    /** Removes all overrides of a group; returns false if it had none. */
    public CompletableFuture<Boolean> unset(Label group) {
        return TypedCalls.call(
                client,
                new QueueCommand.UnsetGroup(queue, group),
                reply -> GroupOps.UNSET_GROUP.decodeReply(reply) > 0);
    }

    /** Stops the deliveries of a group until {@link #resume}; it still accepts pushes. Returns false if it was paused already. */
    public CompletableFuture<Boolean> pause(Label group) {
        return TypedCalls.call(
                client, new PauseGroup(queue, group), reply -> GroupOps.PAUSE_GROUP.decodeReply(reply) > 0);
    }

    /** Ends a {@link #pause}; returns false if the group was not paused. */
    public CompletableFuture<Boolean> resume(Label group) {
        return TypedCalls.call(
                client, new ResumeGroup(queue, group), reply -> GroupOps.RESUME_GROUP.decodeReply(reply) > 0);
    }

    /**
     * Deletes the ready, delayed and leased items that a group has now, and returns their number. Dead letters stay. This takes many
     * requests: after a failure or a cancellation, some items are deleted, and another call deletes the rest.
     */
    public CompletableFuture<Long> purge(Label group) {
        return new GroupSteps(client)
                .repeat(end -> client.call(GroupOps.PURGE_GROUP, new PurgeGroup(queue, group, end)));
    }

    /** Moves the ready items that a group has now to the end of another queue, in their order. Otherwise as {@link #purge}. */
    public CompletableFuture<Long> move(Label group, QueueRef to) {
        return new GroupSteps(client)
                .repeat(end ->
                        client.call(GroupOps.MOVE_GROUP, new MoveGroup(queue, group, to, GroupStep.MAX_ITEMS, end)));
    }

    /**
     * Returns the dead letters that a group has now to the queue that they failed in. This is that queue or its dead-letter queue; neither
     * need be fair. Otherwise as {@link #purge}.
     */
    public CompletableFuture<Long> retry(Label group) {
        return new GroupSteps(client).retry(queue, group);
    }

    /** Lists up to {@code count} groups, at most 1,000, the largest first. */
    public CompletableFuture<GroupInfo.Page> largest(int count) {
        return client.query(GroupOps.LIST_GROUPS, new Query.ListGroups(queue, count, Optional.empty()));
    }

    /** Returns one group; empty if it has no items, no overrides and no pause. */
    public CompletableFuture<Optional<GroupInfo>> show(Label group) {
        return client.query(GroupOps.LIST_GROUPS, new Query.ListGroups(queue, 1, Optional.of(group)))
                .thenApply(page -> page.groups().stream().findFirst());
    }
}
