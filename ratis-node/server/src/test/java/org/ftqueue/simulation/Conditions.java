package org.ftqueue.simulation;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.ordering.space.HeapBudget;

/**
 * The limits, faults and load of one run. Each value is drawn independently of all others.
 *
 * @param groupReferenceKibibytes the heap that all queues together may spend on references to the chunks of groups
 * @param randomCommands          how many commands of all kinds go to further, short queues
 */
record Conditions(
        int heapMebibytes,
        int diskMebibytes,
        int itemMemoryKibibytes,
        int groupReferenceKibibytes,
        int entriesInFlight,
        int snapshotEveryEntries,
        int roundTripMillis,
        Set<Fault> faults,
        int randomCommands,
        List<Jobs> jobs,
        Tenants tenants) {

    /** Conditions without fair queues. */
    Conditions(
            int heapMebibytes,
            int diskMebibytes,
            int itemMemoryKibibytes,
            int groupReferenceKibibytes,
            int entriesInFlight,
            int snapshotEveryEntries,
            int roundTripMillis,
            Set<Fault> faults,
            int randomCommands,
            List<Jobs> jobs) {
        this(
                heapMebibytes,
                diskMebibytes,
                itemMemoryKibibytes,
                groupReferenceKibibytes,
                entriesInFlight,
                snapshotEveryEntries,
                roundTripMillis,
                faults,
                randomCommands,
                jobs,
                Tenants.NONE);
    }

    /** What goes wrong now and then, until the faults stop. */
    enum Fault {
        LEADER_CHANGE,
        CRASH,
        POWER_CUT,
        CUT_OFF_FOLLOWER,
        LOST_ANSWERS,
        SLOW_READS,
        WRONG_CLOCKS
    }

    /** What a consumer does with the items of its queue. */
    enum Handling {
        /** There is no consumer. */
        ABSENT,
        ACKNOWLEDGE,
        /** Acknowledges, and pushes a small result in the same transaction. */
        FORWARD,
        POP,
        MOVE,
        /** Gives the item back with a reason and a delay. */
        RETRY,
        REJECT,
        /** Lets the lease expire. */
        ABANDON
    }

    /**
     * What the cluster tracks of the jobs of one queue. A count or time of 0 turns its feature off.
     *
     * @param batchMillis the time limit of a batch that has the name of the queue, and all its native pushes as members
     */
    record Tracking(int keepDoneMillis, int resultBytes, int uniqueKeys, boolean replace, int batchMillis) {
        static final Tracking NONE = new Tracking(0, 0, 0, false, 0);

        static Tracking draw(Dice dice) {
            return new Tracking(
                    dice.oneOf(0, 0, 0, 5_000, 86_400_000, 86_400_000),
                    dice.oneOf(0, 20, 2_000),
                    dice.oneOf(0, 0, 0, 0, 0, 0, 200, 2_000),
                    dice.percent(50),
                    dice.oneOf(0, 0, 0, 10_000, 86_400_000, 86_400_000));
        }
    }

    /**
     * One queue with its producer and workers. A count or time of 0 turns its feature off.
     *
     * @param sqsPercent   of the requests that are SQS commands, where SQS can express them
     * @param lateWorkers  whether the workers begin only when the producer has ended
     * @param holdMillis   the length of a lease, and of the delay of a retry
     * @param drain        how the queue is emptied at the end
     */
    record Jobs(
            Label queue,
            int items,
            int itemBytes,
            int batch,
            int groups,
            int delayMillis,
            int ttlMillis,
            int maxDeliveries,
            int perSecond,
            int maxLeased,
            boolean scheduled,
            int sqsPercent,
            List<Handling> workers,
            boolean lateWorkers,
            int holdMillis,
            int reasonBytes,
            Handling drain,
            Tracking tracking) {

        static Jobs draw(Label queue, Dice dice, Tenants tenants) {
            List<Handling> workers = Stream.generate(() -> dice.percent(50)
                            ? dice.oneOf(Handling.RETRY, Handling.REJECT, Handling.ABANDON, Handling.ABSENT)
                            : dice.oneOf(Handling.values()))
                    .limit(dice.oneOf(1, 1, 1, 2, 3))
                    .toList();
            return new Jobs(
                    queue,
                    dice.oneOf(50, 300, 1_000, 2_000, 3_000),
                    dice.oneOf(10, 100, 100, 800, 1_500),
                    dice.oneOf(10, 30, 50),
                    tenants.fair() ? tenants.groups() : dice.oneOf(0, 0, 0, 3, 20, 200),
                    dice.oneOf(0, 0, 0, 500, 20_000),
                    dice.oneOf(0, 0, 0, 0, 1_000, 30_000, 3_600_000, 3_600_000),
                    dice.oneOf(1, 2, 3),
                    dice.oneOf(0, 0, 0, 0, 0, 100),
                    dice.oneOf(0, 0, 0, 0, 0, 20),
                    dice.percent(25),
                    dice.oneOf(0, 0, 0, 20, 100),
                    workers,
                    dice.percent(50),
                    dice.oneOf(2_000, 40_000),
                    dice.oneOf(0, 900, 900),
                    dice.oneOf(Handling.ACKNOWLEDGE, Handling.FORWARD, Handling.POP, Handling.MOVE),
                    Tracking.draw(dice));
        }

        QueueRef ref() {
            return QueueRef.of(queue);
        }

        /** Returns whether its items have no groups, times, keys or failures. */
        boolean isPlain() {
            return groups == 0
                    && delayMillis == 0
                    && ttlMillis == 0
                    && tracking.uniqueKeys() == 0
                    && Collections.disjoint(workers, List.of(Handling.RETRY, Handling.REJECT, Handling.ABANDON));
        }
    }

    static Conditions draw(Dice dice, Tenants tenants) {
        Set<Fault> faults = EnumSet.allOf(Fault.class);
        faults.removeIf(fault -> dice.percent(65));
        List<Jobs> jobs = IntStream.rangeClosed(1, dice.oneOf(1, 1, 1, 2))
                .mapToObj(number -> Jobs.draw(Label.of("jobs" + number), dice, tenants))
                .toList();
        return new Conditions(
                dice.oneOf(2, 4, 64),
                dice.oneOf(4, 4, 256),
                dice.oneOf(32, 64, 96),
                dice.oneOf(16, 16_384),
                dice.oneOf(1, 1, 3),
                dice.oneOf(100, 1_000, 100_000),
                dice.oneOf(0, 2, 8),
                faults,
                dice.oneOf(0, 50, 300),
                jobs,
                tenants);
    }

    HeapBudget heap() {
        return new HeapBudget((long) heapMebibytes << 20);
    }

    long diskBytes() {
        return (long) diskMebibytes << 20;
    }

    long itemMemoryBytes() {
        return 1024L * itemMemoryKibibytes;
    }

    RaftConfig raft() {
        RaftConfig usual = RaftConfig.DEFAULT;
        return new RaftConfig(
                usual.electionTimeoutMinMillis(),
                usual.electionTimeoutMaxMillis(),
                entriesInFlight,
                snapshotEveryEntries,
                usual.snapshotEveryMebibytes(),
                usual.snapshotEverySeconds(),
                usual.keepFreeMebibytes(),
                false,
                itemMemoryKibibytes);
    }
}
