package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.environment.Failure;

/**
 * Knows whether the application is away, and pauses the worker meanwhile. One thread sends all probes, so jobs that fail together
 * share one. The application is away at first. Thread-safe.
 */
final class Availability implements AutoCloseable {
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final RouteAddress address;
    private final RouteClient client;
    private final Consumer<String> remarks;
    private final Thread thread = DaemonThreads.unstarted("route-probes", this::run);
    private final CompletableFuture<Void> firstReady = new CompletableFuture<>();
    private final ProbeTimes times = new ProbeTimes(System::nanoTime);

    private Consumer<Boolean> setPaused = pause -> {};
    private boolean away = true;
    private long lastAwayNanos = System.nanoTime();

    /** Probes are numbered from 1. */
    private long wanted;

    private long begun;
    private long ended;

    /** The last problem that was reported, without the page's text, which may differ each time; empty if it is over. */
    private String told = "";

    private long toldNanos;

    Availability(RouteAddress address, RouteClient client, Consumer<String> remarks) {
        this.address = address;
        this.client = client;
        this.remarks = remarks;
    }

    /** Begins to probe. The future completes at the first success, or with a {@link Failure} if the route needs no secret. */
    CompletableFuture<Void> start() {
        thread.start();
        return firstReady;
    }

    /** Pauses and resumes this worker from now on. */
    synchronized void control(RemoteWorker worker) {
        setPaused = worker::setPaused;
        setPaused.accept(away);
    }

    /** Asks for a probe, without waiting for it. */
    synchronized void doubt() {
        if (!away) {
            wanted = begun + 1;
            notifyAll();
        }
    }

    /** Notes a 429. A probe follows, for which nobody waits. */
    synchronized void rateLimited() {
        times.rateLimited();
        notifyAll();
    }

    /** Blocks until a new probe has ended, unless the application is known to be away. */
    synchronized void check() throws InterruptedException {
        doubt();
        long needed = wanted;
        while (!away && ended < needed) {
            wait();
        }
    }

    /** Returns whether the application was away at any time since this {@link System#nanoTime}. */
    synchronized boolean wasAwaySince(long nanos) {
        return away || lastAwayNanos - nanos > 0;
    }

    /** Notes that a job has got an outcome. */
    synchronized void answered() {
        times.jobAnswered();
    }

    private void run() {
        try {
            while (!firstReady.isCompletedExceptionally()) {
                probe(awaitNeed());
            }
        } catch (InterruptedException closed) {
            // The worker has ended.
        }
    }

    /** Blocks until a probe is due, and returns whether the application is away. */
    private synchronized boolean awaitNeed() throws InterruptedException {
        while (wanted <= begun && times.nanosUntilDue(away) > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, times.nanosUntilDue(away));
        }
        begun++;
        times.probeBegins(away);
        return away;
    }

    /** An application that returns may be a new version, so it must prove again that it checks the secret. */
    private void probe(boolean wasAway) throws InterruptedException {
        Exchange probe = client.probe(true);
        if (probe.kind() == Exchange.Kind.BUSY) {
            rateLimited();
        }
        if (!probe.isDone()) {
            foundAway(probe.describe(), probe.retryAfter());
        } else if (wasAway && client.probe(false).isDone()) {
            String problem =
                    "it accepts a probe without the secret, so anybody could run jobs; answer 401 unless Authorization is 'Bearer $"
                            + RouteAddress.VARIABLE + "'";
            if (!firstReady.completeExceptionally(Failure.configuration(address + " is refused: " + problem))) {
                foundAway(problem, Optional.empty());
            }
        } else {
            foundReady();
            firstReady.complete(null);
        }
    }

    private synchronized void foundAway(String problem, Optional<Duration> retryAfter) {
        ended++;
        away = true;
        times.probeFailed(retryAfter);
        setPaused.accept(true);
        notifyAll();
        String kind = problem.split(": ", 2)[0];
        if (!kind.equals(told) || System.nanoTime() - toldNanos > REMINDER_NANOS) {
            told = kind;
            toldNanos = System.nanoTime();
            remarks.accept("taking no jobs until " + address + " answers {\"probe\":true} with 'done': "
                    + address.redact(problem));
        }
    }

    private synchronized void foundReady() {
        ended++;
        if (away) {
            away = false;
            setPaused.accept(false);
            lastAwayNanos = System.nanoTime();
        }
        if (!told.isEmpty()) {
            told = "";
            remarks.accept(address + " is ready");
        }
        notifyAll();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
