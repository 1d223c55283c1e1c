package org.ftqueue.statemachine.meter;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.ftqueue.statemachine.machine.HeapSize;

/**
 * When the newest items of a queue arrived, in replicated time. The state knows that only to a second, which would hide a wait of
 * milliseconds. Here the error is at most a millisecond, or 1/16 of the item's age.
 */
final class Arrivals {
    private static final int PRECISION = 16;
    private static final long RESOLUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** From this age on, the state is as precise. Thinning leaves fewer than 300 marks of that time. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(PRECISION);

    private static final int FEWEST_FREE = 4;
    private static final int OBJECT_BYTES = 24;

    // The items from numbers[i] on arrived at stamps[i] or later. Both ascend.
    private long[] numbers = new long[0];
    private long[] stamps = new long[0];
    private int size;

    void note(long number, long stampNanos) {
        if (size > 0 && stampNanos - stamps[size - 1] < RESOLUTION_NANOS) {
            return;
        }
        if (size == numbers.length) {
            thin(stampNanos);
        }
        numbers[size] = number;
        stamps[size++] = stampNanos;
    }

    /** Removes a mark if the one before it is close enough for all items up to the next. */
    private void thin(long nowNanos) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            long nextNanos = i + 1 < size ? stamps[i + 1] : nowNanos;
            long ageNanos = nowNanos - nextNanos;
            if (ageNanos < KEPT_NANOS && (kept == 0 || nextNanos - stamps[kept - 1] > ageNanos / PRECISION)) {
                numbers[kept] = numbers[i];
                stamps[kept++] = stamps[i];
            }
        }
        size = kept;
        numbers = Arrays.copyOf(numbers, kept + kept / 2 + FEWEST_FREE);
        stamps = Arrays.copyOf(stamps, numbers.length);
    }

    /** Returns a time that is not after the arrival of this item; 0 if it knows none. */
    long earliestNanos(long number) {
        // A queue that keeps up delivers its newest items, and one with a backlog those before all marks.
        if (size == 0 || number < numbers[0]) {
            return 0;
        } else if (number >= numbers[size - 1]) {
            return stamps[size - 1];
        }
        int found = Arrays.binarySearch(numbers, 0, size, number);
        int floor = found >= 0 ? found : -found - 2;
        return stamps[floor];
    }

    long heldBytes() {
        return OBJECT_BYTES + 2 * HeapSize.bytes(numbers.length * Long.BYTES);
    }
}
