package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Handles the commands that create, configure, pause, empty and destroy queues. */
public final class Management {
    private final QueueTable queues;
    private final ScheduledPushes scheduled;

    public Management(QueueTable queues, ScheduledPushes scheduled) {
        this.scheduled = scheduled;
        this.queues = queues;
    }

    public List<Handler<?>> handlers() {
        return Stream.concat(ofQueues().stream(), new FairQueues(queues).handlers().stream())
                .toList();
    }

    private List<Handler<?>> ofQueues() {
        return List.of(
                new Handler<>(ManagementOps.CREATE, this::lacking, (call, create) -> create(create.label())),
                new Handler<>(
                        ManagementOps.DESTROY,
                        (access, destroy) -> access.needs(Right.MANAGE, destroy.queue()),
                        (call, destroy) -> destroy(destroy)),
                new Handler<>(
                        ManagementOps.PURGE,
                        (access, purge) -> access.needs(Right.MANAGE, purge.queue()),
                        (call, purge) -> purge(purge.queue())),
                new Handler<>(ManagementOps.SET_OPTIONS, this::lacking, (call, set) -> setOptions(set)),
                new Handler<>(
                        ManagementOps.CONFIGURE, this::lacking, (call, change) -> configure(change, call.stampNanos())),
                new Handler<>(
                        ManagementOps.PAUSE,
                        (access, pause) -> access.needs(Right.MANAGE, pause.queue()),
                        (call, pause) -> setPaused(pause.queue(), true)),
                new Handler<>(
                        ManagementOps.RESUME,
                        (access, resume) -> access.needs(Right.MANAGE, resume.queue()),
                        (call, resume) -> setPaused(resume.queue(), false)),
                new Handler<>(
                        ManagementOps.SET_LIMITS, (access, set) -> access.needsAdmin(), (call, set) -> setLimits(set)),
                new Handler<>(
                        ManagementOps.CHANGE_LIMITS,
                        (access, change) -> access.needsAdmin(),
                        (call, change) -> changeLimits(change)));
    }

    /** Creating a queue that exists only tells its id. */
    private @Nullable String lacking(QueueAccess access, Create create) {
        QueueRef queue = QueueRef.of(create.label());
        return queues.read(queue) == null ? access.needs(Right.DECLARE, queue) : access.needsAny(queue);
    }

    private Result create(Label label) {
        QueueView queue = queues.read(QueueRef.of(label));
        if (queue == null) {
            queue = queues.create(label, QueueOptions.DEFAULT).orElse(null);
        }
        return queue == null
                ? new Result.Rejected(
                        Reason.LIMIT_EXCEEDED, "there are " + queues.size() + " queues, which is the limit")
                : Result.number(queue.id());
    }

    private Result destroy(Destroy destroy) {
        QueueView queue = queues.read(destroy.queue());
        if (queue == null) {
            return Result.noSuchQueue(destroy.queue());
        }
        long size = queue.itemCount();
        if (destroy.onlyIfEmpty() && size > 0) {
            return new Result.Rejected(
                    Reason.QUEUE_NOT_EMPTY, "queue '" + queue.label() + "' holds " + Capacity.items(size));
        }
        Result refusal = destroy.onlyIfEmpty() ? refusalIfInUse(queue) : null;
        if (refusal != null) {
            return refusal;
        }
        queues.destroy(queue);
        return Result.number(size);
    }

    /** The schedule is not named, since listing it needs another right. */
    private @Nullable Result refusalIfInUse(QueueView queue) {
        if (!queues.follows(LevelRule.SCHEDULES_AND_KEPT_JOBS_PREVENT_DESTROY)) {
            return null;
        } else if (scheduled.anyPushesTo(queue.label())) {
            return new Result.Rejected(
                    Reason.QUEUE_NOT_EMPTY,
                    "a schedule pushes to queue '" + queue.label()
                            + "'; find it with 'ftq schedule list', and remove it");
        }
        long kept = DoneItems.countIn(queues.read(-queue.id()));
        return kept == 0
                ? null
                : new Result.Rejected(
                        Reason.QUEUE_NOT_EMPTY,
                        "queue '" + queue.label() + "' keeps " + kept
                                + (kept == 1 ? " finished job" : " finished jobs"));
    }

    private Result purge(QueueRef ref) {
        QueueView queue = queues.read(ref);
        if (queue == null) {
            return Result.noSuchQueue(ref);
        }
        return Result.number(queues.write(queue).removeAll(Departure.PURGED));
    }

