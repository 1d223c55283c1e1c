package org.ftqueue.statemachine.queue.state;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Groups;
import org.ftqueue.statemachine.queue.items.HeldGroups;
import org.ftqueue.statemachine.queue.items.Hold;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.Pace;
import org.ftqueue.statemachine.queue.items.PushKeysView;
import org.ftqueue.statemachine.queue.items.QueueKind;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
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

    default int leasedCount() {
        return tracked().leasedCount();
    }

    /** Returns whether the rule applies at the level that the cluster has by now. */
    boolean follows(LevelRule rule);

    /** Returns whether it holds the checkpoint of outbox relays, and no jobs. */
    default boolean isOfRelay() {
        return RelayLabel.is(label());
    }

    /** Returns whether listings and reports have it. Below level 10, operators resume a relay's queue like any other. */
    default boolean isListed() {
        return !isOfRelay() || !follows(LevelRule.CHECKPOINT_IS_NO_JOB);
    }

    RelayedDatabase database();

    /** Returns the clock of times to live, with the outages that the cluster has had by now. */
    ElapsedTime elapsed();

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

    /** Returns the chunk that no node gave the leader when it was needed for the first ready items; otherwise null. */
    @Nullable
    ChunkName missingChunk();

    /** Returns whether the tracked item or the part with this number is in the {@link #missingChunk}. */
    default boolean isMissing(long number) {
        ChunkName missing = missingChunk();
        if (missing == null) {
            return false;
        }
        StoredItem item = tracked().get(number);
        if (item != null) {
            return item.body() instanceof ColdBody body && missing.equals(body.chunk());
        }
        ColdPart part = partAt(number);
        return part != null && missing.equals(part.chunk());
    }

    /** Returns since when the oldest ready item has been ready; the largest number if there is none, or nobody knows. */
    default long readySinceNanos() {
        return Math.min(fresh().firstSinceNanos(), tracked().readySinceNanos());
    }

    default Groups groups() {
        return tracked().groups();
    }

    /** Returns the present time on the clock of an item's {@link StoredItem#expiresAtNanos}. */
    default long nowOfExpiry(StoredItem item, long stampNanos, long dayNanos, ElapsedTime elapsed) {
        if (item.byTimeOfDay()) {
            return dayNanos;
        }
        boolean delayedBelowLevelNine = item.clock() == StoredItem.REPLICATED
                && item.awaitsDelayOfPush()
                && tracked().stateOf(item) == ItemState.DELAYED;
        return delayedBelowLevelNine ? stampNanos : elapsed.nanosAt(stampNanos);
    }

    /** Returns the groups that wait for a dead letter. */
    default HeldGroups heldGroups() {
        return tracked().heldGroups();
    }

    /** Returns whether an item that fails for good here holds its group. */
    default boolean holdsGroups() {
        return ordersGroups()
                && follows(LevelRule.DEAD_LETTER_HOLDS_GROUP)
                && !settings().skipDead();
    }

    /** Returns the place that an item of another queue keeps here; null if it has none. */
    default @Nullable Hold holdOf(StoredItem arriving) {
        ItemExtras extras = arriving.extras();
        return extras.group() == null || extras.id() == null || extras.isDead()
                ? null
                : heldGroups().of(extras.group(), extras.id());
    }

    /** Returns the lease of the last delivery of an item, which must have had one. */
    default Lease leaseOf(StoredItem item) {
        return new Lease(id(), arrivalOf(item), item.deliveries());
    }

    /** Returns the number that an item got when it last came. That is its place, unless it was a dead letter that has kept an earlier one. */
    default long arrivalOf(StoredItem item) {
        return ledger().returned().leaseNumberAt(item.number());
    }

    /** Returns the item that a lease of this queue names, also if the lease is no longer valid; null if the item has left since. */
    default @Nullable StoredItem itemOf(Lease lease) {
        long place = ledger().returned().placeOf(lease.item());
        return place == StoredItem.NO_NUMBER ? null : tracked().get(place);
    }

    /** Returns the bytes of heap that time alone can add. */
    default long reservedBytes() {
        return tracked().reservedBytes(indexes()) + (holdsGroups() ? tracked().bytesOfFurtherHolds() : 0);
    }

    default QueueKind kind() {
        return tracked().kind();
    }

    /** See {@link QueueKind#ordersGroups}. */
    default boolean ordersGroups() {
        return kind().ordersGroups();
    }

    /** Returns whether the queue is fair, and some of its earlier items have yet to join the turns. */
    default boolean isConverting() {
        return !tracked().unconverted().isEmpty();
    }

    /** Returns null unless the queue is fair. For what only fair queues have; a rule for all queues goes by {@link #kind}. */
    default @Nullable Turns turns() {
        return tracked().turns();
    }

    /** Returns whether an item, as it is here, must wait for an earlier one of its group. In a fair queue none does. */
    default boolean holdsBack(StoredItem item) {
        return ordersGroups() && groups().holdBack(item.extras().group(), item.number());
    }

    /** Returns how many bytes were set aside, item by item, in the search that is going on. */
    long setAsideBytes();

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

    /** Returns the one of {@link #parts} that begins with this number, or null. */
    default @Nullable ColdPart partAt(long first) {
        Map.Entry<Long, ColdPart> ofList = fresh().cold().ceilingEntry(first);
        return ofList != null && ofList.getValue().first() == first
                ? ofList.getValue()
                : groups().parts().get(first);
    }

    /** Returns the number of the next item. A restore lets it jump. */
    long pushed();

    /** Returns how many items ever came. */
    default long arrivals() {
        return pushed() - ids().skipped();
    }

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

    /** Returns the items that came less those that went to a consumer or another queue. Unlike its size, a purge does not lower it. */
    default long balance() {
        return arrivals() - popped();
    }

    /** Returns the replicated time since which the item that is delivered next has been ready, or up to a second earlier. */
    default long readySinceNanos(StoredItem next) {
        // An item of the list has no time of its own.
        return next.readyAtNanos() == 0 ? fresh().firstSinceNanos() : next.readyAtNanos();
    }

    /** Returns whether the body of an item is in the {@link #missingChunk}. */
    default boolean lacksChunkOf(StoredItem item) {
        return item.body() instanceof ColdBody cold && cold.chunk().equals(missingChunk());
    }
}
