package org.ftqueue.statemachine.queue.items;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Items in the order of their numbers, as a binary trie that is at most 64 nodes deep. Each node knows the earliest time below it, so
 * no second tree is needed for the age of the oldest item. It takes no more heap than a tree map. Immutable: a change copies one path.
 */
sealed interface ItemTrie {
    /** The trie without items. It is never a side of a fork. */
    record Empty() implements ItemTrie {
        private static final Empty INSTANCE = new Empty();
    }

    /** One item. */
    record Leaf(StoredItem item) implements ItemTrie {}

    /**
     * Two sides whose numbers differ first in one bit.
     *
     * @param middle the bits that all its numbers share, then a one and zeros; the numbers of {@code low} are below it
     */
    record Fork(ItemTrie low, ItemTrie high, long middle, int size, long earliestNanos) implements ItemTrie {}

    static ItemTrie empty() {
        return Empty.INSTANCE;
    }

    default int size() {
        return this instanceof Leaf ? 1 : 0;
    }

    /** Returns the lowest {@link StoredItem#readyAtNanos}, or {@link Deadline#NEVER}. */
    default long earliestNanos() {
        return this instanceof Leaf leaf ? leaf.item().readyAtNanos() : Deadline.NEVER;
    }

    default @Nullable StoredItem get(long number) {
        StoredItem item = towards(number);
        return item != null && item.number() == number ? item : null;
    }

    default @Nullable StoredItem first() {
        return towards(0);
    }

    private @Nullable StoredItem towards(long number) {
        ItemTrie node = this;
        while (node instanceof Fork fork) {
            node = number < fork.middle() ? fork.low() : fork.high();
        }
        return node instanceof Leaf leaf ? leaf.item() : null;
    }

    /** Returns the items from this number on. */
    default Iterator<StoredItem> from(long number) {
        Deque<ItemTrie> nodes = new ArrayDeque<>();
        nodes.push(this);
        return new Lookahead<>(() -> {
            while (!nodes.isEmpty()) {
                ItemTrie node = nodes.pop();
                if (node instanceof Fork fork) {
                    nodes.push(fork.high());
                    if (number < fork.middle()) {
                        nodes.push(fork.low());
                    }
                } else if (node instanceof Leaf leaf && leaf.item().number() >= number) {
                    return leaf.item();
                }
            }
            return null;
        });
    }

    /** Returns it with an item whose number is not negative. It replaces one with the same number. */
    default ItemTrie plus(StoredItem item) {
        long number = item.number();
        if (this instanceof Fork fork) {
            long middle = fork.middle();
            if (Long.highestOneBit(middle ^ number) > Long.lowestOneBit(middle)) {
                return beside(middle, item);
            }
            return number < middle
                    ? join(fork.low().plus(item), fork.high(), middle)
                    : join(fork.low(), fork.high().plus(item), middle);
        }
        return this instanceof Leaf leaf && leaf.item().number() != number
                ? beside(leaf.item().number(), item)
                : new Leaf(item);
    }

    private ItemTrie beside(long inside, StoredItem outside) {
        long bit = Long.highestOneBit(inside ^ outside.number());
        long middle = (inside | bit) & -bit;
        return inside < middle ? join(this, new Leaf(outside), middle) : join(new Leaf(outside), this, middle);
    }

    /** Returns it without the item of this number, if it has one. */
    default ItemTrie minus(long number) {
        if (this instanceof Fork fork) {
            long middle = fork.middle();
            return number < middle
                    ? join(fork.low().minus(number), fork.high(), middle)
                    : join(fork.low(), fork.high().minus(number), middle);
        }
        return get(number) == null ? this : empty();
    }

    private static ItemTrie join(ItemTrie low, ItemTrie high, long middle) {
        if (low instanceof Empty || high instanceof Empty) {
            return low instanceof Empty ? high : low;
        }
        return new Fork(
                low, high, middle, low.size() + high.size(), Math.min(low.earliestNanos(), high.earliestNanos()));
    }
}
