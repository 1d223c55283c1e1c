package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.ModelItem.NEVER;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.paging.MachineProgress;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.NumberJump;
import org.jspecify.annotations.Nullable;

/** The queues and clocks of the {@link QueueModel}, and what happens to items that fail or whose time comes. */
final class ModelState {
    private static final long MINUTE_MILLIS = 60_000;
    private static final int MOST_DUE_IN_AN_ENTRY = 10_000;

    final Map<Integer, ModelQueue> queues = new TreeMap<>();
    final ModelBatches batches = new ModelBatches(this);
    final ModelOutages outages = new ModelOutages();
    final List<ItemId> givenIds = new ArrayList<>();

    /** By queue id, the size that the pushes of the running command may reach in any case. */
    final Map<Integer, Size> floors = new TreeMap<>();

    BiPredicate<Label, Label> isGroupOfSchedule = (queue, group) -> false;
    QueueLimits limits = QueueLimits.DEFAULT;
    Level level = Level.NEWEST;
    int created;
    long nowNanos;

    /** Null if all queues are so short that nothing takes several steps. */
    @Nullable
    MachineProgress progress;

    /** 0 until an entry has a time of day. */
    long dayMillis;

    @Nullable
    ModelQueue find(QueueRef ref) {
        return queues.values().stream()
                .filter(queue -> ref.equals(QueueRef.of(queue.id)) || ref.equals(QueueRef.of(queue.label)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the dead-letter queue, if it exists and is another one. */
    Optional<ModelQueue> deadLettersOf(ModelQueue queue) {
        return Optional.ofNullable(find(QueueRef.of(queue.deadLetters()))).filter(dead -> dead.id != queue.id);
    }

    /** Returns the new queue, or null if there are too many. */
    @Nullable
    ModelQueue create(Label label, QueueOptions options) {
        if (queues.size() >= limits.maxQueues()) {
            return null;
        }
        ModelQueue queue = new ModelQueue(++created, label, options);
        queues.put(queue.id, queue);
        return queue;
    }

    void skipNumbers(NumberJump jump) {
        if (level.isAtLeast(Level.SEVENTH)) {
            created += jump.queuesAfter(created);
            queues.values().forEach(queue -> queue.pushed += jump.itemsFrom(queue.pushed));
        }
    }

    record Size(long items, long bytes) {
        static final Size NONE = new Size(0, 0);
    }

    boolean fits(ModelQueue queue, List<ModelItem> added) {
        return fits(queue, added.size(), ModelQueue.bytes(added), Size.NONE);
    }

    /** A dead letter that has a place in the queue needs no space. */
    boolean fitsMoved(ModelQueue queue, List<ModelItem> moved) {
        List<ModelItem> others =
                moved.stream().filter(item -> queue.placeOf(item).isEmpty()).toList();
        return others.isEmpty() || fits(queue, others);
    }

    /** Forgets the places that no dead letter keeps any more. */
    void freeGroups() {
        for (ModelQueue queue : queues.values()) {
            queue.places.removeIf(place -> queue.isFair()
                    || queue.settings.skipDead()
                    || !queues.containsKey(place.deadQueueId())
                    || queues.get(place.deadQueueId()).item(place.item()).isEmpty());
        }
    }

    boolean fitsPush(ModelQueue queue, List<ModelItem> added) {
        return fits(queue, added.size(), ModelQueue.bytes(added), floors.getOrDefault(queue.id, Size.NONE));
    }

    private boolean fits(ModelQueue queue, long items, long bytes, Size floor) {
        long after = queue.items.size() + items;
        return (after <= floor.items() || isWithin(after, limits.maxItemsPerQueue(), queue.settings.maxItems()))
                && fitsBytes(queue, bytes, floor);
    }

    boolean fitsReplacement(ModelQueue queue, long moreBytes) {
        return level.isAtLeast(Level.FIFTH)
                ? fitsBytes(queue, moreBytes, floors.getOrDefault(queue.id, Size.NONE))
                : fits(queue, 0, moreBytes, Size.NONE);
    }

    private boolean fitsBytes(ModelQueue queue, long bytes, Size floor) {
        long after = ModelQueue.bytes(queue.items) + bytes;
        return after <= floor.bytes() || isWithin(after, limits.maxBytesPerQueue(), queue.settings.maxBytes());
    }

    private static boolean isWithin(long amount, long ofCluster, long ofQueue) {
        return amount <= ofCluster && (ofQueue == 0 || amount <= ofQueue);
    }

    /** Returns an action that puts all queues back to how they are now. */
    Runnable undo() {
        List<ModelQueue> before = queues.values().stream().map(ModelQueue::copy).toList();
        int createdBefore = created;
        int givenBefore = givenIds.size();
        List<Runnable> ofBatches = batches.all.stream().map(ModelBatch::undo).toList();
        return () -> {
            queues.clear();
            before.forEach(queue -> queues.put(queue.id, queue));
            created = createdBefore;
            givenIds.subList(givenBefore, givenIds.size()).clear();
            ofBatches.forEach(Runnable::run);
        };
    }

    /** Takes over how far the machine has converted the queues that became fair. What follows from that is the model's own. */
    void followConversions() {
        for (ModelQueue queue : queues.values()) {
            if (queue.turns.isConverting()) {
                Unconverted before = queue.turns.unconverted;
                queue.turns.unconverted = progress == null ? Unconverted.NONE : progress.unconverted(queue.id);
                if (level.isAtLeast(Level.SEVENTH)) {
                    queue.items.stream()
                            .filter(item -> before.has(item.number) && !queue.turns.unconverted.has(item.number))
                            .forEach(item -> item.group = queue.turns.groupOfMoved(item));
                }
                queue.turns.countedEarly = progress == null ? Set.of() : progress.countedEarly(queue.id);
                queue.turns.noteWaits();
            }
        }
    }

    void noteWaits() {
        queues.values().forEach(queue -> queue.turns.noteWaits());
    }

    // ---- outcomes

    /** Returns what an outcome adds to its counter: nothing below level 4. */
    int counted() {
        return level.isAtLeast(Level.FOURTH) ? 1 : 0;
    }

    /** Removes items that are popped or acknowledged. */
    void consume(ModelQueue queue, List<ModelItem> items) {
        queue.pop(items);
        items.forEach(batches::consumed);
    }

    /** Returns whether the item is kept as the worker asked. */
    boolean acknowledge(ModelQueue queue, ModelItem item, QueueCommand.Settlement how) {
        consume(queue, List.of(item));
        queue.acknowledged += counted();
        if (queue.settings.keepDoneMillis() == 0
                && !(how instanceof QueueCommand.AcknowledgeAndKeep && dayMillis > 0)) {
            if (how instanceof QueueCommand.AcknowledgeUnkept unkept && unkept.asked()) {
                queue.done.countUnkept();
            }
            return false;
        } else if (how instanceof QueueCommand.AcknowledgeUnkept && !level.isAtLeast(Level.FIFTH)) {
            queue.done.countUnkept();
            return false;
        }
        item.holder = Optional.empty();
        item.startOver();
        queue.done.add(new ModelDone.Done(
                item,
                nowMillis(),
                dayMillis,
                how instanceof QueueCommand.AcknowledgeWith with
                        ? Optional.of(with.result())
                        : how instanceof QueueCommand.AcknowledgeAndKeep keep ? keep.result() : Optional.empty()));
        return !(how instanceof QueueCommand.AcknowledgeUnkept);
    }

    void evict(BacklogCommand.Evict evict) {
        if (evict.queueId() == 0) {
            batches.evict(evict.kept());
        } else if (queues.containsKey(-evict.queueId())) {
            queues.get(-evict.queueId()).done.evict(evict.kept());
        }
    }

    // ---- time

    long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }

    long after(long millis) {
        return nowNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    static Optional<Instant> time(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    boolean countsOutages() {
        return level.isAtLeast(Level.NINTH);
    }

    void setLevel(Level next) {
        boolean counted = countsOutages();
        level = next;
        if (countsOutages() && !counted) {
            outages.before(nowNanos, dayMillis);
        }
    }

    /** Returns the earliest expiry of an item that is ready at this time. It only decides the order of items that expire at once. */
    private long earliestExpiry(long readyNanos) {
        return readyNanos - outages.totalNanos;
    }

    /** Makes a dated item ready. From level 9 on, its time to live has run since its date. */
    private void dateComes(ModelItem item) {
        long lateNanos = countsOutages() ? TimeUnit.MILLISECONDS.toNanos(dayMillis - item.dueDayMillis) : 0;
        makeReady(item);
        if (item.expiresNanos != NEVER) {
            item.expiresNanos = Math.max(item.expiresNanos - lateNanos, earliestExpiry(nowNanos));
        }
    }

    void timePasses(long stampNanos, long leaderMillis, boolean holdersLostAccess) {
        nowNanos = stampNanos;
        long outageNanos = countsOutages() ? outages.before(stampNanos, leaderMillis) : 0;
        if (outageNanos > 0) {
            queues.values().forEach(queue -> queue.items.forEach(item -> item.outagePassed(outageNanos)));
        }
        queues.values().forEach(queue -> queue.done.timePasses(queue.keptMillis(), nowMillis()));
        long standstillMillis = level.isAtLeast(Level.FOURTH) ? MINUTE_MILLIS : 60 * MINUTE_MILLIS;
        if (leaderMillis > dayMillis || (leaderMillis != 0 && dayMillis - leaderMillis > standstillMillis)) {
            dayMillis = leaderMillis;
        }
        if (queues.values().stream().noneMatch(this::hasAnyDue)) {
            return;
        }
        forEachDue(
                item -> item.dueDespiteOutages ? NEVER : item.dueNanos,
                nowNanos,
                MOST_DUE_IN_AN_ENTRY,
                (queue, item) -> leaseOrDelayEnds(queue, item, holdersLostAccess));
        forEachDue(
                item -> item.dueDespiteOutages ? item.dueNanos : NEVER,
                nowNanos,
                MOST_DUE_IN_AN_ENTRY,
                (queue, item) -> makeReady(item));
        forEachDue(item -> item.dueDayMillis, dayMillis, MOST_DUE_IN_AN_ENTRY, (queue, item) -> dateComes(item));
        forEachDue(
                ModelItem::expiryNanos,
                nowNanos,
                level.isAtLeast(Level.SIXTH) ? FairSteps.MOST_EXPIRIES : MOST_DUE_IN_AN_ENTRY,
                this::expire);
        List.copyOf(queues.values()).forEach(this::expireFurther);
    }

    /** The machine may remove further items of a fair queue, if they have expired. */
    private void expireFurther(ModelQueue queue) {
        List<ModelItem> expired = queue.items.stream()
                .filter(item -> item.expiryNanos() <= nowNanos)
                .sorted(Comparator.comparingLong(item -> item.expiresNanos))
                .toList();
        if (progress != null && queue.isFair() && !expired.isEmpty()) {
            LongPredicate waits = progress.awaitsRemoval(queue.id);
            for (ModelItem item : expired) {
                if (!waits.test(item.number)) {
                    expire(queue, item);
                    noteWaits();
                }
            }
        }
    }

    private boolean hasAnyDue(ModelQueue queue) {
        for (ModelItem item : queue.items) {
            if (item.dueNanos <= nowNanos || item.expiryNanos() <= nowNanos || item.dueDayMillis <= dayMillis) {
                return true;
            }
        }
        return false;
    }

    private void forEachDue(
            ToLongFunction<ModelItem> time,
            long until,
            long mostOfFairQueue,
            BiConsumer<ModelQueue, ModelItem> action) {
        List<Map.Entry<ModelQueue, ModelItem>> due = new ArrayList<>();
        for (ModelQueue queue : queues.values()) {
            for (ModelItem item : queue.items) {
                if (time.applyAsLong(item) <= until) {
                    due.add(Map.entry(queue, item));
                }
            }
        }
        // The sort is stable, so equal times stay in the order of queue ids and numbers.
        due.sort(Comparator.comparingLong(each -> time.applyAsLong(each.getValue())));
        Map<Integer, Integer> counts = new TreeMap<>();
        due.stream()
                .filter(each ->
                        !each.getKey().isFair() || counts.merge(each.getKey().id, 1, Integer::sum) <= mostOfFairQueue)
                .limit(MOST_DUE_IN_AN_ENTRY)
                .forEach(each -> {
                    action.accept(each.getKey(), each.getValue());
                    noteWaits();
                });
    }

    private void leaseOrDelayEnds(ModelQueue queue, ModelItem item, boolean holderLostAccess) {
        boolean leased = item.state == ItemState.LEASED;
        if (leased && holderLostAccess && item.excuses < 10) {
            item.excuses++;
            item.countedDeliveries--;
            fail(queue, item, "", Failure.LEASE_EXPIRED);
            giveBack(queue, item, 0);
        } else if (queue.isExhausted(item) && leased) {
            queue.failed += counted();
            item.lapsed = true;
            countLapse(item);
            giveUp(queue, item, "", Failure.LEASE_EXPIRED, 0);
        } else if (leased) {
            queue.failed += counted();
            item.lapsed = true;
            fail(queue, item, "", Failure.LEASE_EXPIRED);
            makeReady(item);
        } else if (!queue.isExhausted(item) || !die(queue, item, true)) {
            makeReady(item);
        }
    }

    void countLapse(ModelItem item) {
        item.expiredLeases += item.lapsed && level.isAtLeast(Level.TENTH) ? 1 : 0;
        item.lapsed = false;
    }

    private void expire(ModelQueue queue, ModelItem item) {
        item.unique = Optional.empty();
        if (queue.settings.dropExpired()) {
            queue.dropped += counted();
            queue.items.remove(item);
        } else if (giveUp(queue, item, "", Failure.EXPIRED, 0).deadLetters().isEmpty()) {
            item.expiresNanos = earliestExpiry(item.dueNanos);
        }
    }

    void makeReady(ModelItem item) {
        if (item.ttlNanos > 0) {
            item.expiresNanos = Math.min(item.dueNanos, nowNanos) + item.ttlNanos;
            item.ttlNanos = 0;
        }
        item.hasWaited |= item.state != ItemState.READY;
        item.state = ItemState.READY;
        item.dueNanos = NEVER;
        item.dueDespiteOutages = false;
        item.dueDayMillis = NEVER;
    }

    /** Ends the lease of an item, if it has one, and makes it ready after the delay. */
    GivenBack release(ModelItem item, long delayMillis) {
        item.lapsed = false;
        item.holder = Optional.empty();
        item.state = ItemState.DELAYED;
        item.dueNanos = after(delayMillis);
        if (delayMillis == 0) {
            makeReady(item);
        }
        return new GivenBack(Optional.empty(), delayMillis);
    }

    /** As {@link #release}. An item none of whose deliveries counts expires when it would have without them. */
    GivenBack giveBack(ModelQueue queue, ModelItem item, long delayMillis) {
        if (item.countedDeliveries == 0 && item.undeliveredExpiresNanos != NEVER) {
            item.expiresNanos = Math.max(item.undeliveredExpiresNanos, earliestExpiry(after(delayMillis)));
        }
        GivenBack back = release(item, delayMillis);
        if (item.expiryNanos() <= nowNanos) {
            expire(queue, item);
        }
        return back;
    }

    // ---- failures

    /** Stores the failure of an item. {@code given} is the worker's reason, and may be empty. */
    void fail(ModelQueue queue, ModelItem item, String given, String otherwise) {
        if (item.origin.isEmpty()) {
            item.failure = Optional.of(new Failure(
                    given.isEmpty() ? otherwise : given,
                    time(dayMillis),
                    item.holder,
                    queue.label,
                    item.countedDeliveries));
        } else if (!given.isEmpty()) {
            int deliveries = item.failure.orElseThrow().deliveries();
            item.failure = Optional.of(new Failure(given, time(dayMillis), item.holder, item.origin.get(), deliveries));
        }
    }

    /** Makes a dead letter of an item, or delays it if that cannot be. */
    GivenBack giveUp(ModelQueue queue, ModelItem item, String given, String otherwise, long delayMillis) {
        fail(queue, item, given, otherwise);
        return die(queue, item, !otherwise.equals(Failure.EXPIRED))
                ? new GivenBack(Optional.of(queue.deadLetters()), 0)
                : release(item, delayMillis == 0 ? MINUTE_MILLIS : delayMillis);
    }

    private boolean die(ModelQueue queue, ModelItem item, boolean failed) {
        Label label = queue.deadLetters();
        if (label.equals(queue.label) || (item.origin.isPresent() && keepsDeadLetters(queue, item.origin.get()))) {
            return false;
        }
        ModelQueue dead = find(QueueRef.of(label));
        if (dead == null) {
            dead = create(label, new QueueOptions(0, Optional.of(label)));
            if (dead != null && queue.isFair()) {
                dead.settings = dead.settings.withFairness(new Fairness(true, 0, Rate.NONE, 0));
            }
        }
        if (dead == null || !fits(dead, List.of(item))) {
            return false;
        }
        ModelItem letter = item.moved();
        letter.origin = Optional.of(queue.label);
        letter.originIsCounted = counted() > 0;
        queue.deadLettered += counted();
        letter.failure = item.failure.map(
                last -> new Failure(last.reason(), last.at(), last.worker(), queue.label, item.countedDeliveries));
        queue.pop(List.of(item));
        dead.add(letter);
        if (failed
                && level.isAtLeast(Level.NINTH)
                && item.group.isPresent()
                && !item.scheduled
                && !isGroupOfSchedule.test(queue.label, item.group.get())) {
            queue.places.add(new ModelQueue.Place(item.group.get(), item.number, item.id, dead.id));
        }
        freeGroups();
        return true;
    }

    private boolean keepsDeadLetters(ModelQueue queue, Label origin) {
        if (queue.options.deadLetters().isEmpty() && queue.label.equals(Label.of(origin + ".dead"))) {
            return true;
        }
        ModelQueue next = queue;
        for (int i = 0; i < queues.size() && next != null; i++) {
            if (next.deadLetters().equals(queue.label)) {
                return true;
            }
            next = find(QueueRef.of(next.deadLetters()));
        }
        return false;
    }
}
