package org.ftqueue.shell.command.work.route;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.ftqueue.api.Item;

/** Sends requests to the route: each at most once, through no proxy, and without following a redirect. Thread-safe. */
final class RouteClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int PROBE_SECONDS = 10;
    private static final int LARGE_ANSWERS_AT_ONCE = 2;
    private static final int ANSWER_BUDGET_BYTES = 24 << 20;
    private static final byte[] PROBE = Item.of("{\"probe\":true}");

    static {
        // In seconds. Servers close idle connections after as few as two, and a request that meets the close has an
        // unknown outcome.
        System.getProperties().putIfAbsent("jdk.httpclient.keepalive.timeout", "1");
    }

    private final RouteAddress address;
    private final Semaphore answerBudget = new Semaphore(ANSWER_BUDGET_BYTES);
    private final Semaphore largeAnswers = new Semaphore(LARGE_ANSWERS_AT_ONCE, true);
    private final HttpClient http;

    RouteClient(RouteAddress address) {
        this.address = address;
        // HTTP/2 would begin with an upgrade, which servers with WebSockets drop.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT);
        if (address.uri().getScheme().equalsIgnoreCase("http")) {
            // No callback blocks. Encryption, though, would keep the selector from noticing closed connections.
            builder.executor(Runnable::run);
        }
        this.http = builder.build();
    }

    /** Blocks until the request has ended. Only an interrupt bounds the wait; it closes the connection. */
    Exchange post(byte[] job, Map<String, String> headers) throws InterruptedException {
        HttpRequest.Builder request = request(job, true);
        headers.forEach(request::header);
        long startNanos = System.nanoTime();
        try (AnswerBody body = new AnswerBody(answerBudget)) {
            HttpResponse<AnswerBody> response = http.send(request.build(), info -> body);
            Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
            return body.isSmall() ? read(response, took) : readLarge(response, took);
        } catch (IOException | ExecutionException | IllegalArgumentException e) {
            // The JDK throws the last one for a malformed Content-Length.
            return unanswered(e);
        }
    }

    /** Blocks for at most 10 seconds. */
    Exchange probe(boolean withSecret) throws InterruptedException {
        Future<HttpResponse<AnswerBody>> pending =
                http.sendAsync(request(PROBE, withSecret).build(), info -> new AnswerBody(new Semaphore(0)));
        try {
            HttpResponse<AnswerBody> response = pending.get(PROBE_SECONDS, TimeUnit.SECONDS);
            response.body().close();
            return read(response, Duration.ZERO);
        } catch (ExecutionException e) {
            return unanswered(e);
        } catch (TimeoutException e) {
            return Exchange.unanswered(Exchange.Kind.TIMEOUT, "no answer within " + PROBE_SECONDS + "s");
        } finally {
            if (!pending.isDone()) {
                pending.cancel(true);
            }
        }
    }

    private HttpRequest.Builder request(byte[] body, boolean withSecret) {
        HttpRequest.Builder request = HttpRequest.newBuilder(address.uri())
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .header("User-Agent", "ftq-work")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        return withSecret ? request.header("Authorization", address.authorization()) : request;
    }

    /** Parsing takes several times the size of an answer, so few run at once. */
    private Exchange readLarge(HttpResponse<AnswerBody> response, Duration took)
            throws InterruptedException, ExecutionException {
        largeAnswers.acquire();
        try {
            response.body().awaitRest();
            return read(response, took);
        } finally {
            largeAnswers.release();
        }
    }

    private static Exchange read(HttpResponse<AnswerBody> response, Duration took) {
        return Exchange.of(
                response.statusCode(), response.headers(), response.body().bytes(), took);
    }

    private static Exchange unanswered(Exception thrown) {
        Exchange found =
                Exchange.unanswered(Exchange.Kind.BROKEN, "the connection ended without a complete HTTP answer");
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                return Exchange.unanswered(Exchange.Kind.UNSENT, "its host name is unknown");
            } else if (cause instanceof SSLHandshakeException) {
                return Exchange.unanswered(Exchange.Kind.UNSENT, "the TLS handshake failed: " + cause.getMessage());
            } else if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
                found = Exchange.unanswered(Exchange.Kind.UNSENT, "no connection to the application");
            } else if (cause instanceof SSLException) {
                found = Exchange.unanswered(Exchange.Kind.BROKEN, "TLS failed: " + cause.getMessage());
            }
        }
        return found;
    }
}
