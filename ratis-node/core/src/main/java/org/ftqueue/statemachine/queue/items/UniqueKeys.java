package org.ftqueue.statemachine.queue.items;

import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.pcollections.TreePMap;

/**
 * Unique keys and their items, one to one. Immutable.
 *
 * @param numbers   of the items, by their keys
 * @param keys      the reverse
 * @param heldBytes of heap
 */
public record UniqueKeys(TreePMap<Label, Long> numbers, TreePMap<Long, Label> keys, long heldBytes) {
    public static final UniqueKeys NONE = new UniqueKeys(TreePMap.empty(), TreePMap.empty(), 0);

    /** Returns them with a key for this item. An item that had the key loses it. */
    public UniqueKeys plus(Label key, Long number) {
        Long before = numbers.get(key);
        return before != null
                ? minus(before).plus(key, number)
                : new UniqueKeys(numbers.plus(key, number), keys.plus(number, key), heldBytes + bytesOf(key));
    }

    /** Returns them without this key. */
    public UniqueKeys minus(Label key) {
        Long number = numbers.get(key);
        return number == null ? this : minus(number.longValue());
    }

    /** Returns them without the key of this item, if it has one. */
    public UniqueKeys minus(long number) {
        Label key = keys.get(number);
        if (key == null) {
            return this;
        }
        return keys.size() == 1
                ? NONE
                : new UniqueKeys(numbers.minus(key), keys.minus(number), heldBytes - bytesOf(key));
    }

    private static long bytesOf(Label key) {
        return 2 * HeapSize.TREE_NODE + HeapSize.BOXED_LONG + Group.heldBytes(key);
    }
}
