package org.ftqueue.it.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.progress.CpuShortage;
import org.ftqueue.it.load.Incident;

/** Notes each second in which the run lacks CPU time, on a thread of its own. Thread-safe. */
final class ProcessorWatch implements AutoCloseable {
    /** A timeout is judged by this time before it: the length of the short timeouts of faults and clients. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** Timeouts are generous, so less shortage than this explains none. */
    private static final long EXCUSING_NANOS = WAIT_NANOS / 4;

    private final LongSupplier clock;
    private final Queue<CpuShortage> shortages = new ConcurrentLinkedQueue<>();
    private final Thread thread = new Thread(this::watch, "processor-watch");

    /** Starts to watch. The clock is that of the history, and runs as {@link System#nanoTime} does. */
    ProcessorWatch(LongSupplier clock) {
        this.clock = clock;
        thread.setDaemon(true);
        thread.start();
    }

    private void watch() {
        try {
            ProcessorShare before = ProcessorShare.now();
            long from = clock.getAsLong();
            while (true) {
                TimeUnit.SECONDS.sleep(1);
                ProcessorShare now = ProcessorShare.now();
                long to = clock.getAsLong();
                if (now.isShortSince(before)) {
                    shortages.add(new CpuShortage(from, to));
                }
                before = now;
                from = to;
            }
        } catch (InterruptedException | ClosedByInterruptException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException("CPU time cannot be measured, so it excuses no delay", e);
        }
    }

    /** Returns the shortages so far, in order of time. */
    List<CpuShortage> shortages() {
        return List.copyOf(shortages);
    }

    /** Returns undecided for a timeout during a shortage, and a violation for any other incident. */
    Verdict verdict(Incident incident) {
        return verdict(incident, shortages(), System.nanoTime() - clock.getAsLong());
    }

    /** Does the same for these shortages, whose clock was 0 at {@code originNanos} of {@link System#nanoTime}. */
    static Verdict verdict(Incident incident, List<CpuShortage> shortages, long originNanos) {
        boolean excused = incident.timedOutNanos().stream()
                .map(nanos -> nanos - originNanos)
                .anyMatch(end -> CpuShortage.nanosWithin(shortages, end - WAIT_NANOS, end) >= EXCUSING_NANOS);
        return excused
                ? new Verdict.Undecided(
                        CpuShortage.EXCUSE + ": " + incident.text().replace('\n', ' '))
                : new Verdict.Violated(List.of(incident.text()));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
