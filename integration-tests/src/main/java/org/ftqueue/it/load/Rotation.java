package org.ftqueue.it.load;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The turns of the tenants that share {@link NumberedItems}: item n belongs to tenant n modulo their count. A tenant that is passed keeps
 * its place, so the turns are exact again after a stall. Not thread-safe.
 */
final class Rotation {
    /** By tenant, the number of its next item. */
    private final long[] next;
    /** The tenants that have items, the one with the longest wait first. */
    private final Set<Integer> waiting = new LinkedHashSet<>();

    private final Consumer<String> passed;
    private long end;

    /** {@code passed} gets one line for each delivery out of turn. */
    Rotation(int tenants, Consumer<String> passed) {
        this.next = LongStream.range(0, tenants).toArray();
        this.passed = passed;
    }

    int tenants() {
        return next.length;
    }

    /** Adds so many items. */
    void pushed(int count) {
        LongStream.range(end, end + count).forEach(number -> waiting.add(tenantOf(number)));
        end += count;
    }

    /** Notes the delivery of an item that has this number, and returns the number that was due of its tenant. */
    long delivered(long number) {
        int tenant = tenantOf(number);
        waiting.stream()
                .findFirst()
                .filter(first -> first != tenant)
                .ifPresent(first -> passed.accept("item " + number + " came in the turn of item " + next[first]));
        long due = next[tenant];
        next[tenant] += next.length;
        waiting.remove(tenant);
        if (next[tenant] < end) {
            waiting.add(tenant);
        }
        return due;
    }

    private int tenantOf(long number) {
        return Math.floorMod(number, next.length);
    }
}
