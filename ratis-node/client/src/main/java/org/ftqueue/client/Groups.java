package org.ftqueue.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.queue.GroupOps;

/**
 * The groups of one fair queue, from level 5 on. Producers name a group with {@link PushOptions#inGroup}. The futures complete as those
 * of the typed operations of {@link FtqClient}; a queue that is not fair gives {@link Reason#MALFORMED}. Thread-safe.
 */
public final class Groups {
    private final FtqClient client;
    private final QueueRef queue;

    Groups(FtqClient client, QueueRef queue) {
        this.client = client;
        this.queue = queue;
    }

    /** Makes the queue fair, unless it is. If that changes a queue with items, it is {@link Reason#QUEUE_NOT_EMPTY}. */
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

    /** Lists up to {@code count} groups, at most 1,000, the largest first. */
    public CompletableFuture<GroupInfo.Page> largest(int count) {
        return client.query(GroupOps.LIST_GROUPS, new Query.ListGroups(queue, count, Optional.empty()));
    }

    /** Returns one group; empty if it has neither items nor overrides. */
    public CompletableFuture<Optional<GroupInfo>> show(Label group) {
        return client.query(GroupOps.LIST_GROUPS, new Query.ListGroups(queue, 1, Optional.of(group)))
                .thenApply(page -> page.groups().stream().findFirst());
    }
}
