package org.ftqueue.lab.sequencer;

import java.util.Arrays;

/**
 * How far each member has delivered, as far as it is known here: a lower bound each, which only rises. The lowest of them
 * is what all have.
 */
final class Progress {
    private long[] nextDelivered;
    private long stable;

    /** @param first every member has delivered everything below */
    Progress(int members, long first) {
        nextDelivered = new long[members];
        Arrays.fill(nextDelivered, first);
        stable = first;
    }

    /** A member has delivered everything below {@code number}. Of no interest if it is none, or none any more. */
    void raise(int member, long number) {
        if (member >= nextDelivered.length) {
            return;
        }
        long before = nextDelivered[member];
        if (number > before) {
            nextDelivered[member] = number;
            if (before == stable) {
                settle();
            }
        }
    }

    private void settle() {
        stable = Arrays.stream(nextDelivered).min().orElseThrow();
    }

    /** There are so many members from now on; one that is new has everything below {@code number}. */
    void change(int members, long number) {
        int before = nextDelivered.length;
        nextDelivered = Arrays.copyOf(nextDelivered, members);
        if (members > before) {
            Arrays.fill(nextDelivered, before, members, number);
        }
        settle();
    }

    /** Every member has delivered everything below. */
    long stable() {
        return stable;
    }
}
