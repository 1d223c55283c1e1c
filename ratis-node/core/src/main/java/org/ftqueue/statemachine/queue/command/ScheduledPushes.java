package org.ftqueue.statemachine.queue.command;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.RemoveSchedule;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.schedule.CronDays;
import org.ftqueue.schedule.Progress;
import org.ftqueue.schedule.Step;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.BytesByQueue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Keeps the schedules of users, and pushes their items when the leader orders a {@link Step}. It knows no calendar. */
public final class ScheduledPushes {
    /** The records of one schedule, without texts, arrays, spans and its last result. */
    private static final int RECORDS_BYTES = 220;

    private static final int SPAN_BYTES = 36;
    private static final int RUN_BYTES = 112;
    private static final int OPTIONS_BYTES = 200;

    /** The record and the attributes of a run that is still to be pushed, and the schedule's place among the overdue ones. */
    private static final int RESERVED_BYTES = 768;

    /** Begins the key of {@link ScheduleDefinition#unique}. */
    private static final String KEY_PREFIX = "schedule:";

    private static final Result NO_TIME_OF_DAY =
            new Result.Rejected(Reason.NOT_YET, "only a Raft cluster at level 3 has a time of day, and so schedules");

    private final QueueTable queues;
    private final Handlers handlers;

    private TreePMap<String, StoredSchedule> byName = TreePMap.empty();
    private BytesByQueue heldBytes = BytesByQueue.NONE;

    /** The names of the schedules that have a {@link StoredSchedule#rejectedDue}. Derived. */
    private TreePSet<String> overdue = TreePSet.empty();

    /** Whether the state may have changed since these were last tried. It only asks for an entry, and is no replicated state. */
    private boolean changedSinceRetry = true;

