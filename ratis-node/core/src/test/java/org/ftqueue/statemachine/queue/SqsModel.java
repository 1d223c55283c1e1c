package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.FollowingModel.require;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.SqsOps;

/** Checks sends, receives, deletes and changes of visibility, with their retries, as operations on the queues of a {@link QueueModel}. */
final class SqsModel {
    private final QueueModel model;
    private final Map<String, List<ItemId>> sentByToken = new TreeMap<>();
    private final Map<String, List<Lease>> receivedByToken = new TreeMap<>();

    SqsModel(QueueModel model) {
        this.model = model;
    }

    /** Follows a command that was applied. Its delays and timeouts must be its own, not those of its queue. */
    void apply(QueueCommand.Sqs command, byte[] reply) {
        if (command instanceof SqsSend send) {
            List<ItemId> ids = SqsOps.SEND.decodeReply(reply).receipts().stream()
                    .flatMap(receipt -> receipt.id().stream())
                    .toList();
            require(ids.equals(sentByToken.computeIfAbsent(send.token(), token -> push(send))), send, "gets other ids");
        } else if (command instanceof SqsCommands.PushJobs push) {
            require(
                    SqsOps.PUSH_JOBS
                            .decodeReply(reply)
                            .equals(sentByToken.computeIfAbsent(push.token(), token -> pushJobs(push))),
                    push,
                    "gets other ids");
        } else if (command instanceof SqsReceive receive) {
            receive(receive, SqsOps.RECEIVE.decodeReply(reply).deliveries());
        } else {
            Iterator<Status> statuses = SqsOps.SETTLE.decodeReply(reply).iterator();
            ((SqsSettle) command).changes().forEach(change -> settle(change, statuses.next()));
        }
    }

    private List<ItemId> push(SqsSend send) {
        List<ItemId> ids = new ArrayList<>();
        for (SqsCommands.Message message : send.messages()) {
            PushOptions options =
                    PushOptions.NONE.delayedBy(1_000L * message.delaySeconds()).withAttributes(message.attributes());
            QueueCommand.Push push = new QueueCommand.Push(
                    QueueRef.of(send.queue()),
                    List.of(message.body()),
                    message.group()
                            .or(() -> tenantOf(send, message))
                            .map(options::inGroup)
                            .orElse(options));
            QueueModel.Expected answer = model.apply(new QueueCommand.PushForIds(push));
            if (answer.reason() == null) {
                ids.addAll(ItemCodec.decodePushed(answer.reply()).ids());
            }
        }
        return ids;
    }

    private List<ItemId> pushJobs(SqsCommands.PushJobs push) {
        List<ItemId> ids = new ArrayList<>();
        for (QueueCommand job : push.asTransaction().operations()) {
            QueueModel.Expected answer = model.apply(job);
            require(answer.reason() == null, push, "is stored despite " + answer.reason());
            ids.addAll(ItemCodec.decodePushed(answer.reply()).ids());
        }
        return ids;
    }

    /** Returns the command that must be rejected for the same reason as this one. */
    QueueCommand rejectedAs(QueueCommand command) {
        if (command instanceof SqsCommands.PushJobs push) {
            require(!sentByToken.containsKey(push.token()), push, "is a retry, and is rejected");
            return push.asTransaction();
        }
        return command instanceof SqsReceive receive ? receive.asTake(1) : command;
    }

    private Optional<Label> tenantOf(SqsSend send, SqsCommands.Message message) {
        return Optional.ofNullable(message.attributes().values().get(SqsCommands.GROUP_ID))
                .filter(id -> model.state.find(QueueRef.of(send.queue())).isFair())
                .map(Label::of);
    }

    private void receive(SqsReceive receive, List<Delivery> deliveries) {
        ModelQueue queue = model.state.find(QueueRef.of(receive.queue()));
        long leaseMillis = 1_000L * receive.visibilitySeconds();
        List<Lease> leases = deliveries.stream().map(Delivery::lease).toList();
        List<Lease> earlier = receivedByToken.put(receive.token(), leases);
        if (earlier != null && earlier.stream().allMatch(lease -> isHeld(queue, lease))) {
            require(leases.equals(earlier), receive, "is a retry, and gets other leases");
            leases.forEach(lease -> model.apply(new QueueCommand.Extend(lease, leaseMillis)));
            return;
        }
        long allowed = Math.min(receive.count(), queue.allowed(model.state.nowNanos, true));
        require(deliveries.size() <= allowed, receive, "gets too many messages");
        Deque<ModelItem> free = new ArrayDeque<>(queue.next(model.state.nowNanos, true, allowed));
        List<ModelItem> taken = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            ModelItem item = successor(queue, taken, delivery.item().group()).orElseGet(free::poll);
            require(item != null && item.state == ItemState.READY, receive, "gets a message that is not ready");
            taken.add(item);
            model.records.machineShowed(delivery.item());
            // SQS programs see neither batches nor checkpoints.
            int batch = item.batch;
            Checkpoints saved = item.saved;
            item.batch = 0;
            item.saved = Checkpoints.NONE;
            TakenItem expected = model.lease(queue, item, receive.worker(), leaseMillis);
            item.batch = batch;
            item.saved = saved;
            FollowingModel.requireSame(receive, List.of(delivery.item()), List.of(expected.item()));
            require(delivery.lease().equals(expected.lease()), receive, "gets another lease");
        }
        queue.spend(taken, model.state.nowNanos);
        model.state.noteWaits();
        require(
                taken.size() == allowed || free.isEmpty() || FollowingModel.hasGroups(queue),
                receive,
                "gets too few messages");
    }

    /** Returns the next item of a group of which the answer has one already. */
    private static Optional<ModelItem> successor(ModelQueue queue, List<ModelItem> taken, Optional<Label> group) {
        return group.isEmpty() || queue.isFair() || taken.stream().noneMatch(item -> item.group.equals(group))
                ? Optional.empty()
                : queue.items.stream()
                        .filter(item -> item.group.equals(group) && !taken.contains(item))
                        .findFirst()
                        .filter(item -> !queue.isBehindDeadLetter(item));
    }

    private static boolean isHeld(ModelQueue queue, Lease lease) {
        return queue.items.stream()
                .anyMatch(item -> item.leaseNumber == lease.item()
                        && item.delivery == lease.delivery()
                        && item.state == ItemState.LEASED);
    }

    /** A delete also works with an old lease, while its message is in the queue and has no group. */
    private void settle(Change change, Status status) {
        Lease lease = change.lease();
        ModelQueue queue = model.state.queues.get(lease.queueId());
        ModelItem item = queue.items.stream()
                .filter(each -> each.leaseNumber == lease.item())
                .findFirst()
                .orElse(null);
        boolean late = change.seconds() == Change.DELETE && item != null && !isHeld(queue, lease);
        Status expected;
        if (late && (item.group.isEmpty() || queue.isFair())) {
            model.state.acknowledge(queue, item, new QueueCommand.Acknowledge(lease));
            expected = Status.DONE;
        } else {
            expected = late && !queue.deliverable(true).contains(item) ? Status.LEASE_LOST : settleAsNative(change);
        }
        require(status == expected, change, "gets " + status);
    }

    private Status settleAsNative(Change change) {
        QueueCommand command = change.seconds() == Change.DELETE
                ? new QueueCommand.Acknowledge(change.lease())
                : new QueueCommand.Extend(change.lease(), 1_000L * change.seconds());
        return model.apply(command).reason() == null ? Status.DONE : Status.LEASE_LOST;
    }
}
