package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Merges two sequences of items that are each in the order of their numbers. It reads no further ahead than it must. */
final class ByNumber implements Iterator<StoredItem> {
    private final Iterator<StoredItem> left;
    private final Iterator<StoredItem> right;
    private @Nullable StoredItem nextLeft;
    private @Nullable StoredItem nextRight;

    ByNumber(Iterator<StoredItem> left, Iterator<StoredItem> right) {
        this.left = left;
        this.right = right;
    }

    private static @Nullable StoredItem nextOf(Iterator<StoredItem> items) {
        return items.hasNext() ? items.next() : null;
    }

    @Override
    public boolean hasNext() {
        return nextLeft != null || nextRight != null || left.hasNext() || right.hasNext();
    }

    @Override
    public StoredItem next() {
        StoredItem first = nextLeft == null ? nextOf(left) : nextLeft;
        StoredItem second = nextRight == null ? nextOf(right) : nextRight;
        if (first != null && (second == null || first.number() < second.number())) {
            nextLeft = null;
            nextRight = second;
            return first;
        }
        if (second == null) {
            throw new NoSuchElementException();
        }
        nextLeft = first;
        nextRight = null;
        return second;
    }
}
