package org.ftqueue.shell.command.work;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Measures how long one run was held up by the readers of the worker's output. For one thread. */
final class ReaderWaits {
    /** A shorter wait is the cost of writing. It must not excuse a program that prints without end. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A busy machine causes shorter waits too. So those excuse a run only if they take half of it, and a second. */
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A timeout or a failure is the worker's fault if stalls took this part of the run, or more. */
    private static final int PARTS = 10;

    private final LongSupplier nanoTime;
    private final long startNanos;
    private long stalledNanos;
    private long slowNanos;

    /** Begins the run. The clock gives nanoseconds, as {@link System#nanoTime}. */
    ReaderWaits(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** Waits for the reader, and notes the time, also if the wait is interrupted. */
    void await(ProgramRun.Reader reader) throws InterruptedException {
        long before = nanoTime.getAsLong();
        try {
            reader.await();
        } finally {
            long nanos = nanoTime.getAsLong() - before;
            stalledNanos += nanos < STALL_NANOS ? 0 : nanos;
            slowNanos += nanos < SLOW_NANOS ? 0 : nanos;
        }
    }

    /** Returns whether the run has lost so much time that a timeout or a failure says nothing about its item. */
    boolean heldUpTheRun() {
        long runNanos = nanoTime.getAsLong() - startNanos;
        return (stalledNanos > 0 && stalledNanos >= runNanos / PARTS)
                || slowNanos >= Math.max(runNanos / 2, TimeUnit.SECONDS.toNanos(1));
    }
}
