package org.ftqueue.statemachine.queue.delivery;

import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.PriorityQueue;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Walks on from the position of {@link ReadyItems}, in the order of delivery, and changes nothing. Requests count their items with it,
 * and the leader chooses what it reads ahead. Any thread may walk a frozen queue.
 */
public final class ItemsAhead {
    private ItemsAhead() {}

    /** Returns the deliverable tracked items from this number on, in the heap or on disk. */
    public static Iterator<StoredItem> tracked(QueueView queue, long from) {
        return queue.tracked().from(Standing.DELIVERABLE, from);
    }

    /** Returns whether the next so many items, or all if there are fewer, are tracked. */
    public static boolean areTracked(QueueView queue, int count) {
        return queue.fresh().size() == 0
                || queue.isConverting()
                || queue.tracked().hasDeliverableBelow(queue.fresh().first(), count);
    }

    // ---- groups

    /** Returns the numbers of the parts on disk whose first items are deliverable. */
    public static Iterator<Long> partsOfGroups(QueueView queue) {
        return queue.groups().firstParts().iterator();
    }

    /** Returns these items and those that they hold back, as if each were acknowledged before the next is delivered. */
    public static Iterator<StoredItem> withFollowers(QueueView queue, Iterator<StoredItem> items) {
        Lookahead<StoredItem> firsts = Lookahead.of(items);
        PriorityQueue<StoredItem> followers = new PriorityQueue<>(StoredItem.BY_NUMBER);
        return new Lookahead<>(() -> {
            StoredItem first = firsts.peek();
            StoredItem item = first != null
                            && (followers.isEmpty()
                                    || first.number() < followers.element().number())
                    ? firsts.poll()
                    : followers.poll();
            StoredItem follower = item == null ? null : follower(queue, item);
            if (follower != null) {
                followers.add(follower);
            }
            return item;
        });
    }

    /** Returns the next item of this item's group if that is tracked and held back; otherwise null. */
    public static @Nullable StoredItem follower(QueueView queue, StoredItem item) {
        Label group = item.extras().group();
        long next = group == null ? StoredItem.NO_NUMBER : trackedAfter(queue, group, item.number());
        return next != StoredItem.NO_NUMBER && queue.tracked().standingOf(next) == Standing.HELD_BACK
                ? queue.tracked().get(next)
                : null;
    }

    /** Returns the item of a group that follows the leased one with this number, if its taker can get it too; otherwise null. */
    public static @Nullable StoredItem successor(QueueView queue, Label group, long number, long stampNanos) {
        long next = trackedAfter(queue, group, number);
        // An earlier item of the group may be anywhere in the list.
        if (next == StoredItem.NO_NUMBER || ReadyItems.listBeginsBelow(queue, next)) {
            return null;
        }
        StoredItem item = queue.tracked().existing(next);
        boolean ready = queue.tracked().stateOf(item) == ItemState.READY
                && item.expiresAtNanos() > queue.elapsed().nanosAt(stampNanos);
        return ready && !item.isOnDisk() && ReadyItems.allowed(queue, stampNanos) > 0 ? item : null;
    }

    /** Returns {@link StoredItem#NO_NUMBER} if the group has no later item, or goes on in a part on disk or with a dead letter. */
    private static long trackedAfter(QueueView queue, Label name, long number) {
        Group group = queue.groups().get(name);
        long next = group.trackedAfter(number);
        return next < Math.min(group.firstOnDisk(), group.firstHeld()) ? next : StoredItem.NO_NUMBER;
    }

    // ---- items on disk

    /** Walks the deliverable items on disk from a number on, apart from the parts of groups. Used once. */
    public static final class OnDisk {
        private final Lookahead<ColdPart> parts;
        private final Lookahead<StoredItem> items;
        private final Lookahead<StoredItem> loaded;

        public OnDisk(QueueView queue, long from) {
            parts = Lookahead.of(
                    queue.fresh().cold().tailMap(from, true).values().iterator());
            items = Lookahead.of(queue.tracked().onDisk().from(Standing.DELIVERABLE, from));
            StoredItem first = items.peek();
            loaded = Lookahead.of(
                    first == null || !queue.groups().isEmpty()
                            ? Collections.<StoredItem>emptyIterator()
                            : queue.tracked().inHeap().from(Standing.DELIVERABLE, first.number()));
        }

        /** Returns the next tracked item; null if a part precedes it, or there is none. */
        public @Nullable StoredItem pollItem() {
            return numberOf(items.peek()) < firstOfPart() ? items.poll() : null;
        }

        /** Returns the next part of the list, also if tracked items precede it; null if there is none. */
        public @Nullable ColdPart pollPart() {
            return parts.poll();
        }

        /** Passes at most so many tracked items in the heap that precede the next item on disk, and returns how many. */
        public long passLoaded(long most) {
            long end = Math.min(numberOf(items.peek()), firstOfPart());
            long passed = 0;
            for (; passed < most && numberOf(loaded.peek()) < end; passed++) {
                loaded.next();
            }
            return passed;
        }

        private long firstOfPart() {
            ColdPart part = parts.peek();
            return part == null ? StoredItem.NO_NUMBER : part.first();
        }

        private static long numberOf(@Nullable StoredItem item) {
            return item == null ? StoredItem.NO_NUMBER : item.number();
        }
    }

    /** Returns by how many the ready items before {@link ReadyItems#firstOnDisk} are fewer than this; 0 if they fill a reply. */
    public static long lacking(QueueView queue, int count) {
        Sum sum = new Sum(ReadyItems.firstOnDisk(queue), count);
        FreshListView list = queue.fresh();
        boolean reachesTail = list.cold().isEmpty();
        for (Map.Entry<Long, ? extends FreshItemsView> part : list.loaded().entrySet()) {
            if (sum.isEnough() || !sum.add(part.getKey(), part.getValue())) {
                reachesTail = false;
                break;
            }
        }
        if (reachesTail) {
            sum.add(FreshList.TAIL_KEY, list.tail());
        }
        if (!sum.isEnough()) {
            sum.add(queue.tracked().inHeap().from(Standing.DELIVERABLE, 0));
        }
        return sum.isEnough() ? 0 : count - sum.items;
    }

    /** Counts the items below a number, until there are enough. */
    private static final class Sum {
        private final long end;
        private final long enoughItems;

        private long items;
        private long bytes;

        Sum(long end, long enoughItems) {
            this.end = end;
            this.enoughItems = enoughItems;
        }

        boolean isEnough() {
            return items >= enoughItems || bytes >= QueueCommand.MAX_BATCH_BYTES;
        }

        /** Returns whether all of the part is below the number. */
        boolean add(long key, FreshItemsView part) {
            if (key < end) {
                items += part.size();
                bytes += part.bytes();
            } else if (part.size() > 0 && part.first() < end) {
                add(part.from(0));
            }
            return key < end;
        }

        void add(Iterator<StoredItem> rest) {
            while (!isEnough() && rest.hasNext()) {
                StoredItem item = rest.next();
                if (item.number() >= end) {
                    return;
                }
                items++;
                bytes += item.body().length();
            }
        }
    }
}
