package org.ftqueue.shell.command.work.route;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.ftqueue.api.Item;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.shell.command.work.route.RequestHead.Use;

/**
 * Sends requests to the route: each body at most once, through no proxy, and without following a redirect. Thread-safe.
 *
 * <p>A server may close an idle connection at any time, and a request that meets the close has an unknown outcome. So a reused connection
 * first gets only the headers, with {@code Expect: 100-continue} (RFC 9110, 10.1.1). The job follows when the server has confirmed them.
 * If anything else comes first, the job has not left the worker, and gets a new connection. That also keeps a late answer from the next job.
 */
final class RouteClient implements AutoCloseable {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    private static final int LARGE_ANSWERS_AT_ONCE = 2;
    private static final int ANSWER_BUDGET_BYTES = 24 << 20;
    private static final byte[] PROBE = Item.of("{\"probe\":true}");
    private static final byte[] NOTHING = {};

    private final RouteAddress address;
    private final NameResolver names;
    private final Limits limits;
    private final AnswerReader.Memory answers = new AnswerReader.Memory(ANSWER_BUDGET_BYTES, LARGE_ANSWERS_AT_ONCE);
    private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("route-timers"), new ThreadPoolExecutor.DiscardPolicy());
    private final IdleConnections idle;
    private final ReuseCheck reuse;

    /**
     * The times that bound the reuse of connections.
     *
     * @param idle short, since an idle connection occupies a thread in some servers
     * @param age from this age on, a connection is not kept, so that a balancer or a changed name moves the load, and a server can stop
     * @param probeConfirmation the wait of the {@link ReuseCheck} for status 100
     * @param jobConfirmation the wait of a job for status 100. It is long, since giving up leaves the application with half a request
     */
    record Limits(Duration idle, Duration age, Duration probeConfirmation, Duration jobConfirmation) {
        static final Limits DEFAULT =
                new Limits(Duration.ofMillis(100), Duration.ofSeconds(2), Duration.ofMillis(500), PROBE_TIMEOUT);
    }

    private enum Confirmation {
        GIVEN,
        REFUSED,
        LATE
    }

    RouteClient(RouteAddress address) {
        this(address, NameResolver.system());
    }

    RouteClient(RouteAddress address, NameResolver names) {
        this(address, names, Limits.DEFAULT, check -> DaemonThreads.start("route-reuse", check), System::nanoTime);
    }

    /** The executor and the clock are those of the {@link ReuseCheck}. */
    RouteClient(RouteAddress address, NameResolver names, Limits limits, Executor checks, LongSupplier nanos) {
        this.address = address;
        this.names = names;
        this.limits = limits;
        idle = new IdleConnections(limits.idle(), (time, expiry) -> {
            var unused = after(time, expiry);
        });
        reuse = new ReuseCheck(this::probeReuse, checks, limits.idle(), nanos);
        timers.setRemoveOnCancelPolicy(true);
    }

    /** Runs an action that does not block, unless it is cancelled within this time. */
    Future<?> after(Duration time, Runnable action) {
        return timers.schedule(action, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Blocks until the request has ended. Only an interrupt bounds the wait; it closes the connection.
     *
     * @param sent runs when the job is written
     */
    Exchange post(byte[] job, Map<String, String> headers, Runnable sent) throws InterruptedException {
        boolean keeps = address.allowsReuse() && reuse.allowsReuse();
        Optional<RouteConnection> used = keeps ? idle.take() : Optional.empty();
        if (used.isPresent()) {
            Optional<Exchange> exchange = postAgain(used.get(), job, headers, sent);
            if (exchange.isPresent()) {
                return exchange.get();
            }
        }
        RouteConnection connection;
        try {
            connection = RouteConnection.open(address, names);
        } catch (IOException e) {
            return unsent(e);
        }
        boolean reusable = false;
        try (AnswerReader answer = connection.newReader(answers)) {
            byte[] head = address.head(job.length, true, keeps ? Use.FIRST : Use.ONLY, headers);
            Exchange exchange = exchange(connection, head, job, answer, sent);
            if (exchange.answer().isPresent()) {
                reuse.answered();
                reusable = keeps && answer.leavesConnectionOpen();
            }
            return exchange;
        } finally {
            release(connection, reusable);
        }
    }

    /** Returns empty if the job should go on a new connection; no byte of it was sent then. */
    private Optional<Exchange> postAgain(
            RouteConnection connection, byte[] job, Map<String, String> headers, Runnable sent)
            throws InterruptedException {
        boolean reusable = false;
        try (AnswerReader answer = connection.newReader(answers)) {
            Confirmation confirmation =
                    confirm(connection, address.head(job.length, true, Use.FURTHER, headers), answer);
            if (confirmation == Confirmation.LATE) {
                // The wait has used up time of the job, whose deadline is in its request.
                return Optional.of(Exchange.unanswered(Exchange.Kind.UNSENT, "no answer on a reused connection"));
            } else if (confirmation == Confirmation.REFUSED) {
                return Optional.empty();
            }
            Exchange exchange = exchange(connection, NOTHING, job, answer, sent);
            if (exchange.answer().isPresent()) {
                reusable = answer.leavesConnectionOpen();
            } else if (exchange.kind() != Exchange.Kind.BUSY) {
                reuse.doubt();
            }
            return Optional.of(exchange);
        } finally {
            release(connection, reusable);
        }
    }

    /** Sends the headers, and waits until the server asks for the body. */
    private Confirmation confirm(RouteConnection connection, byte[] head, AnswerReader answer) {
        // Cancelling does not stop a timer that has begun, and its abort must not hit the job.
        AtomicBoolean waits = new AtomicBoolean(true);
        Future<?> timeout = after(limits.jobConfirmation(), () -> {
            if (waits.getAndSet(false)) {
                reuse.doubt();
                connection.abort();
            }
        });
        try {
            connection.write(head, NOTHING);
            if (answer.awaitContinue()) {
                return waits.getAndSet(false) ? Confirmation.GIVEN : Confirmation.LATE;
            }
            reuse.doubt();
            return Confirmation.REFUSED;
        } catch (IOException closed) {
            return waits.getAndSet(false) ? Confirmation.REFUSED : Confirmation.LATE;
        } finally {
            timeout.cancel(false);
        }
    }

    private void release(RouteConnection connection, boolean reusable) {
        if (!reusable) {
            connection.close();
        } else if (connection.age().compareTo(limits.age()) < 0) {
            idle.add(connection);
        } else {
            connection.retire();
        }
    }

    /** Blocks for at most {@link #PROBE_TIMEOUT} after it has connected. Its connection is new, so it overtakes no job that waits for one. */
    Exchange probe(boolean withSecret) throws InterruptedException {
        try (RouteConnection connection = RouteConnection.open(address, names);
                AnswerReader answer = connection.newReader(new AnswerReader.Memory(0, 1))) {
            long startNanos = System.nanoTime();
            Future<?> timeout = after(PROBE_TIMEOUT, connection::abort);
            byte[] head = address.head(PROBE.length, withSecret, Use.ONLY, Map.of());
            Exchange probe = exchange(connection, head, PROBE, answer, () -> {});
            timeout.cancel(false);
            return probe.kind() == Exchange.Kind.BROKEN && System.nanoTime() - startNanos >= PROBE_TIMEOUT.toNanos()
                    ? Exchange.unanswered(Exchange.Kind.TIMEOUT, "no answer within " + PROBE_TIMEOUT.toSeconds() + "s")
                    : probe;
        } catch (IOException e) {
            return unsent(e);
        }
    }

    /** Returns whether the route confirms the headers of a probe, answers it, and leaves the connection open. */
    private boolean probeReuse() {
        try (RouteConnection connection = RouteConnection.open(address, names);
                AnswerReader answer = connection.newReader(new AnswerReader.Memory(0, 1))) {
            Future<?> timeout = after(PROBE_TIMEOUT, connection::abort);
            connection.write(address.head(PROBE.length, true, Use.FURTHER, Map.of()), NOTHING);
            connection.setReadTimeout(limits.probeConfirmation());
            boolean confirmed;
            try {
                confirmed = answer.awaitContinue();
            } catch (SocketTimeoutException ignored) {
                // The body follows all the same, so that the application logs no error.
                confirmed = false;
            }
            connection.setReadTimeout(Duration.ZERO);
            boolean done =
                    exchange(connection, NOTHING, PROBE, answer, () -> {}).isDone();
            boolean passed = confirmed && done && answer.leavesConnectionOpen();
            timeout.cancel(false);
            connection.retire();
            return passed;
        } catch (IOException | InterruptedException failed) {
            return false;
        }
    }

    private static Exchange exchange(
            RouteConnection connection, byte[] head, byte[] body, AnswerReader answer, Runnable sent)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        try {
            connection.write(head, body);
            sent.run();
            return answer.read(startNanos);
        } catch (SSLHandshakeException refused) {
            // In TLS 1.3, a server refuses a client after the client's part of the handshake.
            return unsent(refused);
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return Exchange.unanswered(
                    Exchange.Kind.BROKEN,
                    e instanceof SSLException
                            ? "TLS failed: " + e.getMessage()
                            : "the connection ended without a complete HTTP answer");
        }
    }

    private static Exchange unsent(IOException why) {
        String text = why.getCause() instanceof UnknownHostException
                ? "its host name is unknown"
                : "no connection to the application";
        return Exchange.unanswered(
                Exchange.Kind.UNSENT,
                why instanceof SSLException ? "the TLS handshake failed: " + why.getMessage() : text);
    }

    /** Waits briefly for a running {@link ReuseCheck}, so that the application is not left with half a request. */
    @Override
    public void close() {
        idle.close();
        try {
            reuse.awaitProbe(Limits.DEFAULT.probeConfirmation());
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        timers.shutdownNow();
    }
}