    /** Choosing the dead-letter queue moves items, so it needs the rights of a move. Below level 3 it needs no {@code take}. */
    private @Nullable String lacking(QueueAccess access, SetOptions set) {
        Optional<Label> named = set.options().deadLetters();
        String lacking = QueueAccess.both(
                access.needs(Right.DECLARE, set.queue()),
                named.isPresent() ? access.needs(Right.PUSH, QueueRef.of(named.get())) : null);
        return lacking == null && queues.follows(LevelRule.REDIRECT_NEEDS_TAKE) && redirects(set)
                ? access.needs(Right.TAKE, set.queue())
                : lacking;
    }

    /** Returns whether dead letters would leave the queue for another one than so far. */
    private boolean redirects(SetOptions set) {
        QueueView queue = queues.read(set.queue());
        if (queue == null) {
            return false;
        }
        Optional<Label> target =
                set.options().deadLettersOf(queue.label()).filter(label -> !label.equals(queue.label()));
        return target.isPresent() && !target.equals(queue.deadLetters());
    }

    private Result setOptions(SetOptions set) {
        Queue queue = queues.write(set.queue());
        if (queue == null) {
            return Result.noSuchQueue(set.queue());
        }
        queue.setOptions(set.options());
        return Result.DONE;
    }

    private @Nullable String lacking(QueueAccess access, Configure change) {
        boolean mayRedirect = change.options().isPresent()
                || change.singleOptions().deadLetters().isPresent();
        return QueueAccess.both(
                access.needsToChange(change.queue(), removal(change)),
                mayRedirect
                        ? lacking(access, new SetOptions(change.queue(), change.optionsAfter(QueueOptions.DEFAULT)))
                        : null);
    }

    /** Returns how a change removes jobs; null if it removes none. */
    private @Nullable String removal(Configure change) {
        QueueView queue = queues.read(change.queue());
        QueueSettings before = queue == null ? QueueSettings.DEFAULT : queue.settings();
        QueueView done = queue == null ? null : queues.read(-queue.id());
        if (done != null
                && DoneItems.countIn(done) > 0
                && change.keepDoneMillis().isPresent()) {
            // A worker can have jobs kept in a queue that keeps none.
            before = before.withKeepDone(done.settings().keepDoneMillis());
        }
        return change.appliedTo(before).removalAfter(before).orElse(null);
    }

    private Result configure(Configure change, long stampNanos) {
        Queue queue = queues.write(change.queue());
        if (queue == null) {
            return Result.noSuchQueue(change.queue());
        } else if (change.keepDoneMillis().orElse(0) > 0 && queues.timeOfDay().millis() == TimeOfDay.UNKNOWN) {
            return new Result.Rejected(Reason.NOT_YET, "only a Raft cluster keeps done items, since they go to disk");
        }
        QueueSettings settings = change.appliedTo(queue.settings());
        Result refusal = FairSettings.refusal(queue, settings.fairness());
        if (refusal != null) {
            return refusal;
        }
        if (change.options().isPresent() || !change.singleOptions().isEmpty()) {
            queue.setOptions(change.optionsAfter(queue.options()));
        }
        queue.setSettings(settings);
        boolean wasFair = queue.turns() != null;
        FairSettings.follow(queue, stampNanos);
        if (!wasFair) {
            FairSettings.keepRunsApart(queue, scheduled.all(), stampNanos);
        }
        change.rate().ifPresent(rate -> queue.setPace(queue.pace().changedTo(rate, stampNanos)));
        change.keepDoneMillis().ifPresent(millis -> new DoneItems(queues).follow(queue));
        return Result.DONE;
    }

    private Result setPaused(QueueRef ref, boolean paused) {
        Queue queue = queues.write(ref);
        if (queue == null) {
            return Result.noSuchQueue(ref);
        }
        boolean changed = queue.settings().paused() != paused;
        queue.setSettings(queue.settings().withPaused(paused));
        return Result.number(changed ? 1 : 0);
    }

    private Result changeLimits(QueueCommand.ChangeLimits change) {
        queues.setLimits(change.appliedTo(queues.limits()));
        return new Result.Bytes(QueueReplies.limitsReply(queues.limits()));
    }

    private Result setLimits(SetLimits set) {
        queues.setLimits(set.limits());
        return Result.DONE;
    }
}
