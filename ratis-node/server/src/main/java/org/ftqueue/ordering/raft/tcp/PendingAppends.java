package org.ftqueue.ordering.raft.tcp;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What leaders may still add to this node's log: connections of theirs that are open, and calls that are not in the log yet. After a
 * leader's death the followers compare their logs to find out whose turn it is; while one of them still reads the last entries, two
 * would take themselves for the first, and split the votes. Thread-safe.
 */
final class PendingAppends {
    private final long patienceNanos;
    private final Lock lock = new ReentrantLock();
    private final Condition none = lock.newCondition();

    /** Guarded by the lock. */
    private int open;

    /** @param patienceMillis less than others wait for an answer that waits for this */
    PendingAppends(long patienceMillis) {
        this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMillis);
    }

    void begin() {
        lock.lock();
        open++;
        lock.unlock();
    }

    void end() {
        lock.lock();
        open--;
        if (open == 0) {
            none.signalAll();
        }
        lock.unlock();
    }

    /** Returns when there are none, or after a while: a leader that lives has its connections open. */
    void awaitNone() {
        lock.lock();
        try {
            long left = patienceNanos;
            while (open > 0 && left > 0) {
                left = none.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
