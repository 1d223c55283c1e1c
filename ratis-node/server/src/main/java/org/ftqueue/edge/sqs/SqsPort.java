package org.ftqueue.edge.sqs;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.http.HttpConnections;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.edge.sqs.json.JobRequest;
import org.ftqueue.edge.sqs.json.JsonError;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.env.Randomness;
import org.jspecify.annotations.Nullable;

/** What the connections of one port share. Confined to the port's thread. */
record SqsPort(
        SqsConfig config,
        SqsServer.Actions actions,
        SqsCallers callers,
        ClientPool clients,
        BrowserGuard browsers,
        RequestBudget requests,
        OutputBudget answers,
        Randomness requestIds) {
    /** Returns the responder of a new connection. */
    HttpConnections.Responder responder() {
        return new HttpConnections.Responder() {
            private @Nullable Exchange current;
            private String owner = "";

            @Override
            public String owner() {
                return owner;
            }

            @Override
            public void respond(HttpRequest request, Connection connection, Consumer<HttpResponse> answer) {
                Consumer<HttpResponse> once = response -> {
                    current = null;
                    answer.accept(response);
                };
                current = JobRequest.isOne(request)
                        ? new JsonExchange(SqsPort.this, connection, once)
                        : new SqsExchange(SqsPort.this, Encoding.of(request.fields()), connection, once);
                current.start(request, caller -> owner = caller.name());
            }

            @Override
            public HttpResponse refusal(int status, String why, Optional<HttpRequest> head) {
                if (head.filter(JobRequest::isOne).isPresent()) {
                    return JsonError.ofPort(status, why).response(true);
                }
                SqsError error = Stream.of(
                                SqsError.REQUEST_TIMEOUT, SqsError.SERVICE_UNAVAILABLE, SqsError.ACCESS_DENIED)
                        .filter(known -> known.status() == status)
                        .findFirst()
                        .orElse(SqsError.INVALID_PARAMETER);
                return failure(
                        Encoding.of(head.map(HttpRequest::fields).orElse(Map.of())), status, error.because(why), true);
            }

            @Override
            public void closed() {
                if (current != null) {
                    current.abandon();
                }
            }
        };
    }

    /** Returns the response with an action's result. */
    HttpResponse success(Encoding encoding, String action, Map<String, Object> result) {
        String id = requestIds.uuid().toString();
        return new HttpResponse(
                200,
                Map.of("Content-Type", encoding.contentType(), "x-amzn-RequestId", id),
                encoding.result(action, result, id),
                false);
    }

    /** Returns the response with both names of an error; with {@code last} the connection ends after it. */
    HttpResponse failure(Encoding encoding, int status, SqsException failure, boolean last) {
        String id = requestIds.uuid().toString();
        SqsError error = failure.error();
        String code = error.code() + (error.isSenderFault() ? ";Sender" : ";Receiver");
        return new HttpResponse(
                status,
                Map.of("Content-Type", encoding.contentType(), "x-amzn-RequestId", id, "x-amzn-query-error", code),
                encoding.error(error, String.valueOf(failure.getMessage()), id),
                last);
    }
}
