package org.ftqueue.edge.sqs;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.edge.sqs.action.SqsRequest;
import org.ftqueue.env.Connection;
import org.ftqueue.env.OutputBudget;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Caller;

/** One request, from its last byte to its answer: identify the caller, decode, run the action, encode. Confined to the port's thread. */
final class SqsExchange {
    private static final String CREDENTIAL = "Credential=";
    private static final int MAX_HOST_CHARS = 261;
    private static final int MAX_TRACE_CHARS = 512;
    private static final int FIELD_HEAP_BYTES = 64;
    private static final long OUTPUT_CHECK_MILLIS = 50;

    private final SqsPort port;
    private final Encoding encoding;
    private final Connection connection;
    private final Consumer<HttpResponse> answer;
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private boolean identified;
    private int heldBytes;

    /** Creates one that calls {@code answer} once. */
    SqsExchange(SqsPort port, Encoding encoding, Connection connection, Consumer<HttpResponse> answer) {
        this.port = port;
        this.encoding = encoding;
        this.connection = connection;
        this.answer = answer;
    }

    /** Starts to answer, and tells who the caller is. The bytes of the request are kept only until it is decoded. */
    void start(HttpRequest request, Consumer<Identity> known) {
        orFail(() -> {
            port.browsers().check(request, connection.caller());
            if (!request.method().equals("POST") && !request.method().equals("GET")) {
                throw SqsError.INVALID_ACTION.because("SQS has no such method. Use POST or GET.");
            }
            CompletableFuture<Identity> caller = port.callers().identify(connection, accessKey(request));
            if (!caller.isDone()) {
                hold(rawBytes(request));
            }
            after(caller, identity -> {
                identified = true;
                known.accept(identity);
                run(decode(request), identity, SqsCallers.DEADLINE.toMillis());
            });
        });
    }

    /** Notes that the answer will not reach the caller. */
    void abandon() {
        abandoned.complete(null);
    }

    /** Other tokens and ids are dummies, or meant for AWS. */
    private static Optional<String> accessKey(HttpRequest request) {
        String token = request.field("x-amz-security-token");
        if (token.startsWith(AccessKey.PREFIX)) {
            return Optional.of(token);
        }
        String authorization = request.field("authorization");
        int start = authorization.indexOf(CREDENTIAL + AccessKey.PREFIX);
        return start < 0
                ? Optional.empty()
                : Optional.of(
                        authorization.substring(start + CREDENTIAL.length()).split("/", 2)[0]);
    }

    private static int rawBytes(HttpRequest request) {
        int bytes = request.body().size() + request.target().toString().length();
        for (Map.Entry<String, String> field : request.fields().entrySet()) {
            bytes += FIELD_HEAP_BYTES
                    + field.getKey().length()
                    + field.getValue().length();
        }
        return bytes;
    }

    private SqsRequest decode(HttpRequest request) {
        DecodedRequest parameters = encoding.decode(request);
        if (request.path().length() > 1) {
            parameters.values().computeIfAbsent("QueueUrl", absent -> parameters.counted(request.path()));
        }
        // The second name is that of the SDK for PHP.
        String invocation = parameters.counted(
                request.fields().getOrDefault("amz-sdk-invocation-id", request.field("aws-sdk-invocation-id")));
        // Proxies add this header too, so a long one must not fail the request.
        Optional<String> trace = Optional.of(request.field("x-amzn-trace-id"))
                .filter(header -> !header.isEmpty() && header.length() <= MAX_TRACE_CHARS)
                .map(parameters::counted);
        hold(parameters.heapBytes());
        return new SqsRequest(
                parameters.action(),
                parameters.values(),
                Optional.of(invocation).filter(id -> !id.isEmpty()),
                trace,
                port.config().url().orElseGet(() -> endpoint(request)),
                port.config().region(),
                Origin.of(connection).address(),
                abandoned);
    }

    private String endpoint(HttpRequest request) {
        if (request.host().isEmpty() || request.host().length() > MAX_HOST_CHARS) {
            throw DecodedRequest.malformed("queue URLs need a Host header of 1 to " + MAX_HOST_CHARS + " characters");
        }
        return (connection.caller().equals(Caller.PLAIN) ? "http://" : "https://") + request.host();
    }

    /** A receive waits while unread answers use all memory; connections that read nothing are closed meanwhile. */
    private void run(SqsRequest request, Identity caller, long leftMillis) {
        String action = request.action();
        if (port.answers().room() > 0 || !action.equals("ReceiveMessage")) {
            after(
                    port.actions().answer(request, port.clients().backend(caller, abandoned)),
                    result -> succeed(action, result));
        } else if (leftMillis > 0 && !abandoned.isDone()) {
            connection
                    .thread()
                    .schedule(
                            OUTPUT_CHECK_MILLIS,
                            () -> orFail(() -> run(request, caller, leftMillis - OUTPUT_CHECK_MILLIS)));
        } else {
            throw noMemoryForAnswers();
        }
    }

    private void succeed(String action, Map<String, Object> result) {
        // A closed connection needs no encoding of a large result.
        HttpResponse response = port.success(encoding, action, abandoned.isDone() ? Map.of() : result);
        if (response.body().size() >= OutputBudget.LARGE_BYTES && port.answers().room() <= 0) {
            abandon();
            throw noMemoryForAnswers();
        }
        finish(response);
    }

    private static SqsException noMemoryForAnswers() {
        return SqsError.SERVICE_UNAVAILABLE.because(
                "Answers that other callers have not read use all memory for answers. Try again.");
    }

    private <T> void after(CompletableFuture<T> step, Consumer<T> next) {
        var unused = step.whenComplete((value, failure) -> {
            if (!connection.thread().isCurrent()) {
                connection.thread().execute(() -> after(step, next));
            } else if (failure == null) {
                orFail(() -> next.accept(value));
            } else {
                fail(failure);
            }
        });
    }

    private void orFail(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void fail(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        // The message of another exception can quote a secret.
        SqsException failure = cause instanceof SqsException known
                ? known
                : SqsError.INTERNAL_FAILURE.because(
                        "The request failed with " + cause.getClass().getSimpleName() + ". Report this as a bug.");
        // An unidentified caller must not keep a connection.
        finish(port.failure(encoding, failure.error().status(), failure, !identified));
    }

    private void finish(HttpResponse response) {
        hold(0);
        answer.accept(response);
    }

    private void hold(int bytes) {
        port.requests().resize(heldBytes, bytes);
        heldBytes = bytes;
    }
}
