package org.ftqueue.statemachine.queue.sqs;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Handlers;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/**
 * Handles the pushes of the JSON API. A push with a token leaves one row for each run of consecutive ids, under consecutive keys: the
 * first number, and the length of the run. The rows of one push expire together.
 */
public record JobPushes(QueueTable queues, Handlers parts, SqsMemory memory) {
    private static final Result FULL = new Result.Rejected(
            Reason.LIMIT_EXCEEDED,
            "the cluster cannot remember more idempotency keys until older ones expire; try again, and push several jobs in each request");

    /** Returns the handler of {@link SqsOps#PUSH_JOBS}. */
    public List<Handler<?>> handlers() {
        return List.of(new Handler<>(
                SqsOps.PUSH_JOBS, (access, push) -> access.needs(Right.PUSH, QueueRef.of(push.queue())), this::push));
    }

    /** Returns whether its key is known, so that it will store nothing. */
    public boolean isRetry(Handler.Call call, PushJobs push) {
        QueueView queue = queues.read(QueueRef.of(push.queue()));
        RecentKeys.Key key = queue == null ? null : keyOf(call, queue, push);
        return key != null && memory.pushes().get(key) != null;
    }

    /** By the queue's id, since a new queue with the same label does not have the jobs. Null without a token. */
    private RecentKeys.@Nullable Key keyOf(Handler.Call call, QueueView queue, PushJobs push) {
        return push.token().isEmpty()
                ? null
                : memory.key(
                        Integer.toString(queue.id()),
                        call.caller().name(),
                        ChosenKey.of(push.token()).key());
    }

    private Result push(Handler.Call call, PushJobs push) {
        QueueView queue = queues.read(QueueRef.of(push.queue()));
        if (queue == null) {
            return Result.noSuchQueue(QueueRef.of(push.queue()));
        }
        RecentKeys.Key key = keyOf(call, queue, push);
        ChosenKey chosen = ChosenKey.of(push.token());
        if (key != null) {
            RecentKeys.Row first = memory.pushes().get(key);
            if (first != null) {
                List<ItemId> earlier = recall(queue, key);
                return chosen.hasContentOf(first)
                        ? new Result.Bytes(SqsCodec.ids(earlier))
                        : ChosenKey.reused(earlier.get(0));
            } else if (!memory.hasSpaceForPush(push.mostRuns(), push.halvings())) {
                return FULL;
            }
        }
        // A single push needs no copy of its queue for a rollback.
        Result result = parts.apply(
                call,
                push.jobs().size() == 1
                        ? new QueueCommand.PushForIds(push.jobs().get(0))
                        : push.asTransaction());
        if (!(result instanceof Result.Reply reply)) {
            return result;
        }
        List<Result.Reply> replies = reply instanceof Result.Steps steps ? steps.replies() : List.of(reply);
        List<ItemId> ids = replies.stream()
                .map(each -> ItemCodec.decodePushed(each.encode(queues.store()))
                        .ids()
                        .get(0))
                .toList();
        if (key != null) {
            remember(key, chosen, ids, call.stampNanos());
        }
        return new Result.Bytes(SqsCodec.ids(ids));
    }

    private void remember(RecentKeys.Key key, ChosenKey chosen, List<ItemId> ids, long stampNanos) {
        int runs = 0;
        int start = 0;
        for (int end = 1; end <= ids.size(); end++) {
            if (end == ids.size() || ids.get(end).number() != ids.get(end - 1).number() + 1) {
                memory.pushes().put(key.plus(runs++), ids.get(start).number(), chosen.detail(end - start), stampNanos);
                start = end;
            }
        }
    }

    private List<ItemId> recall(QueueView queue, RecentKeys.Key key) {
        List<ItemId> ids = new ArrayList<>();
        int runs = 0;
        for (RecentKeys.Row run = memory.pushes().get(key);
                run != null;
                run = memory.pushes().get(key.plus(++runs))) {
            for (int i = 0; i < ChosenKey.own(run); i++) {
                ids.add(queue.ids().of(queue.id(), run.value() + i));
            }
        }
        return ids;
    }
}
