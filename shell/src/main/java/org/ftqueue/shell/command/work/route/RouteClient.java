package org.ftqueue.shell.command.work.route;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.ftqueue.api.Item;
import org.ftqueue.env.HostConnector;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.NameResolver;

/**
 * Sends requests to the route: each at most once, through no proxy, and without following a redirect. Each has a new connection, since a
 * server may close an idle one at any time, and a request that meets the close has an unknown outcome. Thread-safe.
 */
final class RouteClient implements AutoCloseable {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int LARGE_ANSWERS_AT_ONCE = 2;
    private static final int ANSWER_BUDGET_BYTES = 24 << 20;
    private static final int WRITE_BYTES = 16 << 10;
    private static final Pattern SIMPLE_NAME = Pattern.compile("[A-Za-z][-A-Za-z0-9]{0,62}");
    private static final byte[] PROBE = Item.of("{\"probe\":true}");

    private final RouteAddress address;
    private final NameResolver names;
    private final AnswerReader.Memory answers = new AnswerReader.Memory(ANSWER_BUDGET_BYTES, LARGE_ANSWERS_AT_ONCE);
    private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("route-timers"), new ThreadPoolExecutor.DiscardPolicy());

    RouteClient(RouteAddress address) {
        this(address, NameResolver.system());
    }

    RouteClient(RouteAddress address, NameResolver names) {
        this.address = address;
        this.names = names;
        timers.setRemoveOnCancelPolicy(true);
    }

    /** Runs an action that does not block, unless it is cancelled within this time. */
    Future<?> after(Duration time, Runnable action) {
        return timers.schedule(action, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Blocks until the request has ended. Only an interrupt bounds the wait; it closes the connection.
     *
     * @param sent runs when the request is written
     */
    Exchange post(byte[] job, Map<String, String> headers, Runnable sent) throws InterruptedException {
        try (SocketChannel channel = connect()) {
            return exchange(prepare(channel), address.head(job.length, true, headers), job, answers, sent);
        } catch (IOException e) {
            return unsent(e);
        }
    }

    /** Blocks for at most {@link #PROBE_TIMEOUT} after it has connected. */
    Exchange probe(boolean withSecret) throws InterruptedException {
        try (SocketChannel channel = connect()) {
            Socket socket = prepare(channel);
            long startNanos = System.nanoTime();
            Future<?> timeout = after(PROBE_TIMEOUT, () -> abort(channel));
            Exchange probe = exchange(
                    socket,
                    address.head(PROBE.length, withSecret, Map.of()),
                    PROBE,
                    new AnswerReader.Memory(0, 1),
                    () -> {});
            timeout.cancel(false);
            return probe.kind() == Exchange.Kind.BROKEN && System.nanoTime() - startNanos >= PROBE_TIMEOUT.toNanos()
                    ? Exchange.unanswered(Exchange.Kind.TIMEOUT, "no answer within " + PROBE_TIMEOUT.toSeconds() + "s")
                    : probe;
        } catch (IOException e) {
            return unsent(e);
        }
    }

    private SocketChannel connect() throws IOException {
        return HostConnector.connect(names, address.host(), address.port(), CONNECT_TIMEOUT_MILLIS);
    }

    private Socket prepare(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // Closing then resets the connection. Otherwise each job could leave a port in TIME_WAIT for a minute.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        if (!address.isHttps()) {
            return channel.socket();
        }
        try {
            SSLSocket tls = (SSLSocket) ((SSLSocketFactory) SSLSocketFactory.getDefault())
                    .createSocket(channel.socket(), address.host(), address.port(), true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            if (SIMPLE_NAME.matcher(address.host()).matches()) {
                // By itself, the JDK sends only names with a dot.
                parameters.setServerNames(List.of(new SNIHostName(address.host())));
            }
            tls.setSSLParameters(parameters);
            tls.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
            tls.startHandshake();
            tls.setSoTimeout(0);
            return tls;
        } catch (IOException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    private static Exchange exchange(Socket socket, byte[] head, byte[] body, AnswerReader.Memory memory, Runnable sent)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        try (AnswerReader answer = new AnswerReader(memory)) {
            InputStream in = socket.getInputStream();
            write(socket, head, body);
            sent.run();
            return answer.read(in, startNanos);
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

    /** Writes in pieces, since each thread keeps a direct buffer of the largest size that it has written. */
    private static void write(Socket socket, byte[] head, byte[] body) {
        try {
            OutputStream out = new BufferedOutputStream(
                    socket.getOutputStream(), Math.min(head.length + body.length, WRITE_BYTES));
            out.write(head);
            for (int at = 0; at < body.length; at += WRITE_BYTES) {
                out.write(body, at, Math.min(WRITE_BYTES, body.length - at));
            }
            out.flush();
        } catch (IOException closed) {
            // A server may answer 413 and close without reading the body. The read gets that answer, or fails too.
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

    private static void abort(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException closed) {
            // The probe reports its timeout.
        }
    }

    @Override
    public void close() {
        timers.shutdownNow();
    }
}
