package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.GroupItems;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles the commands that pause, resume, purge and move one group of a fair queue. */
public final class GroupCommands {

    private final QueueTable queues;
    private final Pushes pushes;

    public GroupCommands(QueueTable queues, Pushes pushes) {
        this.queues = queues;
        this.pushes = pushes;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(GroupOps.PAUSE_GROUP, GroupCommands::manages, (call, pause) -> setPaused(pause, true)),
                new Handler<>(
                        GroupOps.RESUME_GROUP, GroupCommands::manages, (call, resume) -> setPaused(resume, false)),
                new Handler<>(
                        GroupOps.PURGE_GROUP,
                        GroupCommands::manages,
                        (call, purge) -> onItems(purge, (queue, items) -> purge(queue, items, purge))),
                new Handler<>(
                        GroupOps.MOVE_GROUP,
                        (access, move) -> QueueAccess.both(
                                access.needs(Right.TAKE, move.queue()), access.needs(Right.PUSH, move.to())),
                        (call, move) -> onItems(move, (queue, items) -> move(queue, items, move, call.stampNanos()))));
    }

    private static @Nullable String manages(QueueAccess access, GroupCommand command) {
        return access.needs(Right.MANAGE, command.queue());
    }

    /** Returns the items of a group; empty if the queue does not know all its items by group. Any thread, for a frozen queue. */
    public static Optional<GroupItems> itemsOf(QueueView queue, Label group) {
        return queue.isConverting() ? Optional.empty() : convertedOf(queue, group);
    }

    private static Optional<GroupItems> convertedOf(QueueView queue, Label group) {
        return Optional.ofNullable(queue.turns()).map(turns -> new GroupItems(queue.tracked(), turns.get(group)));
    }

    private Result setPaused(GroupCommand command, boolean pause) {
        Queue queue = queues.write(command.queue());
        Turns turns = queue == null ? null : queue.turns();
        if (queue == null) {
            return Result.noSuchQueue(command.queue());
        } else if (turns == null) {
            return notFair(queue);
        } else if (turns.paused().contains(command.group()) == pause) {
            return Result.number(0);
        } else if (pause && turns.paused().size() >= GroupCommand.MAX_PAUSED) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    GroupCommand.MAX_PAUSED + " groups of queue '" + queue.label()
                            + "' are paused, which is the limit; resume one, or pause the whole queue");
        }
        queue.setTurns(turns.withPaused(command.group(), pause));
        return Result.number(1);
    }

    private Result onItems(GroupCommand command, BiFunction<QueueView, GroupItems, Result> step) {
        QueueView queue = queues.read(command.queue());
        return queue == null
                ? Result.noSuchQueue(command.queue())
                : convertedOf(queue, command.group())
                        .map(items -> step.apply(queue, items))
                        .orElseGet(() -> notFair(queue));
    }

    private static Result notFair(QueueView queue) {
        return new Result.Rejected(
                Reason.MALFORMED,
                "only a fair queue can pause, purge or move one group; set '--fair on' for queue '" + queue.label()
                        + "'");
    }

    /** Reads no chunk, unless a part also has items that arrived after the first step. So it works with a full heap or a lost chunk. */
    private Result purge(QueueView before, GroupItems items, PurgeGroup purge) {
        long end = endOf(before, purge.end());
        List<ColdPart> parts = items.parts()
                .takeWhile(part -> part.first() < end)
                .filter(part -> part.last() < end)
                .limit(GroupStep.MAX_ITEMS)
                .toList();
        // Were leased items the first to go, their places would let the group start further jobs.
        List<StoredItem> tracked = firstOf(items.ready(0), end, GroupStep.MAX_ITEMS - parts.size(), Long.MAX_VALUE);
        tracked.addAll(
                firstOf(items.unready(0), end, GroupStep.MAX_ITEMS - parts.size() - tracked.size(), Long.MAX_VALUE));
        if (parts.isEmpty() && tracked.isEmpty()) {
            return loadOrFinish(before, items, end, GroupStep.MAX_ITEMS);
        }
        Queue queue = queues.write(before);
        parts.forEach(part -> queue.remove(part, Departure.PURGED));
        tracked.forEach(item -> queue.remove(item, Departure.PURGED));
        long count = tracked.size() + parts.stream().mapToLong(ColdPart::size).sum();
        return step(
                queue,
                count,
                end,
                convertedOf(queue, purge.group()).orElseThrow().first());
    }

    private Result move(QueueView from, GroupItems items, MoveGroup move, long stampNanos) {
        QueueView to = queues.read(move.to());
        if (to == null) {
            return Result.noSuchQueue(move.to());
        } else if (from.id() == to.id()) {
            return Pops.toItself(from);
        }
        long end = endOf(from, move.end());
        int count = Math.min(move.count(), GroupStep.MAX_ITEMS);
        List<StoredItem> moving = firstOf(
                items.ready(0),
                Math.min(Math.min(end, firstUnconverted(from)), items.group().firstPart()),
                count,
                QueueCommand.MAX_BATCH_BYTES);
        if (moving.isEmpty()) {
            return loadOrFinish(from, items, end, count);
        }
        // Otherwise a target whose limit is below one step would never get an item.
        Result result = moveAll(move, moving, end, stampNanos);
        for (int half = moving.size() / 2; half > 0 && Result.isRejected(result); half /= 2) {
            result = moveAll(move, moving.subList(0, half), end, stampNanos);
        }
        return result;
    }

    private Result moveAll(MoveGroup move, List<StoredItem> moving, long end, long stampNanos) {
        return queues.allOrNothing(Result::isRejected, () -> {
            Queue queue = queues.write(queues.existing(move.queue()));
            moving.forEach(item -> queue.remove(item, Departure.MOVED));
            Result refusal = pushes.move(queue, queues.write(queues.existing(move.to())), stampNanos, moving);
            return refusal != null
                    ? refusal
                    : step(
                            queue,
                            moving.size(),
                            end,
                            convertedOf(queue, move.group())
                                    .orElseThrow()
                                    .group()
                                    .first());
        });
    }

    private static long endOf(QueueView queue, long given) {
        return given == GroupStep.FIRST ? queue.pushed() : given;
    }

    /** Returns the first items whose numbers are below {@code end}. The very first may exceed {@code mostBytes}. */
    private static List<StoredItem> firstOf(Iterator<StoredItem> items, long end, int count, long mostBytes) {
        List<StoredItem> first = new ArrayList<>();
        long bytes = 0;
        while (first.size() < count && items.hasNext()) {
            StoredItem item = items.next();
            bytes += item.body().length();
            if (item.number() >= end || (bytes > mostBytes && !first.isEmpty())) {
                break;
            }
            first.add(item);
        }
        return first;
    }

    /** For a step that has found nothing to do: asks the leader for the first items in the group's parts, if they are to go too. */
    private Result loadOrFinish(QueueView queue, GroupItems items, long end, int count) {
        List<ItemId> ids = items.parts()
                .takeWhile(part -> part.first() < Math.min(end, firstUnconverted(queue)))
                .flatMapToLong(part ->
                        LongStream.iterate(part.first(), number -> number < end, number -> part.ceiling(number + 1)))
                .limit(count)
                .mapToObj(number -> queue.ids().of(queue.id(), number))
                .toList();
        if (!ids.isEmpty()) {
            queues.wants().need(queue, ids);
            return Result.NOT_LOADED;
        }
        return (firstUnconverted(queue) < end && !FairSteps.canConvert(queue))
                ? awaitConversion(queue)
                : step(queue, 0, end, StoredItem.NO_NUMBER);
    }

    /** A purge or a move follows a conversion, since it may free the space that the conversion waits for. */
    private static long firstUnconverted(QueueView queue) {
        return queue.isConverting() ? queue.tracked().unconverted().first() : StoredItem.NO_NUMBER;
    }

    private Result awaitConversion(QueueView queue) {
        if (FairSteps.needsLoad(queue)) {
            queues.wants().noteFirst(queue, 1);
            return Result.NOT_LOADED;
        }
        return new Result.Rejected(
                Reason.LIMIT_EXCEEDED,
                "the group may have more items in the backlog that queue '" + queue.label() + "' has yet to sort; "
                        + (FairSteps.lacksSpace(queue)
                                ? "that waits for space, so finish or purge the largest group first"
                                : "that waits for a lost chunk, which 'ftq cluster health' names"));
    }

    private static Result step(QueueView queue, long count, long end, long firstLeft) {
        return new Result.Bytes(
                GroupCodec.step(new GroupStep(count, end, Math.min(firstLeft, firstUnconverted(queue)) < end)));
    }
}
