package org.ftqueue.shell.command.work.route;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.client.RemoteWork.AttemptFailure;
import org.ftqueue.client.RemoteWork.Blame;
import org.ftqueue.client.WorkItem;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.text.Durations;

/**
 * Gets the outcome of one request, or decides what its absence means for the job. A request cannot be killed. So the handler of one that
 * may still run waits for the worker's timeout, which is {@link #MARGIN} after the deadline, and keeps its lease and its place. Thread-safe.
 */
final class RouteRequests implements AutoCloseable {
    static final Duration MARGIN = Duration.ofSeconds(30);

    /** So long after the application's return, only other jobs run. A job that crashes it would otherwise be first each time. */
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private final RouteClient client;
    private final RouteAddress address;
    private final Availability availability;
    private final RouteHost host;
    private final Duration limit;
    private final RequestTurns turns = new RequestTurns();
    private final ScheduledThreadPoolExecutor deadlines =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("route-deadlines"));

    RouteRequests(RouteClient client, RouteAddress address, Availability availability, RouteHost host, Duration limit) {
        this.client = client;
        this.address = address;
        this.availability = availability;
        this.host = host;
        this.limit = limit;
        deadlines.setRemoveOnCancelPolicy(true);
    }

    /**
     * Posts the job once, on its handler's thread.
     *
     * @throws InterruptedException only if nothing was sent
     */
    RouteAnswer post(WorkItem item, Optional<Label> queue) throws AttemptFailure, InterruptedException {
        if (turns.crashedAlone(item) && availability.wasAwaySince(System.nanoTime() - HEAD_START.toNanos())) {
            throw new AttemptFailure(
                    "it may have crashed the application, so other jobs run first",
                    Blame.NOBODY,
                    Optional.of(HEAD_START),
                    false);
        }
        Exchange exchange;
        long startNanos;
        boolean alone;
        try (RequestTurns.Turn turn = turns.await(item)) {
            if (item.wasInterrupted()) {
                throw new InterruptedException();
            }
            alone = turn.isAlone();
            startNanos = System.nanoTime();
            exchange = send(item, queue);
        }
        if (exchange.answer().isEmpty()) {
            throw failure(item, exchange, startNanos, alone);
        }
        turns.clear(item);
        availability.answered();
        return exchange.answer().get();
    }

    private Exchange send(WorkItem item, Optional<Label> queue) {
        byte[] request = RouteJson.request(item, queue, Instant.now().plus(limit));
        Future<?> deadline = deadlines.schedule(
                () -> {
                    remarkStillRunning(item, timeout());
                    availability.doubt();
                },
                limit.toMillis(),
                TimeUnit.MILLISECONDS);
        try {
            return client.post(request, TraceHeaders.of(item.attributes()));
        } catch (InterruptedException ended) {
            return Exchange.unanswered(Exchange.Kind.TIMEOUT, timeout());
        } finally {
            deadline.cancel(false);
        }
    }

    private String timeout() {
        return "timeout: no answer within --limit " + Durations.format(limit);
    }

    private AttemptFailure failure(WorkItem item, Exchange exchange, long startNanos, boolean alone) {
        Exchange.Kind kind = exchange.kind();
        if (kind == Exchange.Kind.BUSY || kind == Exchange.Kind.UNSENT) {
            availability.backOff(exchange.retryAfter());
        }
        boolean away = isAway(item, startNanos);
        if (kind == Exchange.Kind.BROKEN
                || kind == Exchange.Kind.BAD_GATEWAY
                || (kind == Exchange.Kind.TIMEOUT && away)) {
            turns.suspect(item);
        }
        Blame blame = switch (kind) {
            case UNSENT -> Blame.NOBODY;
            case BUSY -> away ? Blame.APPLICATION : Blame.UNCLEAR;
            case BROKEN, BAD_GATEWAY, TIMEOUT -> !away ? Blame.JOB : alone ? Blame.UNCLEAR : Blame.APPLICATION;
            case OTHER, OUTCOME -> away ? Blame.APPLICATION : Blame.JOB;
        };
        String reason = address.redact(exchange.text());
        // If the application is still there, a proxy may have cut the connection.
        boolean mayStillRun = kind == Exchange.Kind.TIMEOUT || (kind == Exchange.Kind.BROKEN && !away);
        if (mayStillRun && !item.wasInterrupted()) {
            remarkStillRunning(item, reason);
            host.awaitStop();
        }
        return new AttemptFailure(
                reason, blame, exchange.retryAfter().filter(delay -> blame != Blame.JOB), mayStillRun);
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
        deadlines.shutdownNow();
    }
}
