package org.ftqueue.statemachine.queue.sqs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Pushes;
import org.ftqueue.statemachine.queue.command.QueueAccess;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.MoveTasks;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.Retention;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Runs move tasks, and deletes items whose retention period is over. Both advance with replicated time, whichever node leads. */
public final class SqsTasks {
    /** Between two steps of one queue that has work left. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    // Most that one entry does, in all queues together.
    private static final int MOST_ITEMS = 10_000;
    private static final long MOST_MOVED_BYTES = 1 << 20;

    private final QueueTable queues;
    private final Bookkeeping bookkeeping;
    private final DeliveryCursor cursor;
    private final Pushes pushes;
    private final SqsMemory memory;

    private int itemsLeft;
    private long bytesLeft;

    public SqsTasks(
            QueueTable queues, Bookkeeping bookkeeping, DeliveryCursor cursor, Pushes pushes, SqsMemory memory) {
        this.queues = queues;
        this.bookkeeping = bookkeeping;
        this.cursor = cursor;
        this.pushes = pushes;
        this.memory = memory;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        SqsOps.START_MOVE,
                        (access, start) -> lacking(access, start.queue(), start.destination()),
                        this::start),
                new Handler<>(
                        SqsOps.CANCEL_MOVE,
                        (access, cancel) -> lacking(access, cancel.queue(), Optional.empty()),
                        (call, cancel) -> cancel(cancel)));
    }

    private static @Nullable String lacking(QueueAccess access, Label from, Optional<Label> to) {
        return QueueAccess.both(
                access.needs(Right.TAKE, QueueRef.of(from)),
                to.isPresent() ? access.needs(Right.PUSH, QueueRef.of(to.get())) : null);
    }

    private Result start(Handler.Call call, SqsStartMove start) {
        RecentKeys.Key key = memory.keyOf(call, start, start.token());
        RecentKeys.Row earlier = key == null ? null : memory.changes().get(key);
        Result done = earlier == null ? refusal(start) : Result.number(earlier.value());
        if (done != null) {
            return done;
        }
        Queue queue = queues.write(queues.existing(QueueRef.of(start.queue())));
        MoveTasks moves = queue.sqs().moves();
        // With the queue's id, a later queue of the same label has other numbers.
        long number = 1
                + (moves.tasks().isEmpty()
                        ? (long) queue.id() << 32
                        : moves.newest().number());
        MoveTask task = new MoveTask(
                number,
                start.destination(),
                start.perSecond(),
                queues.timeOfDay().millis(),
                queue.readyCount(),
                0,
                MoveState.RUNNING,
                "");
        queue.setSqs(queue.sqs()
                .with(moves.started(task, call.caller().identity().withoutKey(), queue.pushed(), call.stampNanos())));
        if (key != null) {
            memory.changes().put(key, number, 0, call.stampNanos());
        }
        return Result.number(number);
    }

    private @Nullable Result refusal(SqsStartMove start) {
        Label label = start.queue();
        for (Label needed : List.of(label, start.destination().orElse(label))) {
            if (queues.read(QueueRef.of(needed)) == null) {
                return Result.noSuchQueue(QueueRef.of(needed));
            }
        }
        if (start.destination().equals(Optional.of(label))) {
            return malformed(label, "cannot be moved to itself; name another destination");
        } else if (queues.existing(QueueRef.of(label)).sqs().moves().isRunning()) {
            return malformed(label, "has a move task that is running; wait for it, or cancel it");
        }
        return queues.freeze().values().stream().anyMatch(source -> SqsQueues.isSourceOf(source, label))
                ? null
                : malformed(label, "is not the dead-letter queue of any queue; 'ftq queue move' moves other queues");
    }

    private static Result malformed(Label queue, String problem) {
        return new Result.Rejected(Reason.MALFORMED, "queue '" + queue + "' " + problem);
    }

    private Result cancel(SqsCancelMove cancel) {
        Queue queue = queues.write(QueueRef.of(cancel.queue()));
        if (queue == null) {
            return Result.noSuchQueue(QueueRef.of(cancel.queue()));
        }
        MoveTasks moves = queue.sqs().moves();
        if (moves.isRunning() && moves.newest().number() == cancel.task()) {
            moves = moves.with(moves.newest().after(0, MoveState.CANCELLED, ""), Deadline.NEVER);
            queue.setSqs(queue.sqs().with(moves));
        }
        return Result.number(moves.tasks().stream()
                .filter(task -> task.number() == cancel.task() && task.state() == MoveState.CANCELLED)
                .mapToLong(MoveTask::moved)
                .findFirst()
                .orElse(-1));
    }

    // ---- time

    /** Does the steps that are due; {@code rights} returns what the creator of a task may do now. */
    public void timePasses(long stampNanos, Function<Identity, Permissions> rights) {
        itemsLeft = MOST_ITEMS;
        bytesLeft = MOST_MOVED_BYTES;
        bookkeeping.beginCommand();
        bookkeeping.runDue(Timer.SQS, stampNanos, queue -> {
            MoveTasks moves = queue.sqs().moves();
            if (moves.dueNanos() <= stampNanos) {
                QueueAccess access =
                        new QueueAccess(queues, rights.apply(moves.creator().orElseThrow()));
                queue.setSqs(queue.sqs().with(move(queue, moves, access, stampNanos)));
            } else {
                queue.setSqs(queue.sqs().with(expire(queue, stampNanos)));
            }
            bookkeeping.afterChange();
        });
    }

