package org.ftqueue.edge.sqs;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.edge.sqs.action.SqsRequest;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.tls.AccessKey;

/** One SQS request: decode, run the action, encode. Confined to the port's thread. */
final class SqsExchange extends Exchange {
    private static final String CREDENTIAL = "Credential=";
    private static final int MAX_HOST_CHARS = 261;
    private static final int MAX_TRACE_CHARS = 512;
    private static final long OUTPUT_CHECK_MILLIS = 50;

    private final Encoding encoding;

    /** Creates one that calls {@code answer} once. */
    SqsExchange(SqsPort port, Encoding encoding, Connection connection, Consumer<HttpResponse> answer) {
        super(port, connection, answer);
        this.encoding = encoding;
    }

    @Override
    void check(HttpRequest request) {
        if (!request.method().equals("POST") && !request.method().equals("GET")) {
            throw SqsError.INVALID_ACTION.because("SQS has no such method. Use POST or GET.");
        }
    }

    @Override
    void serve(HttpRequest request, Identity caller) {
        run(decode(request), caller, SqsCallers.DEADLINE.toMillis());
    }

    @Override
    HttpResponse failure(Throwable cause, boolean last) {
        SqsException failure = known(cause);
        return port.failure(encoding, failure.error().status(), failure, last);
    }

    /** Other tokens and ids are dummies, or meant for AWS. */
    @Override
    Optional<String> accessKey(HttpRequest request) {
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

    private SqsRequest decode(HttpRequest request) {
        DecodedRequest parameters = encoding.decode(request);
        if (request.path().length() > 1) {
            parameters.values().computeIfAbsent("QueueUrl", absent -> parameters.counted(request.path()));
        }
        String invocation = parameters.counted(invocationId(request, parameters.action()));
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

    /** A caller's own key also covers its own retries. It counts only for sends: equal receives or purges are no duplicates. */
    private static String invocationId(HttpRequest request, String action) {
        String key = request.idempotencyKey().orElse("");
        if (!key.isEmpty() && action.startsWith("SendMessage")) {
            return SqsCommands.SqsSend.CHOSEN_KEY + key;
        }
        // The second name is that of the SDK for PHP.
        return request.fields().getOrDefault("amz-sdk-invocation-id", request.field("aws-sdk-invocation-id"));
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
        finishIfItFits(port.success(encoding, action, abandoned.isDone() ? Map.of() : result));
    }
}
