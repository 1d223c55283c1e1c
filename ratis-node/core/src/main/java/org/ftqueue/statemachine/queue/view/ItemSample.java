package org.ftqueue.statemachine.queue.view;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.internal.wire.ResultWait;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.CheckpointField;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * What a few items of a frozen queue tell about its work: the next ready one, the next that is due, and the first leased and delayed
 * ones. A job that does not finish soon is among the first. The cost does not depend on the number of items, and no disk is read.
 */
final class ItemSample {
    private static final int FEWEST_UNREADY = 4;
    private static final int MOST_UNREADY = 256;
    private static final int MOST_LEASES = 16;

    /** Above the workers' longest default backoff. A job that was given a longer delay is simply not due yet. */
    private static final long LONGEST_RETRY_MILLIS = TimeUnit.MINUTES.toMillis(15);

    private final QueueView queue;
    private final QueueListing listing;
    private final List<StoredItem> leased = new ArrayList<>();
    private final Map<Long, Long> reportsByJob = new TreeMap<>();
    private @Nullable StoredFailure lastFailure;
    private long refusedNumber = StoredItem.NO_NUMBER;
    private String refusal = "";
    private long reports;
    private boolean retries;

    ItemSample(QueueView queue, QueueListing listing) {
        this.queue = queue;
        this.listing = listing;
        TrackedItemsView tracked = queue.tracked();
        StoredItem ready = tracked.readyCount() == 0 ? null : tracked.firstReady();
        if (ready != null) {
            addWaiting(ready);
        }
        if (tracked.count(Standing.UNREADY) > 0) {
            addUnready(tracked);
        }
    }

    private void addUnready(TrackedItemsView tracked) {
        int wanted = Math.min(MOST_LEASES, tracked.leasedCount());
        Iterator<StoredItem> items = tracked.from(Standing.UNREADY, 0);
        long last = -1;
        for (int seen = 0; items.hasNext() && seen < (leased.size() < wanted ? MOST_UNREADY : FEWEST_UNREADY); seen++) {
            StoredItem item = items.next();
            last = item.number();
            add(item);
        }
        // Jobs for next week can hide all others.
        if (leased.size() < wanted) {
            addLeasesAfter(last, wanted - leased.size());
        }
        StoredItem due = tracked.nextNanos(Due.READY) == Deadline.NEVER ? null : tracked.next(Due.READY);
        if (due != null && due.number() > last && (leased.isEmpty() || !due.leaseHolds())) {
            add(due);
        }
    }

    /** Leases are due soon, so they are early in this order. */
    private void addLeasesAfter(long number, int count) {
        Iterator<StoredItem> items = queue.tracked().inHeap().until(Due.READY, Long.MAX_VALUE, StoredItem.NO_NUMBER);
        Map<Long, StoredItem> found = new TreeMap<>();
        for (int seen = 0; items.hasNext() && seen < MOST_UNREADY; seen++) {
            StoredItem item = items.next();
            if (item.leaseHolds() && item.number() > number) {
                found.put(item.number(), item);
            }
        }
        found.values().stream().limit(count).forEach(this::add);
    }

    private void add(StoredItem item) {
        if (queue.tracked().stateOf(item) != ItemState.LEASED) {
            addWaiting(item);
            return;
        }
        leased.add(item);
        if (item.isOnDisk() || !StoredCheckpoints.mayExist(item)) {
            return;
        }
        CheckpointField field = StoredCheckpoints.of(item, listing.store());
        Lease lease = queue.leaseOf(item);
        Optional<String> told = field.progress().flatMap(progress -> ResultWait.refusal(progress, lease));
        if (told.isEmpty()) {
            reports += field.checksum();
            reportsByJob.put(item.number(), field.checksum());
        } else if (refusedNumber == StoredItem.NO_NUMBER) {
            refusedNumber = item.number();
            refusal = told.get();
        }
    }

    /** An item that was moved here has the failure of another queue, and an operator knows of those in a paused group. */
    private void addWaiting(StoredItem item) {
        StoredFailure failure = item.extras().failure();
        Turns turns = queue.turns();
        Label group = item.extras().group();
        boolean paused = turns != null && group != null && turns.paused().contains(group);
        if (failure == null || item.deliveries() == 0 || paused) {
            return;
        }
        retries |= !isPostponed(item, failure);
        if (lastFailure == null || failure.atMillis() > lastFailure.atMillis()) {
            lastFailure = failure;
        }
    }

    private boolean isPostponed(StoredItem item, StoredFailure failure) {
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(item.readyAtNanos() - listing.stampNanos());
        return queue.tracked().stateOf(item) == ItemState.DELAYED
                && (item.byTimeOfDay() || listing.dayMillis() + leftMillis - failure.atMillis() > LONGEST_RETRY_MILLIS);
    }

    /** Returns the leased item with the lowest number; null if the sample has none. */
    @Nullable
    StoredItem firstLeased() {
        return leased.isEmpty() ? null : leased.get(0);
    }

    /** Returns the holder of {@link #firstLeased}, if the item tells it. */
    Optional<Holder> holder() {
        return Optional.ofNullable(firstLeased()).flatMap(ItemSample::holderOf);
    }

    /** Returns the worker name of each leased item in the sample; empty for an item that does not tell it. */
    List<String> workers() {
        return leased.stream()
                .map(item -> holderOf(item).map(Holder::worker).orElse(""))
                .toList();
    }

    /** Returns the holder of a leased item, if the item tells it. */
    static Optional<Holder> holderOf(StoredItem item) {
        return item.holder().length == 0
                ? Optional.empty()
                : Optional.of(ItemCodec.holder(new WireReader(item.holder())));
    }

    /** Returns the leased items whose progress and checkpoints are known, since they have none or are in the heap. */
    Stream<StoredItem> observable() {
        return leased.stream().filter(item -> !item.isOnDisk() || !StoredCheckpoints.mayExist(item));
    }

    /** Returns the part that each leased item has in {@link #reports}, by its number. */
    Map<Long, Long> reportsByJob() {
        return reportsByJob;
    }

    /** Returns the newest failure of an item that waits for its next run; null if there is none. */
    @Nullable
    StoredFailure lastFailure() {
        return lastFailure;
    }

    /** Returns whether an item waits for a retry that comes soon after its failure. */
    boolean retries() {
        return retries;
    }

    /** Returns the number of the first item whose results are refused, or {@link StoredItem#NO_NUMBER}. */
    long refusedNumber() {
        return refusedNumber;
    }

    /** Returns what the worker of {@link #refusedNumber} has reported. */
    String refusal() {
        return refusal;
    }

    /** Returns a number that changes with each progress or checkpoint of a leased item; 0 if none has any. */
    long reports() {
        return reports;
    }
}
