package org.ftqueue.statemachine.queue.items;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Gives the {@link Unconverted} items of one queue to their {@link FairGroup}s, in the order of their numbers. Used for one step. */
public final class Conversion {

    private final FreshList list;
    private final TrackedItems tracked;
    private final Lookahead<StoredItem> items;
    private final Predicate<StoredItem> stopsAt;
    private final UnaryOperator<StoredItem> grouped;

    /**
     * Begins a step.
     *
     * @param stopsAt whether it must stop at a tracked item, for lack of its body or of space
     * @param grouped returns an item with the group that it joins
     */
    public Conversion(
            FreshList list, TrackedItems tracked, Predicate<StoredItem> stopsAt, UnaryOperator<StoredItem> grouped) {
        this.stopsAt = stopsAt;
        this.grouped = grouped;
        this.list = list;
        this.tracked = tracked;
        this.items = trackedFrom(tracked, tracked.unconverted().first());
    }

    /** Returns the tracked items from this number on, in the order in which they are converted. */
    public static Lookahead<StoredItem> trackedFrom(TrackedItemsView tracked, long first) {
        return Lookahead.merge(
                StoredItem.BY_NUMBER,
                tracked.from(Standing.UNREADY, first),
                Lookahead.merge(
                        StoredItem.BY_NUMBER,
                        tracked.from(Standing.DELIVERABLE, first),
                        tracked.from(Standing.HELD_BACK, first)));
    }

    /** Returns whether the conversion has reached the head of the list. */
    public static boolean isAtList(FreshListView list, Unconverted unconverted) {
        return !unconverted.isEmpty() && list.size() > 0 && list.first() == unconverted.first();
    }

    /** Returns the part that the leader must read before the conversion can go on, or null. A part with one group is converted unread. */
    public static @Nullable ColdPart awaitedPart(FreshListView list, Unconverted unconverted) {
        return isAtList(list, unconverted) && list.firstGroup() == null ? list.coldHead() : null;
    }

    /**
     * Converts at most so many items or parts.
     *
     * @param mayGrow false if it must stop at the list, whose items take more heap afterwards
     */
    public void run(int most, boolean mayGrow) {
        skipGap();
        for (int steps = 0; steps < most && !tracked.unconverted().isEmpty(); skipGap(), steps++) {
            StoredItem next = items.peek();
            if (next != null && next.number() == tracked.unconverted().first() && stopsAt.test(next)) {
                break;
            } else if (!isAtList(list, tracked.unconverted())) {
                convertTracked();
            } else if (mayGrow && awaitedPart(list, tracked.unconverted()) == null) {
                convertHead();
            } else {
                break;
            }
        }
    }

    /** Moves on to the lowest number that an unconverted item has. Items that are added below it count as converted. */
    public void skipGap() {
        StoredItem item = items.peek();
        Long part = tracked.groups().parts().ceilingKey(tracked.unconverted().first());
        long next = Math.min(
                item == null ? StoredItem.NO_NUMBER : item.number(), part == null ? StoredItem.NO_NUMBER : part);
        tracked.convertedBelow(list.size() == 0 ? next : Math.min(next, list.first()));
    }

    private void convertTracked() {
        long number = tracked.unconverted().first();
        ColdPart part = tracked.groups().parts().get(number);
        if (part != null) {
            tracked.removePart(part);
            add(part);
            return;
        }
        StoredItem item = items.next();
        Standing standing = Objects.requireNonNull(tracked.standingOf(number));
        tracked.remove(item);
        add(item, standing);
    }

    private void convertHead() {
        ColdPart part = list.coldHead();
        if (part != null) {
            list.removeCold(part);
            add(part);
        } else {
            add(list.removeFirstToTrack(), Standing.DELIVERABLE);
        }
    }

    private void add(ColdPart part) {
        tracked.convertedBelow(part.first() + 1);
        tracked.addPart(part);
    }

    private void add(StoredItem item, Standing standing) {
        tracked.convertedBelow(item.number() + 1);
        tracked.add(grouped.apply(item), standing);
    }
}