    public ScheduledPushes(QueueTable queues, Handlers handlers) {
        this.queues = queues;
        this.handlers = handlers;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(ScheduleOps.ADD_SCHEDULE, this::lacking, this::add),
                new Handler<>(
                        ScheduleOps.REMOVE_SCHEDULE,
                        (access, remove) -> lacking(access, rightToRemove(remove.name()), remove.name()),
                        (call, remove) -> remove(remove)),
                new Handler<>(
                        ScheduleOps.PAUSE_SCHEDULE,
                        (access, pause) -> lacking(access, Right.MANAGE, pause.name()),
                        (call, pause) -> setPaused(pause.name(), true)),
                new Handler<>(
                        ScheduleOps.RESUME_SCHEDULE,
                        (access, resume) -> lacking(access, Right.MANAGE, resume.name()),
                        (call, resume) -> setPaused(resume.name(), false)));
    }

    private @Nullable String lacking(QueueAccess access, AddSchedule add) {
        QueueRef queue = QueueRef.of(add.schedule().queue());
        return QueueAccess.both(
                QueueAccess.both(access.needs(Right.DECLARE, queue), access.needs(Right.PUSH, queue)),
                add.replace() ? lacking(access, Right.DECLARE, add.schedule().name()) : null);
    }

    /** Removing a paused schedule and adding it again would end the pause. */
    private Right rightToRemove(String name) {
        StoredSchedule old = byName.get(name);
        return old != null && old.paused() ? Right.MANAGE : Right.DECLARE;
    }

    private @Nullable String lacking(QueueAccess access, Right right, String name) {
        StoredSchedule old = byName.get(name);
        // The label is not named: the listing hides it from this caller too.
        return old == null || access.needs(right, QueueRef.of(old.definition().queue())) == null
                ? null
                : "the right '" + access.word(right) + "' on the queue of schedule '" + name + "'";
    }

    private boolean lacksTimeOfDay() {
        return queues.timeOfDay().millis() == TimeOfDay.UNKNOWN;
    }

    private Result add(Handler.Call call, AddSchedule add) {
        ScheduleDefinition definition = add.schedule();
        QueueRef queue = QueueRef.of(definition.queue());
        StoredSchedule old = byName.get(definition.name());
        if (queues.follows(LevelRule.CRON_HAS_ONE_READING)) {
            Optional<String> doubt = CronDays.doubt(definition.timetable());
            definition = CronDays.withTimes(definition, CronDays.stored(definition.timetable()));
            if (doubt.isPresent()
                    && (old == null || !old.definition().timetable().equals(definition.timetable()))) {
                return new Result.Rejected(Reason.MALFORMED, doubt.get());
            }
        }
        if (lacksTimeOfDay()) {
            return NO_TIME_OF_DAY;
        } else if (queues.read(queue) == null) {
            return Result.noSuchQueue(queue);
        } else if (old != null && !add.replace() && !adopts(call, old, definition)) {
            return old.definition().equals(definition)
                    ? Result.number(0)
                    : new Result.Rejected(
                            Reason.SCHEDULE_EXISTS,
                            "schedule '" + definition.name()
                                    + "' exists with other times, another queue or another item; replace it, or choose another name");
        } else if (old == null && byName.size() >= ScheduleDefinition.MAX_SCHEDULES) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "there are " + byName.size() + " schedules, which is the limit; remove one first");
        }
        Identity creator = call.caller().identity();
        boolean fromFile = add.fromFile() || (old != null && old.fromFile());
        boolean paused = old != null && old.paused();
        // With the same times, a replacement neither skips nor repeats one.
        put(
                old != null && old.definition().timetable().equals(definition.timetable())
                        ? new StoredSchedule(
                                definition,
                                creator,
                                call.stampNanos(),
                                old.progress(),
                                old.pushes(),
                                old.failures(),
                                old.last(),
                                fromFile,
                                paused)
                        : new StoredSchedule(
                                definition,
                                creator,
                                call.stampNanos(),
                                Progress.startingAt(queues.timeOfDay().millis()),
                                0,
                                0,
                                Optional.empty(),
                                fromFile,
                                paused));
        return Result.number(1);
    }

    /** A schedule from before access control has no creator, so an equal one gives it the rights of its caller. */
    private static boolean adopts(Handler.Call call, StoredSchedule old, ScheduleDefinition definition) {
        return old.creator().equals(Identity.UNKNOWN)
                && !call.caller().identity().equals(Identity.UNKNOWN)
                && old.definition().equals(definition);
    }

    private Result remove(RemoveSchedule remove) {
        StoredSchedule old = byName.get(remove.name());
        if (old == null) {
            return missing(remove.name());
        }
        byName = byName.minus(remove.name());
        count(old, -1);
        return Result.DONE;
    }

    private Result setPaused(String name, boolean paused) {
        StoredSchedule old = byName.get(name);
        if (old == null) {
            return missing(name);
        } else if (old.paused() == paused) {
            return Result.number(0);
        }
        put(paused ? old.pause() : old.resumeAt(queues.timeOfDay().millis()));
        return Result.number(1);
    }

    private Result missing(String name) {
        return lacksTimeOfDay()
                ? NO_TIME_OF_DAY
                : new Result.Rejected(
                        Reason.NO_SUCH_SCHEDULE, "there is no schedule '" + name + "'; 'ftq schedule list' shows them");
    }

    /** Returns a reply that {@code page} computes later from the schedules whose names follow this one. */
    public Result listAfter(String name, Function<Collection<StoredSchedule>, byte[]> page) {
        Collection<StoredSchedule> rest = byName.tailMap(name, false).values();
        return lacksTimeOfDay() ? NO_TIME_OF_DAY : new Result.Later(() -> page.apply(rest));
    }

    /**
     * Executes a step. The leader plans no further step for a due time whose push is rejected; {@link #retryOverdue} pushes it.
     *
     * @param rights returns what an identity may do now
     * @return a number: the code of the reason if this push is the first rejected one in a row, otherwise 0
     */
    public Result run(Step step, long stampNanos, Function<Identity, Permissions> rights) {
        StoredSchedule schedule = byName.get(step.name());
        if (schedule == null || !schedule.accepts(step)) {
            return Result.number(0);
        } else if (step.run().isEmpty()) {
            put(schedule.after(step, Optional.empty()));
            return Result.number(0);
        }
        Instant due = Instant.ofEpochMilli(step.run().get().toMillis());
        Result result = push(schedule, due, stampNanos, rights);
        if (result instanceof Result.Rejected refusal) {
            put(schedule.after(step, Optional.of(runOf(due, result))));
            return Result.number(schedule.isFailing() ? 0 : refusal.reason().code());
        }
        put(schedule.after(step, hasStored(result) ? Optional.of(runOf(due, result)) : Optional.empty()));
        return Result.number(0);
    }

    /**
     * Tries the rejected due times again, in the first entry of each second of replicated time. Must be called once for each entry. Only
     * an entry can remove the cause of a rejection, so the attempts need no entries of their own.
     */
    public void retryOverdue(boolean firstOfSecond, long stampNanos, Function<Identity, Permissions> rights) {
        changedSinceRetry = !firstOfSecond;
        if (!firstOfSecond || !hasOverdue()) {
            return;
        }
        for (String name : overdue) {
            StoredSchedule schedule = Objects.requireNonNull(byName.get(name));
            Instant due = schedule.rejectedDue().orElseThrow();
            Result result = push(schedule, due, stampNanos, rights);
            put(schedule.afterRetry(runOf(due, result), hasStored(result)));
        }
    }

    private boolean hasOverdue() {
        return !overdue.isEmpty() && queues.follows(LevelRule.REJECTED_DUE_TIME_STAYS_DUE);
    }

    /** Must be called after each command that was applied. */
    public void noteChange() {
        changedSinceRetry = true;
    }

    /** Returns whether one more entry is needed, since a rejected due time may be pushed now. */
    public boolean needsTime() {
        return changedSinceRetry && hasOverdue();
    }

    private static ScheduleInfo.Run runOf(Instant due, Result push) {
        return push instanceof Result.Rejected refusal
                ? new ScheduleInfo.Run(due, Optional.empty(), refusal.hint() + " (" + refusal.reason() + ")")
                : new ScheduleInfo.Run(due, Optional.of(pushed(push).ids().get(0)), "");
    }

    private static boolean hasStored(Result push) {
        return !Result.isRejected(push) && pushed(push).ready() != QueueCommand.STORED_BEFORE;
    }

    private static Pushed pushed(Result push) {
        return PushOps.PUSH_FOR_IDS.decodeReply(((Result.Bytes) push).bytes());
    }

    /** Takes the schedule's key from an item that a client has pushed with it, which could otherwise stand in for every run. */
    private void reclaimKey(StoredSchedule schedule, long stampNanos) {
        PushOptions options = schedule.definition().options();
        QueueView queue = queues.read(QueueRef.of(schedule.definition().queue()));
        if (queue == null || !schedule.equals(ownerOfKey(options))) {
            return;
        }
        StoredItem holder = UniquePushes.holder(queues, queue, options, stampNanos, RunningJobs.NONE);
        if (holder != null && !isLastRun(schedule, queue.idOf(holder))) {
            queues.write(queue).releaseUniqueKey(holder);
            // Behind a job that has begun, another may wait with the key.
            reclaimKey(schedule, stampNanos);
        }
    }

    /** Returns whether the item that waits with the unique key of these options is the run of a schedule. */
    boolean isRun(PushOptions options, ItemId waiting) {
        StoredSchedule schedule = ownerOfKey(options);
        return schedule != null && isLastRun(schedule, waiting);
    }

    /** Returns whether a push is the run of a schedule in a group, at its due time or by {@code schedule run}. */
    boolean isRunInGroup(Label queue, PushOptions options) {
        String name =
                options.group().isEmpty() ? null : options.attributes().values().get(ScheduleDefinition.NAME_ATTRIBUTE);
        return name != null && pushesTo(name, queue, options.group().get());
    }

    /** Returns whether a group is the one that keeps the runs of a schedule apart. Its items from below level 9 have no mark. */
    boolean ownsGroup(Label queue, Label group) {
        String name = group.toString();
        return name.startsWith(KEY_PREFIX) && pushesTo(name.substring(KEY_PREFIX.length()), queue, group);
    }

    private boolean pushesTo(String schedule, Label queue, Label group) {
        return definitionOf(schedule)
                .filter(found ->
                        found.queue().equals(queue) && found.options().group().equals(Optional.of(group)))
                .isPresent();
    }

    private @Nullable StoredSchedule ownerOfKey(PushOptions options) {
        String key = options.unique().map(Label::toString).orElse("");
        return key.startsWith(KEY_PREFIX) && queues.follows(LevelRule.SCHEDULE_OWNS_ITS_KEY)
                ? byName.get(key.substring(KEY_PREFIX.length()))
                : null;
    }

    private static boolean isLastRun(StoredSchedule schedule, ItemId item) {
        return schedule.last().flatMap(ScheduleInfo.Run::item).equals(Optional.of(item));
    }

    private Result push(StoredSchedule schedule, Instant due, long stampNanos, Function<Identity, Permissions> rights) {
        reclaimKey(schedule, stampNanos);
        PushForIds push = new PushForIds(schedule.definition().pushFor(due));
        return handlers.execute(
                handlers.of(push), new Handler.Call(stampNanos, rights.apply(schedule.creator())), push);
    }

    /** Adds or replaces a schedule, also one from a snapshot. */
    public void put(StoredSchedule schedule) {
        StoredSchedule old = byName.get(schedule.definition().name());
        // Without the old entry, whose key would keep a second copy of the name.
        byName = byName.minus(schedule.definition().name())
                .plus(schedule.definition().name(), schedule);
        if (old != null) {
            count(old, -1);
        }
        count(schedule, 1);
    }

    private void count(StoredSchedule schedule, int sign) {
        heldBytes =
                heldBytes.plus(schedule.definition().queue(), sign * (heldBytes(schedule) + reservedBytes(schedule)));
        if (schedule.rejectedDue().isPresent()) {
            String name = schedule.definition().name();
            overdue = sign > 0 ? overdue.plus(name) : overdue.minus(name);
        }
    }

    /** Returns whether a schedule has this queue, also a paused one. */
    boolean anyPushesTo(Label queue) {
        return heldBytes.of(queue) > 0;
    }

    /** Returns the part of {@link #heldBytes} that is for the pushes of rejected due times. */
    public long reservedBytes() {
        return all().stream().mapToLong(ScheduledPushes::reservedBytes).sum();
    }

    private static long reservedBytes(StoredSchedule schedule) {
        ScheduleDefinition definition = schedule.definition();
        return schedule.rejectedDue().isEmpty()
                ? 0
                : RESERVED_BYTES + HeapSize.bytes(definition.item().length) + heldBytes(definition.options());
    }

    /** Returns all schedules in the order of their names. Later changes do not show, so any thread may keep them. */
    public Collection<StoredSchedule> all() {
        return byName.values();
    }

    /** Returns the definition of the schedule with this name, if there is one. */
    public Optional<ScheduleDefinition> definitionOf(String name) {
        return Optional.ofNullable(byName.get(name)).map(StoredSchedule::definition);
    }

    public void clear() {
        byName = TreePMap.empty();
        heldBytes = BytesByQueue.NONE;
        overdue = TreePSet.empty();
        changedSinceRetry = true;
    }

    /** Returns the bytes of heap that the schedules take, by their queues. */
    public BytesByQueue heldBytes() {
        return heldBytes;
    }

    private static long heldBytes(StoredSchedule schedule) {
        ScheduleDefinition definition = schedule.definition();
        String creator = schedule.creator().name();
        return RECORDS_BYTES
                + heldBytes(definition.options())
                + TextSize.of(definition.name())
                + HeapSize.bytes(definition.queue().utf8().length)
                + HeapSize.bytes(definition.item().length)
                + (definition.timetable() instanceof Timetable.Cron cron
                        ? TextSize.of(cron.expression()) + TextSize.of(cron.zone())
                        : 0)
                + (creator.isEmpty() ? 0 : TextSize.of(creator))
                + (long) SPAN_BYTES * schedule.progress().done().size()
                + schedule.last()
                        .map(run -> RUN_BYTES + TextSize.of(run.failure()))
                        .orElse(0L);
    }

    private static long heldBytes(PushOptions options) {
        return options.equals(PushOptions.NONE)
                ? 0
                : OPTIONS_BYTES
                        + Group.heldBytes(options.group().orElse(null))
                        + Group.heldBytes(options.unique().orElse(null))
                        + options.attributes().values().entrySet().stream()
                                .mapToLong(each ->
                                        HeapSize.TREE_NODE + TextSize.of(each.getKey()) + TextSize.of(each.getValue()))
                                .sum();
    }
}
