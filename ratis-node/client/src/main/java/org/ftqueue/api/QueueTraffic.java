package org.ftqueue.api;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What the node that answers sees happen to a queue. That is no part of the replicated state: another node may say something else,
 * and none knows the rates in its first seconds.
 *
 * @param waiting         consumers that wait at this node for an item
 * @param pushesPerSecond items pushed, mean of the last 10 to 20 seconds
 * @param popsPerSecond   items popped, acknowledged or moved away, as well, without those that were dead-lettered
 * @param diagnosis       empty if the node has made none, as in a sequencer group
 */
public record QueueTraffic(
        int waiting,
        OptionalDouble pushesPerSecond,
        OptionalDouble popsPerSecond,
        RecentJobs jobs,
        Optional<Diagnosis> diagnosis) {

    /** Nobody has looked. */
    public static final QueueTraffic UNKNOWN = new QueueTraffic(0, OptionalDouble.empty(), OptionalDouble.empty());

    /** Traffic without recent jobs. */
    public QueueTraffic(int waiting, OptionalDouble pushesPerSecond, OptionalDouble popsPerSecond) {
        this(waiting, pushesPerSecond, popsPerSecond, RecentJobs.NONE, Optional.empty());
    }

    /** Returns it with these recent jobs. */
    public QueueTraffic with(RecentJobs recent) {
        return new QueueTraffic(waiting, pushesPerSecond, popsPerSecond, recent, diagnosis);
    }

    /** Returns it with this diagnosis, or without any. */
    public QueueTraffic withDiagnosis(Optional<Diagnosis> other) {
        return new QueueTraffic(waiting, pushesPerSecond, popsPerSecond, jobs, other);
    }
}
