package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.ModelItem.NEVER;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.DeleteItems;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.ForgetKey;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pause;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.Resume;
import org.ftqueue.api.QueueCommand.RetryItems;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.jspecify.annotations.Nullable;

/**
 * What the queue machine does at the newest level, said in the dumbest way: lists of items that are searched from the start, and
 * copies of all. It follows the documents, not the machine.
 */
public final class QueueModel {
    final ModelState state = new ModelState();
    final ModelRecords records = new ModelRecords(state);
    private final ModelSettings settings = new ModelSettings(state);

    /** No leader runs them here; {@code SchedulesTest} does. */
    private final Map<String, ScheduleDefinition> schedules = new TreeMap<>();

    final Set<String> pausedSchedules = new TreeSet<>();

    /** Of the ids that are given now. */
    int era;

    /** The batches of the members that the running command acknowledges; null between commands. */
    private @Nullable Set<Integer> batchesOfWorker;

    /** Likewise the ids of their queues, with their groups. */
    private final Set<Map.Entry<Integer, Optional<Label>>> groupsOfWorker = new HashSet<>();

    /** Likewise the items that it acknowledges. */
    private final Set<ItemId> endedByWorker = new HashSet<>();

    /** An answer: the reply's bytes, or the reason of a refusal. */
    public record Expected(byte[] reply, Reason reason) {
        private static final Expected NOTHING = new Expected(new byte[0], null);

        static Expected reply(byte[] bytes) {
            return new Expected(bytes, null);
        }

        static Expected number(long value) {
            return reply(QueueReplies.number(value));
        }

        static Expected refusal(Reason reason) {
            return new Expected(null, reason);
        }
    }

    public QueueModel() {
        state.isGroupOfSchedule = (queue, group) -> schedules.values().stream()
                .anyMatch(schedule ->
                        group.equals(Label.of("schedule:" + schedule.name())) && pushesTo(schedule, queue, group));
    }

    private static boolean pushesTo(ScheduleDefinition schedule, Label queue, Label group) {
        return schedule.queue().equals(queue) && schedule.options().group().equals(Optional.of(group));
    }

    long itemCount() {
        return state.queues.values().stream()
                .mapToLong(queue -> queue.items.size())
                .sum();
    }

    // ---- commands

    void timePasses(long stampNanos, long leaderMillis, boolean holdersLostAccess) {
        state.timePasses(stampNanos, leaderMillis, holdersLostAccess);
        endCommand();
    }

    public Expected apply(QueueCommand command) {
        if (batchesOfWorker != null) {
            return step(command);
        }
        beginCommand(command);
        Expected answer = step(command);
        endCommand();
        return answer;
    }

    /** Until {@link #endCommand}, all that is applied is a step of this command, and no batch ends. */
    void beginCommand(QueueCommand command) {
        batchesOfWorker = new HashSet<>();
        for (QueueCommand step : QueueOps.steps(command)) {
            if (acknowledges(step)) {
                Lease lease = ((Settlement) step).lease();
                itemOf(lease).ifPresent(item -> {
                    batchesOfWorker.add(item.batch);
                    groupsOfWorker.add(Map.entry(lease.queueId(), item.group));
                });
                held(lease).ifPresent(item -> endedByWorker.add(item.id));
                held(lease)
                        .filter(item -> state.level.isAtLeast(Level.SIXTH))
                        .map(item -> state.queues.get(lease.queueId()))
                        .ifPresent(queue -> state.floors.putIfAbsent(
                                queue.id, new ModelState.Size(queue.items.size(), ModelQueue.bytes(queue.items))));
            } else if (step instanceof Checkpoint save) {
                itemOf(save.lease()).ifPresent(item -> batchesOfWorker.add(item.batch));
                held(save.lease()).filter(item -> !save.isProgress()).ifPresent(item -> {
                    groupsOfWorker.add(Map.entry(save.lease().queueId(), item.group));
                    state.floors.put(save.lease().queueId(), new ModelState.Size(Long.MAX_VALUE, Long.MAX_VALUE));
                });
            }
        }
    }

    void endCommand() {
        batchesOfWorker = null;
        groupsOfWorker.clear();
        endedByWorker.clear();
        state.floors.clear();
        state.freeGroups();
        state.followConversions();
        state.batches.endDue(this::step);
    }

    static boolean acknowledges(QueueCommand step) {
        return step instanceof Acknowledge
                || step instanceof QueueCommand.AcknowledgeWith
                || step instanceof QueueCommand.AcknowledgeAndKeep
                || step instanceof QueueCommand.AcknowledgeUnkept;
    }

