package org.ftqueue.statemachine.queue.state;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Groups;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.PushKeysView;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Read-only access to one queue and to all that it holds. A view from a frozen table never changes, and any thread may use it. Any
 * other view is valid until its queue is written.
 */
public interface QueueView {
    /** Returns how many items are ready, also if their groups hold them back. */
    default long readyCount() {
        return fresh().size() + tracked().readyCount() + groups().partItems();
    }

    /**
     * Returns whether a take or a pop gets an item now. */
    default boolean delivers(long stampNanos) {
        return !settings().paused()
                && NextItem.exists(this)
                && NextItem.allowed(this, stampNanos) > 0
                && !firstIsOverdue(stampNanos)
                && !isStalled();
    }

    /** Returns whether the first ready item has expired, because more did at once than one entry removes. */
    default boolean firstIsOverdue(long stampNanos) {
        return tracked().nextNanos(Due.EXPIRY) <= stampNanos
                && !firstIsFresh()
                && firstReady().expiresAtNanos() <= stampNanos;
    }

    /** Returns whether the rule applies at the level that the cluster has by now. */
    boolean follows(LevelRule rule);

    /** Returns whether any tracked item can go to disk, and keep only an index entry in the heap. */
    default boolean indexes() {
        return follows(LevelRule.TRACKED_ITEMS_ON_DISK);
    }

    /** Returns whether the body of any ready item is on disk, apart from those that wait with their groups. */
    default boolean hasReadyOnDisk() {
        return !fresh().cold().isEmpty()
                || tracked().firstColdReadyNumber() != StoredItem.NO_NUMBER
                || !groups().firstParts().isEmpty();
    }

    /** Returns whether the first ready item, which must exist, is in the heap. Only then may it be looked at or removed. */
    default boolean firstIsInHeap() {
        return !hasReadyOnDisk() || firstNumber() < ReadyOnDisk.firstNumber(this);
    }

    private long firstNumber() {
        if (firstIsFresh()) {
            return fresh().size() == 0 ? StoredItem.NO_NUMBER : fresh().first();
        }
        return Objects.requireNonNull(tracked().firstReady()).number();
    }

    /** Returns whether no deliverable tracked item precedes the first fresh one. */
    default boolean firstIsFresh() {
        StoredItem first = tracked().firstReady();
        return first == null || (fresh().size() > 0 && fresh().first() < first.number());
    }

    /** Returns whether the first ready item is in a chunk that is missing. */
    default boolean isStalled() {
        return ReadyOnDisk.isMissing(this) && !firstIsInHeap();
    }

    /** Returns the chunk that no node gave the leader when it was needed for the first ready items; otherwise null. */
    @Nullable
    ChunkName missingChunk();

    /** Returns whether the first so many ready items, or all if there are fewer, have records of their own. */
    default boolean firstAreTracked(int count) {
        return fresh().size() == 0 || tracked().hasDeliverableBelow(fresh().first(), count);
    }

    /** The first ready item with its record, left where it is. */
    StoredItem firstReady();

    /** The body of the first ready item, left where it is. */
    Body top();

    /** Returns whether so many pops in a row would get only ints, as far as the heap and so many steps of a search can tell. */
    boolean firstAreInts(long count, int mostSteps);

    /** Returns since when the oldest ready item has been ready; the largest number if there is none, or nobody knows. */
    default long readySinceNanos() {
        return Math.min(fresh().firstSinceNanos(), tracked().readySinceNanos());
    }

    default Groups groups() {
        return tracked().groups();
    }

    /** Returns how many bytes were set aside, item by item, in the search that is going on. */
    long setAsideBytes();

    /** Returns a bound on how many items the search that is going on has set aside one by one. */
    int mostSetAside();

    /** Returns how many items wait with their groups. */
    default long heldBackCount() {
        return tracked().count(Standing.HELD_BACK) + groups().partItems();
    }

    /** Returns the {@link #heldBackCount} at which its search stops; 0 if there is none. */
    long mostHeldBack();

    Pace pace();

    default ItemId idOf(StoredItem item) {
        return item.extras().id() == null
                ? ids().of(id(), item.number())
                : item.extras().id();
    }

    /** Returns the item with this id, or null; also if it is in a part on disk. */
    default @Nullable StoredItem find(ItemId wanted) {
        StoredItem item = tracked().getMoved(wanted);
        item = item == null ? fresh().getMoved(wanted) : item;
        if (item == null && wanted.queueId() == id() && wanted.number() < pushed()) {
            item = tracked().get(wanted.number());
            item = item == null ? fresh().get(wanted.number()) : item;
        }
        return item != null && idOf(item).equals(wanted) ? item : null;
    }

    /** Returns how many items it has, ready or not. */
    default long itemCount() {
        return fresh().size() + tracked().size() + groups().partItems();
    }

    /** Sum of the lengths of all items. */
    default long bytes() {
        return fresh().bytes() + tracked().bytes() + groups().partBytes();
    }

    /** Returns the bytes of heap that could go to disk. */
    default long movableBytes() {
        return fresh().movableBytes() + tracked().movableBytes(indexes());
    }

    /** Returns the parts on disk of its list and of its groups. */
    default Stream<ColdPart> parts() {
        return Stream.concat(fresh().cold().values().stream(), groups().parts().values().stream());
    }

    /** Items ever pushed. */
    long pushed();

    /** Items ever popped, acknowledged or moved away; those purged or deleted are not among them. */
    default long popped() {
        return ledger().popped();
    }

    /** Returns its leases minus its acknowledgements since this node loaded it. No part of the state. */
    default long unacknowledged() {
        return ledger().unacknowledged();
    }

    Ledger ledger();

    /** Returns whether this is no queue of users, but holds the {@link DoneItems} of the queue with the negated id. */
    default boolean holdsDone() {
        return id() < 0;
    }

    /** Returns the bytes of heap that it takes. */
    long heldBytes();

    /** Returns the bytes of disk that it needs: its items in chunks, and at most its heap in a snapshot. */
    default long diskBytes() {
        return heldBytes()
                + fresh().packedBytes()
                + groups().partBytes()
                + tracked().onDisk().storedBytes();
    }

    int id();

    Label label();

    QueueOptions options();

    QueueSettings settings();

    SqsQueue sqs();

    ItemIds ids();

    /** Where items go that were given out too often. */
    default Optional<Label> deadLetters() {
        return options().deadLettersOf(label());
    }

    PushKeysView keys();

    FreshListView fresh();

    TrackedItemsView tracked();
}
