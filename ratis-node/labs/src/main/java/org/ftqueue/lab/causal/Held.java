package org.ftqueue.lab.causal;

import java.util.Collections;
import java.util.List;

/**
 * Which writes of one origin somebody has, as a value.
 *
 * @param through all numbers up to this one
 * @param beyond  those above that came ahead of others; ascending, all above {@code through + 1}
 */
public record Held(long through, List<Long> beyond) {
    public static final Held NOTHING = new Held(0, List.of());

    public Held {
        beyond = List.copyOf(beyond);
        if (through < 0) {
            throw new IllegalArgumentException("writes are numbered from 1, so they cannot be held through " + through);
        }
        long last = through + 1;
        for (long number : beyond) {
            if (number <= last) {
                throw new IllegalArgumentException(
                        "numbers held beyond " + through + " must ascend and leave a gap: " + beyond);
            }
            last = number;
        }
    }

    public boolean contains(long number) {
        return number <= through || Collections.binarySearch(beyond, number) >= 0;
    }

    /** 0 if there is none. */
    public long highest() {
        return beyond.isEmpty() ? through : beyond.get(beyond.size() - 1);
    }
}
