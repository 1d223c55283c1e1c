package org.ftqueue.shell.command.queue;

import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.wire.SuggestedCommand;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;

/** Finds how its group holds back one ready job, or whether a dead letter holds its group. The diagnosis of the queue can miss that, since the other groups may be working. */
record GroupWait(QueuedItem item, Label group, Operations operations) {

    /** Returns one sentence; empty if the group does not hold the job back, or the cluster does not tell. Blocks. */
    static Optional<String> of(QueuedItem item, Operations operations) {
        return item.group().flatMap(group -> new GroupWait(item, group, operations).sentence());
    }

    private Optional<String> sentence() {
        if (item.state() == ItemState.DEAD) {
            return item.failure()
                    .flatMap(failure -> holdIn(failure.queue()))
                    .filter(hold -> hold.deadLetter().equals(item.id()))
                    .map(GroupWait::text);
        } else if (item.state() != ItemState.READY && item.state() != ItemState.DELAYED) {
            return Optional.empty();
        }
        return holdIn(item.queue())
                .map(GroupWait::text)
                .or(() -> item.state() == ItemState.READY ? withoutHold() : Optional.empty());
    }

    private Optional<GroupHold> holdIn(Label queue) {
        return read(new Query.HoldOfGroup(QueueRef.of(queue), group)).flatMap(GroupOps.GROUP_HOLD::decodeReply);
    }

    private static String text(GroupHold hold) {
        return GroupHoldText.finding(hold) + "; " + GroupHoldText.remedy(hold);
    }

    private Optional<String> withoutHold() {
        Optional<GroupInfo.Page> fair = read(new Query.ListGroups(QueueRef.of(item.queue()), 1, Optional.of(group)))
                .map(GroupOps.LIST_GROUPS::decodeReply);
        return fair.isPresent()
                ? fair.get().groups().stream().findFirst().flatMap(this::inFairQueue)
                : inOrderedQueue();
    }

    private Optional<String> inFairQueue(GroupInfo info) {
        if (info.paused()) {
            return Optional.of(
                    "group '" + group + "' is paused; run " + SuggestedCommand.of("group resume", item.queue(), group));
        }
        return info.heldBy().map(limit -> switch (limit) {
            case MAX_LEASED -> "group '" + group + "' has reached its limit of " + info.maxLeased() + " leased";
            case RATE -> "group '" + group + "' has reached its rate of " + info.rate();
            case UNKNOWN -> "group '" + group + "' has reached a limit that this version of ftq does not know";
        });
    }

    /** The ids of moved jobs do not tell their order. */
    private Optional<String> inOrderedQueue() {
        return Stream.of(ItemState.LEASED, ItemState.DELAYED)
                .map(state -> ItemFilter.ALL.in(state).inGroup(group))
                .flatMap(filter ->
                        read(new Query.Items(QueueRef.of(item.queue()), filter, Optional.empty(), 1, 0)).stream())
                .flatMap(reply -> ItemOps.ITEMS.decodeReply(reply).items().stream())
                .filter(other -> other.id().queueId() == item.id().queueId()
                        && other.id().number() < item.id().number())
                .findFirst()
                .map(first -> "behind job " + first.id() + " of group '" + group + "', which is " + first.stateWord());
    }

    private Optional<byte[]> read(Query query) {
        try {
            return Optional.of(operations.readNow(query).applied().reply());
        } catch (Failure notFairOrUnanswered) {
            return Optional.empty();
        }
    }
}
