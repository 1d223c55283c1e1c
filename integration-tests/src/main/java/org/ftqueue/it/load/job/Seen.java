package org.ftqueue.it.load.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Ids or names that clients have seen, for an operator to choose from. Thread-safe. */
final class Seen<T> {
    private static final int RECENT = 20;

    private final List<T> all = new ArrayList<>();

    synchronized void add(T element) {
        all.add(element);
    }

    /** Returns mostly a recent one, which may still change; otherwise any, which may be from before many faults. */
    synchronized Optional<T> any(SplittableRandom random) {
        int from = random.nextInt(8) == 0 ? 0 : Math.max(0, all.size() - RECENT);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(from, all.size())));
    }
}
