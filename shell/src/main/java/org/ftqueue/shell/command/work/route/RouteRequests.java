package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.worker.RemoteWork;
import org.ftqueue.internal.worker.RemoteWork.AttemptFailure;
import org.ftqueue.internal.worker.RemoteWork.Blame;
import org.ftqueue.internal.worker.RemoteWork.Keeps;

/**
 * Gets the outcome of one request, or decides what its absence means for the job. A request cannot be killed. So a job that may still run
 * keeps its lease until the worker's timeout, which is {@link #MARGIN} after the deadline. Thread-safe.
 */
final class RouteRequests implements AutoCloseable {
    static final Duration MARGIN = Duration.ofSeconds(30);

    /** So long after the application's return, only other jobs run. A job that crashes it would otherwise be first each time. */
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private static final int BODY_BUDGET_BYTES = 16 << 20;

    private final RouteClient client;
    private final RouteAddress address;
    private final Availability availability;
    private final RouteHost host;
    private final Duration limit;
    private final Crashes crashes = new Crashes();

    /** The memory that the bodies of the open requests share. */
    private final Semaphore bodies = new Semaphore(BODY_BUDGET_BYTES, true);

    private final Capacity capacity;
    private final Thread capacityProbes;
    private volatile Consumer<WorkItem> pace = item -> {};
    private volatile Predicate<WorkItem> isAlone = item -> false;

    RouteRequests(
            RouteClient client, RouteAddress address, Availability availability, RouteHost host, WorkOptions options) {
        this.client = client;
        this.address = address;
        this.availability = availability;
        this.host = host;
        this.limit = options.limit();
        this.capacity = new Capacity(options.parallel(), host::remark, System::nanoTime);
        this.capacityProbes = DaemonThreads.unstarted("route-capacity", () -> capacity.watch(client));
    }

    /** Sets the slots of this worker and paces its queues from now on. Call it once, before the worker starts. */
    void control(RemoteWorker worker) {
        pace = worker::paceAfterRefusal;
        isAlone = worker::isAlone;
        capacity.control(worker::setSlots);
        capacityProbes.start();
    }

    /** Returns how often the application has gone down during requests of this job. */
    int crashes(WorkItem item) {
        return crashes.of(item);
    }

    /** Returns the number of jobs that wait until the application can take them. */
    int unposted() {
        return capacity.waiting();
    }

    /**
     * Posts the job once, on its handler's thread.
     *
     * @throws InterruptedException only if nothing was sent
     */
    RouteAnswer post(WorkItem item) throws AttemptFailure, InterruptedException {
        if (crashes.crashedAlone(item) && availability.wasAwaySince(System.nanoTime() - HEAD_START.toNanos())) {
            throw new AttemptFailure(
                    "it may have crashed the application, so other jobs run first",
                    Blame.NOBODY,
                    Optional.of(HEAD_START),
                    Keeps.NOTHING);
        }
        Exchange exchange;
        long startNanos;
        int bytes = item.bytes().length + 1;
        // Only the form with a timeout is fair.
        boolean waited = !bodies.tryAcquire(bytes, 0, TimeUnit.SECONDS);
        if (waited) {
            bodies.acquire(bytes);
        }
        try {
            if (waited) {
                RemoteWork.restartTimeout(item);
            }
            boolean waits = !capacity.tryEnter();
            if (waits) {
                capacity.enter();
            }
            try {
                if (waits) {
                    RemoteWork.restartTimeout(item);
                }
                if (item.wasInterrupted()) {
                    throw new InterruptedException();
                }
                startNanos = System.nanoTime();
                exchange = send(item);
            } finally {
                capacity.leave();
            }
        } finally {
            bodies.release(bytes);
        }
        if (exchange.answer().isEmpty()) {
            throw failure(item, exchange, startNanos, isAlone.test(item));
        }
        crashes.clear(item);
        availability.answered();
        return exchange.answer().get();
    }

    private Exchange send(WorkItem item) {
        byte[] request = RouteJson.request(item, Instant.now().plus(limit));
        Future<?> deadline = client.after(limit, () -> {
            remarkStillRunning(item, timeout());
            availability.doubt();
        });
        Capacity.Request open = capacity.newRequest();
        boolean withOutcome = false;
        try {
            Exchange exchange = client.post(request, TraceHeaders.of(item.attributes()), open::sent);
            withOutcome = exchange.answer().isPresent();
            return exchange;
        } catch (InterruptedException ended) {
            boolean early = deadline.cancel(false) && RemoteWork.isStopping(item);
            return Exchange.unanswered(
                    Exchange.Kind.TIMEOUT, early ? "the worker has stopped before the answer" : timeout());
        } finally {
            deadline.cancel(false);
            open.ended(withOutcome);
        }
    }

    private String timeout() {
        return "timeout: no answer within --timeout " + Durations.format(limit);
    }

    private AttemptFailure failure(WorkItem item, Exchange exchange, long startNanos, boolean alone) {
        Exchange.Kind kind = exchange.kind();
        if (kind == Exchange.Kind.BUSY || kind == Exchange.Kind.UNAVAILABLE || kind == Exchange.Kind.UNSENT) {
            pace.accept(item);
        }
        if (kind == Exchange.Kind.BUSY) {
            availability.rateLimited();
        }
        // No probe can change what becomes of a job after a 429.
        boolean away = kind != Exchange.Kind.BUSY && isAway(item, startNanos);
        if (away && (kind == Exchange.Kind.BAD_GATEWAY || exchange.keeps() != Keeps.NOTHING)) {
            crashes.add(item);
        }
        Blame blame = switch (kind) {
            case UNSENT, BUSY -> Blame.NOBODY;
            case UNAVAILABLE -> away ? Blame.APPLICATION : Blame.UNCLEAR;
            case BROKEN, BAD_GATEWAY, TIMEOUT -> !away ? Blame.JOB : alone ? Blame.UNCLEAR : Blame.APPLICATION;
            case OTHER, OUTCOME -> away ? Blame.APPLICATION : Blame.JOB;
        };
        String reason = address.redact(exchange.text());
        if (exchange.keeps() != Keeps.NOTHING && !item.wasInterrupted()) {
            remarkStillRunning(item, reason);
        } else if (kind == Exchange.Kind.BAD_GATEWAY) {
            reason += " (the job may still run if a proxy has restarted)";
        }
        return new AttemptFailure(
                reason, blame, exchange.retryAfter().filter(delay -> blame != Blame.JOB), exchange.keeps());
    }

    private boolean isAway(WorkItem item, long sinceNanos) {
        try {
            if (!item.wasInterrupted()) {
                availability.check();
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        return availability.wasAwaySince(sinceNanos);
    }

    private void remarkStillRunning(WorkItem item, String reason) {
        host.remark("item " + item.id() + " may still run, so it stays leased for up to " + Durations.format(MARGIN)
                + " after its deadline: " + reason);
    }

    @Override
    public void close() {
        capacityProbes.interrupt();
        client.close();
    }
}
