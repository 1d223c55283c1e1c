package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;

/** A queue of the {@link QueueModel}: one list of all its items, in the order of their numbers. */
final class ModelQueue {
    static final long BUCKET_NANOS = 250_000_000;

    final int id;
    final Label label;
    final List<ModelItem> items = new ArrayList<>();

    /** When each key is forgotten, in nanoseconds. */
    final Map<Label, Long> keys = new TreeMap<>();

    /** The places that its dead letters keep in their groups. */
    final List<Place> places = new ArrayList<>();

    record Place(Label group, long number, ItemId item, int deadQueueId) {}

    QueueOptions options;
    QueueSettings settings = QueueSettings.DEFAULT;
    long pushed;
    long arrivals;
    long popped;
    long acknowledged;
    long failed;
    long deadLettered;
    long dropped;
    long cancelled;
    ModelDone done = new ModelDone();
    final ModelTurns turns = new ModelTurns(this);

    /** The tokens of its rate, in nanoseconds of waiting, at {@link #filledAtNanos}. A delivery needs a bucket that is not in debt. */
    long tokenNanos = BUCKET_NANOS;

    long filledAtNanos;

    ModelQueue(int id, Label label, QueueOptions options) {
        this.id = id;
        this.label = label;
        this.options = options;
    }

    List<ModelItem> in(ItemState state) {
        return items.stream().filter(item -> item.state == state).toList();
    }

    List<ModelItem> ready() {
        return in(ItemState.READY);
    }

    boolean isFair() {
        return settings.fairness().fair();
    }

    boolean deliversAhead(ModelItem item) {
        boolean limited =
                isFair() || settings.rate().limits() || settings.maxLeased() > 0 || options.maxDeliveries() == 1;
        return !limited
                && item.delivery == 0
                && item.group.isEmpty()
                && !item.pushedWithUniqueKey
                && item.expiresNanos == ModelItem.NEVER;
    }

    /** Returns the items that takes or pops would get now, whatever the limits of the whole queue; at least so many, if there are. */
    List<ModelItem> next(long nowNanos, boolean leasing, long count) {
        return isFair() ? turns.next(nowNanos, leasing, count) : deliverable(leasing);
    }

    /** Returns the items in the order of a move. */
    List<ModelItem> oldest() {
        return isFair()
                ? ready().stream()
                        .filter(item -> !turns.isConverting() || item.number < turns.unconverted.first())
                        .toList()
                : deliverable(false);
    }

    /** Returns the item that a top shows. */
    Optional<ModelItem> top(long nowNanos) {
        return next(nowNanos, false, 1).stream()
                .findFirst()
                .or(() ->
                        oldest().stream().filter(item -> !turns.isConverting()).findFirst());
    }

    /** Returns whether a move would have to begin with an item that is not converted yet. */
    boolean withholdsOldest() {
        return turns.isConverting() && oldest().isEmpty() && !ready().isEmpty();
    }

    /** Returns the ready items of a queue that is not fair in the order in which they go out; after a leased one, the rest of its group waits. */
    List<ModelItem> deliverable(boolean leasing) {
        Set<Label> waiting = new HashSet<>();
        List<ModelItem> next = new ArrayList<>();
        for (ModelItem item : items) {
            boolean ready = item.state == ItemState.READY;
            if (ready && item.group.filter(waiting::contains).isEmpty() && !isBehindDeadLetter(item)) {
                next.add(item);
            }
            item.group.filter(group -> leasing || !ready).ifPresent(waiting::add);
        }
        return next;
    }

    boolean isBehindDeadLetter(ModelItem item) {
        return places.stream()
                .anyMatch(place -> item.group.equals(Optional.of(place.group)) && place.number < item.number);
    }

    Optional<Place> placeOf(ModelItem item) {
        return places.stream().filter(place -> place.item.equals(item.id)).findFirst();
    }

    long spacingNanos() {
        return (long)
                Math.ceil(settings.rate().periodMillis() * 1e6 / settings.rate().count());
    }

    void fill(long nowNanos) {
        tokenNanos = Math.min(BUCKET_NANOS, tokenNanos + nowNanos - filledAtNanos);
        filledAtNanos = nowNanos;
    }

    long freeLeases() {
        return settings.maxLeased() == 0
                ? Long.MAX_VALUE
                : Math.max(0, settings.maxLeased() - in(ItemState.LEASED).size());
    }

    /** Returns how many items may go out now. */
    long allowed(long nowNanos, boolean leasing) {
        fill(nowNanos);
        long byRate =
                settings.rate().limits() ? Math.max(0, Math.floorDiv(tokenNanos, spacingNanos()) + 1) : Long.MAX_VALUE;
        return leasing || freeLeases() == 0 ? Math.min(byRate, freeLeases()) : byRate;
    }

    void spend(List<ModelItem> delivered, long nowNanos) {
        tokenNanos -= settings.rate().limits() ? delivered.size() * spacingNanos() : 0;
        if (isFair()) {
            delivered.forEach(item -> turns.delivered(item.group, nowNanos));
        }
    }

    boolean delivers(long nowNanos) {
        return !settings.paused() && !next(nowNanos, false, 1).isEmpty() && allowed(nowNanos, false) > 0;
    }

    Optional<ModelItem> item(ItemId wanted) {
        return items.stream().filter(item -> item.id.equals(wanted)).findFirst();
    }

    void add(ModelItem item) {
        Optional<Place> place = placeOf(item).filter(kept -> item.origin.isEmpty());
        item.leaseNumber = pushed++;
        item.number = place.map(Place::number).orElse(item.leaseNumber);
        arrivals++;
        items.add(item);
        if (place.isPresent()) {
            places.remove(place.get());
            item.hasWaited = true;
            items.sort(Comparator.comparingLong(each -> each.number));
        }
    }

    void pop(List<ModelItem> gone) {
        gone.forEach(items::remove);
        popped += gone.size();
        turns.noteWaits();
    }

    boolean isExhausted(ModelItem item) {
        return options.maxDeliveries() > 0 && item.countedDeliveries >= options.maxDeliveries();
    }

    Label deadLetters() {
        return options.deadLettersOf(label).orElseThrow();
    }

    /** Returns whether this item of its dead-letter queue is one of its dead letters. */
    boolean owns(ModelItem item) {
        return item.origin.map(label::equals).orElse(deadLetters().equals(Label.of(label + ".dead")));
    }

    QueueSummary summary() {
        return new QueueSummary(id, label, ready().size(), bytes(items), arrivals, popped);
    }

    static long bytes(List<ModelItem> items) {
        return items.stream().mapToLong(ModelItem::bytes).sum();
    }

    ModelQueue copy() {
        ModelQueue copy = new ModelQueue(id, label, options);
        items.forEach(item -> copy.items.add(item.copy()));
        copy.keys.putAll(keys);
        copy.places.addAll(places);
        copy.settings = settings;
        copy.pushed = pushed;
        copy.arrivals = arrivals;
        copy.tokenNanos = tokenNanos;
        copy.filledAtNanos = filledAtNanos;
        copy.popped = popped;
        copy.acknowledged = acknowledged;
        copy.failed = failed;
        copy.deadLettered = deadLettered;
        copy.dropped = dropped;
        copy.cancelled = cancelled;
        copy.done = done.copy();
        copy.turns.copyFrom(turns);
        return copy;
    }

    /** Returns how long its done items are kept. Without a setting, those are the jobs that have asked for it. */
    long keptMillis() {
        return settings.keepDoneMillis() == 0 ? 86_400_000 : settings.keepDoneMillis();
    }
}