    private MoveTasks move(Queue queue, MoveTasks moves, QueueAccess access, long stampNanos) {
        MoveTask task = moves.newest();
        long nanosEach =
                TimeUnit.SECONDS.toNanos(1) / (task.perSecond() == 0 ? SqsCommands.MAX_MOVE_RATE : task.perSecond());
        // A step can come late, and makes up for a short delay.
        long nextNanos = Math.max(moves.dueNanos(), stampNanos - 2 * PAUSE_NANOS);
        int moved = 0;
        while (nextNanos <= stampNanos && bytesLeft > 0 && itemsLeft > 0) {
            StoredItem item = cursor.nextBelow(queue, moves.endNumber());
            if (item == null) {
                break;
            } else if (moveItem(queue, item, task, access, stampNanos) instanceof Result.Rejected refusal) {
                return moves.with(task.after(moved, MoveState.FAILED, refusal.hint()), Deadline.NEVER);
            }
            moved++;
            nextNanos += nanosEach;
        }
        MoveState state = ReadyItems.anyBelow(queue, moves.endNumber()) ? MoveState.RUNNING : MoveState.COMPLETED;
        return moves.with(task.after(moved, state, ""), nextNanos > stampNanos ? nextNanos : stampNanos + PAUSE_NANOS);
    }

    /** Returns null if the item was moved; otherwise it stays. */
    private @Nullable Result moveItem(Queue from, StoredItem item, MoveTask task, QueueAccess access, long stampNanos) {
        Optional<Label> target = task.destination()
                .or(() -> Optional.ofNullable(item.extras().failure())
                        .filter(StoredFailure::dead)
                        .map(StoredFailure::queue));
        if (target.isEmpty() || target.get().equals(from.label())) {
            // Programs compare this text.
            return new Result.Rejected(Reason.MALFORMED, "CouldNotDetermineMessageSource");
        }
        Result denial = access.caller().isAdmin() ? null : access.denial(lacking(access, from.label(), target));
        Queue to = queues.write(QueueRef.of(target.get()));
        if (denial != null || to == null) {
            return denial == null ? Result.noSuchQueue(QueueRef.of(target.get())) : denial;
        }
        Result refusal = pushes.move(from, to, stampNanos, List.of(item));
        if (refusal == null) {
            bytesLeft -= item.body().length();
            itemsLeft--;
            from.remove(item, Departure.MOVED);
            cursor.advance(from);
        }
        return refusal;
    }

    private Retention expire(Queue queue, long stampNanos) {
        long periodNanos = TimeUnit.SECONDS.toNanos(queue.sqs().number(SqsAttribute.RETENTION_PERIOD));
        boolean fromReady = queue.follows(LevelRule.RETENTION_FROM_READY);
        Retention retention = queue.sqs().retention().at(stampNanos, periodNanos, queue.pushed(), fromReady);
        boolean unfinished;
        if (fromReady) {
            RetentionSweep sweep = new RetentionSweep(cursor, queue, itemsLeft);
            retention = sweep.run(retention, stampNanos - periodNanos);
            itemsLeft = sweep.stepsLeft();
            unfinished = sweep.isUnfinished(retention);
        } else {
            itemsLeft = cursor.expireBelow(queue, retention.expiredBelow(), itemsLeft);
            unfinished = itemsLeft == 0 || ReadyItems.anyBelow(queue, retention.expiredBelow());
        }
        return unfinished ? retention.dueAt(stampNanos + PAUSE_NANOS) : retention;
    }
}
