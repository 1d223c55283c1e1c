package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;

/**
 * Finds the threads that run a node's elections. Ratis starts one, under the division's monitor, each time the node becomes a candidate.
 * That thread can outlive the candidacy. Until it ends, it may change term and vote without the monitor, or make the node leader.
 * Any thread.
 */
public final class ElectionThreads {
    private static final Pattern NAME = Pattern.compile(".*-LeaderElection\\d+");
    private static final long WAIT_MILLIS = 250;

    private ElectionThreads() {}

    /** Returns how many are alive. The number does not grow while the caller holds the division's monitor. */
    public static long count(RaftServer.Division division) {
        ThreadGroup group = division.getThreadGroup();
        Thread[] threads;
        int found;
        do {
            threads = new Thread[2 * group.activeCount() + 1];
            found = group.enumerate(threads);
        } while (found == threads.length);
        return Arrays.stream(threads, 0, found)
                .filter(ElectionThreads::runsElection)
                .count();
    }

    static boolean runsElection(Thread thread) {
        return NAME.matcher(thread.getName()).matches();
    }

    /** Waits up to 250 ms for {@link #requireAtMost} to pass. Call it without the division's monitor, which those threads may need. */
    static void awaitAtMost(int most, RaftServer.Division division) throws IOException {
        Timestamp start = Timestamp.currentTime();
        while (count(division) > most
                && start.elapsedTimeMs() < WAIT_MILLIS
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        requireAtMost(most, division);
    }

    /** Fails if more than so many are alive. */
    static void requireAtMost(int most, RaftServer.Division division) throws IOException {
        if (count(division) > most) {
            throw new IOException("an earlier election of " + division.getId() + " has not ended yet");
        }
    }
}