    private Expected step(QueueCommand command) {
        Expected answer = effect(command);
        state.freeGroups();
        state.noteWaits();
        return answer;
    }

    private Expected effect(QueueCommand command) {
        if (command instanceof Create create) {
            return create(create.label());
        } else if (command instanceof QueueCommand.ChangeLimits change) {
            state.limits = change.appliedTo(state.limits);
            return Expected.reply(QueueReplies.limitsReply(state.limits));
        } else if (command instanceof SetLimits set) {
            state.limits = set.limits();
            return Expected.NOTHING;
        } else if (command instanceof Push push) {
            return on(push.queue(), queue -> push(queue, push, false));
        } else if (command instanceof PushForIds push) {
            return on(push.push().queue(), queue -> push(queue, push.push(), true));
        } else if (command instanceof RememberedPush push) {
            return remembered(push);
        } else if (command instanceof Pop pop) {
            return on(pop.queue(), queue -> pop(queue, pop));
        } else if (command instanceof Take take) {
            return take(take, Optional.empty(), 0);
        } else if (command instanceof TakeItems take) {
            return take(take.take(), Optional.of(take.worker()), take.ahead());
        } else if (command instanceof Settlement settlement) {
            return settle(settlement);
        } else if (command instanceof Move move) {
            return on(
                    move.from(),
                    from -> on(
                            move.to(),
                            to -> (from != to && from.withholdsOldest())
                                    ? Expected.refusal(Reason.QUEUE_EMPTY)
                                    : move(from, from.oldest(), to, move.count())));
        } else if (command instanceof Transaction transaction) {
            return transaction(transaction);
        } else if (command instanceof Destroy destroy) {
            return on(destroy.queue(), queue -> destroy(queue, destroy.onlyIfEmpty()));
        } else if (command instanceof SetOptions set) {
            return on(set.queue(), queue -> {
                queue.options = set.options();
                return Expected.NOTHING;
            });
        } else if (command instanceof Configure change) {
            return on(change.queue(), queue -> settings.configure(queue, change));
        } else if (command instanceof Pause pause) {
            return on(pause.queue(), queue -> settings.setPaused(queue, true));
        } else if (command instanceof Resume resume) {
            return on(resume.queue(), queue -> settings.setPaused(queue, false));
        } else if (command instanceof QueueCommand.SkipLost skip) {
            // No chunk is lost in these runs.
            return on(skip.queue(), queue -> Expected.number(0));
        } else if (command instanceof QueueCommand.AddSchedule add) {
            return state.dayMillis == 0
                    ? Expected.refusal(Reason.NOT_YET)
                    : on(QueueRef.of(add.schedule().queue()), queue -> add(add.schedule(), add.replace()));
        } else if (command instanceof QueueCommand.RemoveSchedule remove) {
            pausedSchedules.remove(remove.name());
            return schedules.remove(remove.name()) != null ? Expected.NOTHING : noSchedule();
        } else if (command instanceof QueueCommand.PauseSchedule pause) {
            return schedules.containsKey(pause.name())
                    ? Expected.number(pausedSchedules.add(pause.name()) ? 1 : 0)
                    : noSchedule();
        } else if (command instanceof QueueCommand.ResumeSchedule resume) {
            return schedules.containsKey(resume.name())
                    ? Expected.number(pausedSchedules.remove(resume.name()) ? 1 : 0)
                    : noSchedule();
        } else if (command instanceof QueueCommand.OpenBatch open) {
            return state.batches.open(open.batch());
        } else if (command instanceof QueueCommand.CloseBatch close) {
            return state.batches.close(close.name());
        } else if (command instanceof QueueCommand.CloseBatchAlways close) {
            return state.batches.closeAlways(close.name());
        } else if (command instanceof QueueCommand.RemoveBatch remove) {
            return state.batches.remove(remove.name());
        } else if (command instanceof QueueCommand.SetGroup set) {
            return settings.set(set);
        } else if (command instanceof QueueCommand.UnsetGroup unset) {
            return settings.unset(unset);
        } else if (command instanceof GroupCommand onGroup) {
            return on(onGroup.queue(), queue -> new ModelGroup(this, queue).apply(onGroup));
        } else if (command instanceof ForgetKey forget) {
            return on(forget.queue(), queue -> forget(queue, forget.key()));
        } else if (command instanceof DeleteItems delete) {
            return on(delete.queue(), queue -> byIds(queue).delete(delete.ids()));
        } else if (command instanceof RetryItems retry) {
            return on(retry.queue(), queue -> byIds(queue).retry(retry.ids(), false));
        } else if (command instanceof IfUnchanged guarded && guarded.command() instanceof QueueCommand.OnIds named) {
            return on(named.queue(), queue -> byIds(queue).ifUnchanged((Seen.Jobs) guarded.seen(), named));
        } else if (command instanceof Repair repair) {
            return on(repair.queue(), queue -> byIds(queue).repair(repair));
        } else if (command instanceof RetryFromStart retry) {
            return on(retry.queue(), queue -> byIds(queue).retry(retry.ids(), true));
        } else if (command instanceof Cancel cancel) {
            return on(cancel.queue(), queue -> byIds(queue).cancel(cancel.ids()));
        }
        return on(((Purge) command).queue(), queue -> {
            int size = queue.items.size();
            queue.items.clear();
            queue.places.clear();
            queue.turns.forgetPaces();
            return Expected.number(size);
        });
    }

