package org.ftqueue.edge.sqs;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.OutputBudget;

/**
 * One request to the port, from its last byte to its answer. SQS and the JSON API share its steps: keep browsers out, identify the caller,
 * and count the memory. Confined to the port's thread.
 */
abstract sealed class Exchange permits SqsExchange, JsonExchange {
    private static final int FIELD_HEAP_BYTES = 64;

    final SqsPort port;
    final Connection connection;
    final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private final Consumer<HttpResponse> answer;
    private boolean identified;
    private int heldBytes;

    /** Creates one that calls {@code answer} once. */
    Exchange(SqsPort port, Connection connection, Consumer<HttpResponse> answer) {
        this.port = port;
        this.connection = connection;
        this.answer = answer;
    }

    /** Throws if the request is wrong whoever has sent it. Runs after the browser guard. */
    abstract void check(HttpRequest request);

    /** Returns the access key that the request carries. */
    abstract Optional<String> accessKey(HttpRequest request);

    /** Starts to execute the request, and must not keep it. */
    abstract void serve(HttpRequest request, Identity caller);

    /** Returns the answer to what a step has thrown; with {@code last} the connection ends after it. */
    abstract HttpResponse failure(Throwable cause, boolean last);

    /** Starts to answer, and tells who the caller is. The bytes of the request are kept only until it is decoded. */
    final void start(HttpRequest request, Consumer<Identity> known) {
        orFail(() -> {
            port.browsers().check(request, connection.caller());
            check(request);
            CompletableFuture<Identity> caller = port.callers().identify(connection, accessKey(request));
            if (!caller.isDone()) {
                hold(rawBytes(request));
            }
            after(caller, identity -> {
                identified = true;
                known.accept(identity);
                serve(request, identity);
            });
        });
    }

    /** Notes that the answer will not reach the caller. */
    void abandon() {
        abandoned.complete(null);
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

    static SqsException noMemoryForAnswers() {
        return SqsError.SERVICE_UNAVAILABLE.because(
                "Answers that other callers have not read use all memory for answers. Try again.");
    }

    final <T> void after(CompletableFuture<T> step, Consumer<T> next) {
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

    final void orFail(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    final void finish(HttpResponse response) {
        hold(0);
        answer.accept(response);
    }

    final void hold(int bytes) {
        port.requests().resize(heldBytes, bytes);
        heldBytes = bytes;
    }

    /** Answers, unless the answer is large and unread ones use all memory. */
    final void finishIfItFits(HttpResponse response) {
        if (response.body().size() >= OutputBudget.LARGE_BYTES && port.answers().room() <= 0) {
            abandon();
            throw noMemoryForAnswers();
        }
        finish(response);
    }

    private void fail(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        // An unidentified caller must not keep a connection.
        finish(failure(cause, !identified));
    }

    /** Returns the error to send. The message of an unexpected exception can quote a secret. */
    static SqsException known(Throwable cause) {
        return cause instanceof SqsException known
                ? known
                : SqsError.INTERNAL_FAILURE.because(
                        "The request failed with " + cause.getClass().getSimpleName() + ". Report this as a bug.");
    }
}
