package org.ftqueue.statemachine.queue.items;

/**
 * The numbers of the items that a fair queue still holds as an ordered queue does: in its list, or by {@link OrderedGrouping}. They are in
 * no {@link FairGroup}, so they are not delivered. A part on disk counts by its first number.
 *
 * @param end the number of the first item that came after the queue became fair
 */
public record Unconverted(long first, long end) {
    public static final Unconverted NONE = new Unconverted(0, 0);

    public boolean isEmpty() {
        return first >= end;
    }

    public boolean has(long number) {
        return number < end && number >= first;
    }

    Unconverted from(long number) {
        return number >= end ? NONE : new Unconverted(number, end);
    }
}
