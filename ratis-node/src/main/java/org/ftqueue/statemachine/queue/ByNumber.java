package org.ftqueue.statemachine.queue;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Merges two sequences of items that are each in the order of their numbers. */
final class ByNumber implements Iterator<StoredItem> {
    private final Iterator<StoredItem> left;
    private final Iterator<StoredItem> right;
    private @Nullable StoredItem nextLeft;
    private @Nullable StoredItem nextRight;

    ByNumber(Iterator<StoredItem> left, Iterator<StoredItem> right) {
        this.left = left;
        this.right = right;
        nextLeft = nextOf(left);
        nextRight = nextOf(right);
    }

    private static @Nullable StoredItem nextOf(Iterator<StoredItem> items) {
        return items.hasNext() ? items.next() : null;
    }

    @Override
    public boolean hasNext() {
        return nextLeft != null || nextRight != null;
    }

    @Override
    public StoredItem next() {
        StoredItem first = nextLeft;
        StoredItem second = nextRight;
        if (first != null && (second == null || first.number() < second.number())) {
            nextLeft = nextOf(left);
            return first;
        }
        if (second == null) {
            throw new NoSuchElementException();
        }
        nextRight = nextOf(right);
        return second;
    }
}
