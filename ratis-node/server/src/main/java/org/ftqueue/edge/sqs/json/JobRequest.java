package org.ftqueue.edge.sqs.json;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsBackend;

/** A checked request of the JSON API. */
public sealed interface JobRequest {
    /** Pushes jobs, which take about {@code heapBytes} until they are answered. */
    record Push(PushJobs command, int heapBytes, Optional<String> warning) implements JobRequest {}

    /** Reads a job or a batch, after waiting at most {@code timeout} for its end. {@code fields} decodes the reply. */
    record Wait(QueueCommand.Query query, Duration timeout, Function<byte[], Map<String, Object>> fields)
            implements JobRequest {
        /** Returns the answer, or throws a {@link JsonError}. */
        public HttpResponse answer(Outcome outcome) {
            return JobAnswers.of(
                    fields.apply(JsonError.unlessApplied(outcome, true).reply()));
        }
    }

    /** Any other request. Its answer may fail with a {@link JsonError}. */
    record Call(Function<SqsBackend, CompletableFuture<HttpResponse>> answer) implements JobRequest {
        static Call reading(QueueCommand.Query query, Function<Outcome.Applied, HttpResponse> page) {
            return new Call(cluster ->
                    cluster.query(query).thenApply(outcome -> page.apply(JsonError.unlessApplied(outcome, true))));
        }

        /** @param repeatable whether a second execution does no harm */
        static Call changing(QueueCommand command, boolean repeatable, Function<byte[], Map<String, Object>> fields) {
            return new Call(cluster -> cluster.submit(command).thenApply(outcome -> {
                Outcome.Applied done = JsonError.unlessApplied(outcome, repeatable);
                return JobAnswers.changed(fields.apply(done.reply()), done);
            }));
        }
    }

    /** Returns whether a request is for this API. The endpoint of an SQS program may have any path. */
    static boolean isOne(HttpRequest request) {
        return request.path().startsWith("/v1/")
                && request.field("x-amz-target").isEmpty()
                && !request.field("authorization").startsWith("AWS");
    }

    /** Decodes a request, or throws a {@link JsonError}. */
    static JobRequest of(HttpRequest request) {
        try {
            return Routes.decode(request);
        } catch (IllegalArgumentException wrong) {
            throw JsonError.of(Reason.MALFORMED, String.valueOf(wrong.getMessage()));
        }
    }
}