    private Expected on(QueueRef ref, Function<ModelQueue, Expected> rule) {
        ModelQueue queue = state.find(ref);
        return queue == null ? Expected.refusal(Reason.NO_SUCH_QUEUE) : rule.apply(queue);
    }

    private ModelIds byIds(ModelQueue queue) {
        return new ModelIds(this, state, queue);
    }

    private Expected create(Label label) {
        ModelQueue queue = state.find(QueueRef.of(label));
        queue = queue == null ? state.create(label, QueueOptions.DEFAULT) : queue;
        return queue == null ? Expected.refusal(Reason.LIMIT_EXCEEDED) : Expected.number(queue.id);
    }

    private Expected noSchedule() {
        return Expected.refusal(state.dayMillis == 0 ? Reason.NOT_YET : Reason.NO_SUCH_SCHEDULE);
    }

    private Expected add(ScheduleDefinition schedule, boolean replace) {
        if (!replace && schedules.containsKey(schedule.name())) {
            return schedules.containsValue(schedule) ? Expected.number(0) : Expected.refusal(Reason.SCHEDULE_EXISTS);
        }
        schedules.put(schedule.name(), schedule);
        return Expected.number(1);
    }

    private Expected destroy(ModelQueue queue, boolean onlyIfEmpty) {
        boolean inUse = state.level.isAtLeast(Level.NINTH)
                && (!queue.done.isEmpty()
                        || schedules.values().stream()
                                .anyMatch(schedule -> schedule.queue().equals(queue.label)));
        if (onlyIfEmpty && (inUse || !queue.items.isEmpty())) {
            return Expected.refusal(Reason.QUEUE_NOT_EMPTY);
        }
        state.queues.remove(queue.id);
        return Expected.number(queue.items.size());
    }

    private boolean remembers(ModelQueue queue, Label key) {
        return queue.keys.getOrDefault(key, 0L) > state.nowNanos;
    }

    private Expected forget(ModelQueue queue, Label key) {
        boolean known = remembers(queue, key);
        queue.keys.remove(key);
        return Expected.number(known ? 1 : 0);
    }

    private Expected push(ModelQueue queue, Push push, boolean forIds) {
        PushOptions options = push.options();
        if (options.key().isPresent() && remembers(queue, options.key().get())) {
            return pushed(QueueCommand.STORED_BEFORE, List.of(), forIds);
        }
        Optional<Reason> refusal =
                options.batch().flatMap(name -> state.batches.refusalOfMembers(name, batchesOfWorker::contains));
        if (refusal.isPresent()) {
            return Expected.refusal(refusal.get());
        }
        Optional<ModelItem> waiting = options.unique()
                .flatMap(key -> queue.items.stream()
                        .filter(item -> item.unique.equals(options.unique()))
                        .filter(item -> item.id.era() == era || !state.level.isAtLeast(Level.SIXTH))
                        .filter(item -> item.delivery == 0 || (options.untilDone() && !endedByWorker.contains(item.id)))
                        .max(Comparator.comparingLong(item -> item.delivery)));
        long dueDay = options.dueAt().map(Instant::toEpochMilli).orElse(0L);
        List<ModelItem> added = new ArrayList<>();
        for (byte[] body : push.items()) {
            ItemId id = new ItemId(queue.id, queue.pushed + added.size(), era);
            added.add(new ModelItem(id, body, options.attributes(), state.dayMillis));
        }
        if (waiting.isEmpty() && !state.fitsPush(queue, added)) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        } else if (dueDay > state.dayMillis + PushOptions.MAX_MILLIS) {
            return Expected.refusal(state.dayMillis == 0 ? Reason.NOT_YET : Reason.LIMIT_EXCEEDED);
        } else if (waiting.isPresent()) {
            return merge(queue, waiting.get(), added.get(0), options, forIds);
        } else if (!queue.turns.admits(options.group(), added.size())
                && !groupsOfWorker.contains(Map.entry(queue.id, options.group()))) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        }
        options.key().ifPresent(key -> queue.keys.put(key, state.after(options.keyMillis())));
        for (ModelItem item : added) {
            queue.add(item);
            item.ttlNanos = TimeUnit.MILLISECONDS.toNanos(options.ttlMillis());
            item.group = options.group();
            item.unique = options.unique();
            item.untilDone = options.untilDone();
            item.pushedWithUniqueKey = item.unique.isPresent();
            item.scheduled = state.level.isAtLeast(Level.NINTH)
                    && item.group.isPresent()
                    && Optional.ofNullable(options.attributes().values().get(ScheduleDefinition.NAME_ATTRIBUTE))
                            .map(schedules::get)
                            .filter(schedule -> pushesTo(schedule, queue.label, item.group.get()))
                            .isPresent();
            options.batch().ifPresent(name -> state.batches.join(item, name));
            state.givenIds.add(item.id);
            if (dueDay > state.dayMillis) {
                item.state = ItemState.DELAYED;
                item.dueDayMillis = dueDay;
            } else {
                state.release(item, options.delayMillis());
                item.dueDespiteOutages = options.delayMillis() > 0 && state.countsOutages();
            }
        }
        return pushed(queue.ready().size(), added, forIds);
    }

    private Expected remembered(RememberedPush call) {
        Push push = call.push();
        ModelItem job = held(call.lease())
                .filter(any -> push.options().unique().isEmpty())
                .orElse(null);
        if (job != null && job.calls.containsKey(call.call())) {
            byte[] first = ItemCodec.pushed(
                    -1, Optional.of(job.calls.get(call.call())), push.items().size());
            return Expected.reply(CallOps.reply(true, true, first));
        }
        Expected pushed = on(push.queue(), queue -> push(queue, push, true));
        if (pushed.reason() != null) {
            return pushed;
        }
        List<ItemId> ids = ItemCodec.decodePushed(pushed.reply()).ids();
        boolean remembers = job != null && !ids.isEmpty() && job.calls.size() < 2_000;
        if (remembers) {
            job.calls = new HashMap<>(job.calls);
            job.calls.put(call.call(), ids.get(0));
        }
        return Expected.reply(CallOps.reply(false, remembers, pushed.reply()));
    }

    private Expected merge(
            ModelQueue queue, ModelItem waiting, ModelItem duplicate, PushOptions options, boolean forIds) {
        Optional<Label> itsBatch = records.batchOf(waiting);
        long moreBytes = duplicate.bytes() - waiting.bytes();
        if (options.batch().isPresent() && itsBatch.isPresent() && !itsBatch.equals(options.batch())) {
            return Expected.refusal(Reason.BATCH_CONFLICT);
        } else if (options.replace() && moreBytes > 0 && !state.fitsReplacement(queue, moreBytes)) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        } else if (options.replace()) {
            waiting.setContent(duplicate.body, duplicate.attributes);
        }
        options.batch().ifPresent(name -> state.batches.join(waiting, name));
        options.key().ifPresent(key -> queue.keys.put(key, state.after(options.keyMillis())));
        return pushed(QueueCommand.STORED_BEFORE, List.of(waiting), forIds);
    }

    private static Expected pushed(long ready, List<ModelItem> added, boolean forIds) {
        return forIds
                ? Expected.reply(
                        ItemCodec.pushed(ready, added.stream().findFirst().map(item -> item.id), added.size()))
                : Expected.number(ready);
    }

    /** As many of the ready items as one answer carries. */
    private static List<ModelItem> batch(List<ModelItem> ready, long count, boolean withAttributes) {
        List<ModelItem> taken = new ArrayList<>();
        long bytes = 0;
        for (ModelItem item : ready) {
            bytes += withAttributes ? item.bytes() : item.body.length;
            if (taken.size() == count || (!taken.isEmpty() && bytes > QueueCommand.MAX_BATCH_BYTES)) {
                break;
            }
            taken.add(item);
        }
        return taken;
    }

    private Expected pop(ModelQueue queue, Pop pop) {
        if (!queue.delivers(state.nowNanos)) {
            return Expected.refusal(Reason.QUEUE_EMPTY);
        }
        List<ModelItem> taken = batch(
                queue.next(state.nowNanos, false, pop.count()),
                Math.min(pop.count(), queue.allowed(state.nowNanos, false)),
                false);
        if (pop.intOnly()
                && taken.stream().anyMatch(item -> Item.asInt(item.body).isEmpty())) {
            return Expected.refusal(Reason.NOT_AN_INT);
        }
        queue.spend(taken, state.nowNanos);
        state.consume(queue, taken);
        return Expected.reply(
                ItemReplies.items(taken.stream().map(item -> item.body).toList()));
    }

    Expected move(ModelQueue from, List<ModelItem> movable, ModelQueue to, int count) {
        if (from == to) {
            return Expected.refusal(Reason.MALFORMED);
        }
        List<ModelItem> taken = batch(movable, count, true);
        if (!taken.isEmpty() && !(state.fitsMoved(to, taken) && to.turns.admits(taken))) {
            return Expected.refusal(Reason.LIMIT_EXCEEDED);
        }
        from.pop(taken);
        for (ModelItem item : taken) {
            ModelItem moved = item.moved();
            moved.expiresNanos = item.expiresNanos;
            moved.group = to.turns.groupOfMoved(item);
            to.add(moved);
        }
        return Expected.number(taken.size());
    }

    /** @param worker empty for the take that answers no records */
    private Expected take(Take take, Optional<String> worker, int ahead) {
        List<ModelQueue> queues = take.queues().stream().map(state::find).toList();
        if (queues.contains(null)) {
            return Expected.refusal(Reason.NO_SUCH_QUEUE);
        }
        ModelQueue queue = queues.stream()
                .filter(each -> each.delivers(state.nowNanos))
                .findFirst()
                .orElse(null);
        if (queue == null) {
            return Expected.refusal(Reason.QUEUE_EMPTY);
        }
        boolean leasing = take.leaseMillis() > 0;
        List<ModelItem> taken = batch(
                queue.next(state.nowNanos, leasing, take.count()),
                Math.min(take.count(), queue.allowed(state.nowNanos, leasing)),
                false);
        int slots = take.count() - ahead;
        long waiting =
                taken.stream().skip(slots).takeWhile(queue::deliversAhead).count();
        taken = taken.stream().limit(slots + waiting).toList();
        queue.spend(taken, state.nowNanos);
        List<TakenItem> reply = new ArrayList<>();
        for (ModelItem item : taken) {
            reply.add(lease(queue, item, worker.orElse(""), take.leaseMillis()));
        }
        if (take.leaseMillis() == 0) {
            state.consume(queue, taken);
        }
        return Expected.reply(
                worker.isPresent()
                        ? ItemReplies.taken(reply)
                        : ItemReplies.leasedItems(reply.stream()
                                .map(each ->
                                        new LeasedItem(each.lease(), each.item().body()))
                                .toList()));
    }

    TakenItem lease(ModelQueue queue, ModelItem item, String worker, long leaseMillis) {
        state.countLapse(item);
        item.delivery++;
        item.unique = item.unique.filter(key -> item.untilDone);
        item.countedDeliveries++;
        item.holder = Optional.of(new Holder("", worker, ModelState.time(state.dayMillis)));
        item.state = ItemState.LEASED;
        item.dueNanos = state.after(leaseMillis);
        item.undeliveredExpiresNanos = state.level.isAtLeast(Level.FOURTH) ? item.expiresNanos : NEVER;
        item.expiresNanos = NEVER;
        QueuedItem record = records.record(queue, item, ItemState.LEASED, Item.MAX_BYTES);
        return new TakenItem(
                new Lease(queue.id, item.leaseNumber, item.delivery),
                record,
                ExpiredLeases.of(Math.min(item.expiredLeases, 15), queue.isExhausted(item)));
    }

    private Optional<ModelItem> itemOf(Lease lease) {
        return Optional.ofNullable(state.queues.get(lease.queueId()))
                .flatMap(queue -> queue.items.stream()
                        .filter(each -> each.leaseNumber == lease.item())
                        .findFirst());
    }

    private Optional<ModelItem> held(Lease lease) {
        return itemOf(lease).filter(item -> item.holder.isPresent() && item.delivery == lease.delivery());
    }

    private Expected settle(Settlement settlement) {
        Lease lease = settlement.lease();
        ModelQueue queue = state.queues.get(lease.queueId());
        ModelItem item = held(lease).orElse(null);
        if (item == null) {
            return Expected.refusal(Reason.LEASE_LOST);
        }
        if (acknowledges(settlement)) {
            boolean kept = state.acknowledge(queue, item, settlement);
            return settlement instanceof Acknowledge ? Expected.NOTHING : Expected.number(kept ? 1 : 0);
        } else if (settlement instanceof Checkpoint checkpoint) {
            return item.save(checkpoint);
        } else if (settlement instanceof Extend extend) {
            if (item.state != ItemState.LEASED && (queue.freeLeases() == 0 || queue.turns.isFull(item.group))) {
                return Expected.refusal(Reason.LEASE_LOST);
            }
            item.lapsed = false;
            item.state = ItemState.LEASED;
            item.dueNanos = state.after(extend.leaseMillis());
        } else if (settlement instanceof GiveBack back) {
            return Expected.reply(ItemCodec.givenBack(giveBack(queue, item, back)));
        } else if (settlement instanceof Release release) {
            giveBack(queue, item, new GiveBack(lease, GiveBack.How.RELEASE, release.delayMillis(), ""));
        } else {
            giveBack(queue, item, new GiveBack(lease, GiveBack.How.REJECT, 0, ""));
        }
        return Expected.NOTHING;
    }

    private GivenBack giveBack(ModelQueue queue, ModelItem item, GiveBack back) {
        item.calls = back.forgetsCalls() ? Map.of() : item.calls;
        // An expired lease has been counted.
        queue.failed += back.how() != GiveBack.How.UNCOUNTED && item.state == ItemState.LEASED ? state.counted() : 0;
        if (back.how() == GiveBack.How.REJECT) {
            return state.giveUp(queue, item, back.reason(), Failure.REJECTED, back.delayMillis());
        } else if (back.how() == GiveBack.How.UNCOUNTED) {
            item.countedDeliveries--;
        } else if (queue.isExhausted(item)) {
            return state.giveUp(queue, item, back.reason(), Failure.RELEASED, back.delayMillis());
        }
        if (back.how() == GiveBack.How.RELEASE || !back.reason().isEmpty()) {
            state.fail(queue, item, back.reason(), Failure.RELEASED);
        }
        return state.giveBack(queue, item, back.delayMillis());
    }

    /** An item, the queue that holds it, and its state as seen from the queue that was named. */
    record Found(ModelQueue queue, ModelItem item, ItemState state) {}

    Optional<Found> find(ModelQueue queue, ItemId id) {
        return queue.item(id)
                .map(item -> new Found(queue, item, item.state))
                .or(() -> state.deadLettersOf(queue)
                        .flatMap(dead ->
                                dead.item(id).filter(queue::owns).map(item -> new Found(dead, item, ItemState.DEAD))));
    }

    private Expected transaction(Transaction transaction) {
        Runnable undo = state.undo();
        List<byte[]> replies = new ArrayList<>();
        for (QueueCommand operation : transaction.operations()) {
            Expected answer = apply(operation);
            if (answer.reason() == Reason.QUEUE_EMPTY && !(operation instanceof Pop)) {
                answer = Expected.reply(ItemReplies.leasedItems(List.of()));
            }
            if (answer.reason() != null) {
                undo.run();
                return answer;
            }
            replies.add(answer.reply());
        }
        return Expected.reply(QueueReplies.replies(replies));
    }

    // ---- queries

    /** Answers the queries of the first level, but for the list of queues. */
    public Expected read(Query query) {
        if (query instanceof Query.Id id) {
            ModelQueue found = state.find(QueueRef.of(id.label()));
            return Expected.number(found == null ? -1 : found.id);
        } else if (query instanceof Query.Limits) {
            return Expected.reply(QueueReplies.limitsReply(state.limits));
        } else if (query instanceof Query.ListGroups list) {
            return settings.list(list);
        } else if (query instanceof Query.Size size) {
            return on(size.queue(), queue -> Expected.number(queue.ready().size()));
        }
        Query.Top top = (Query.Top) query;
        return on(top.queue(), queue -> {
            byte[] head = queue.top(state.nowNanos).map(item -> item.body).orElse(null);
            if (head == null) {
                return Expected.refusal(Reason.QUEUE_EMPTY);
            }
            return top.intOnly() && Item.asInt(head).isEmpty()
                    ? Expected.refusal(Reason.NOT_AN_INT)
                    : Expected.reply(ItemReplies.items(List.of(head)));
        });
    }
}
