package org.ftqueue.edge.sqs;

import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.edge.sqs.json.JobAnswers;
import org.ftqueue.edge.sqs.json.JobRequest;
import org.ftqueue.edge.sqs.json.JsonError;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.tls.AccessKey;

/** One request of the JSON API. Confined to the port's thread. */
final class JsonExchange extends Exchange {
    private static final String BEARER = "Bearer ";

    /** From then on, a denial by the port is about the key. */
    private boolean passedBrowserGuard;

    private boolean hasKey;

    JsonExchange(SqsPort port, Connection connection, Consumer<HttpResponse> answer) {
        super(port, connection, answer);
    }

    @Override
    void check(HttpRequest request) {
        passedBrowserGuard = true;
        hasKey = accessKey(request).isPresent();
    }

    /** Other tokens are dummies, which some generated clients need. */
    @Override
    Optional<String> accessKey(HttpRequest request) {
        return Optional.of(request.field("authorization"))
                .filter(field -> field.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(field -> field.substring(BEARER.length()).strip())
                .filter(token -> token.startsWith(AccessKey.PREFIX));
    }

    @Override
    void serve(HttpRequest http, Identity caller) {
        JobRequest request = JobRequest.of(http);
        SqsBackend cluster = port.clients().backend(caller, abandoned);
        hold(
                request instanceof JobRequest.Push push
                        ? push.heapBytes()
                        : http.body().size());
        if (request instanceof JobRequest.Push push) {
            boolean keyed = !push.command().token().isEmpty();
            // Never refused for its size: status 503 would invite a second push.
            after(cluster.submit(push.command()), outcome -> finish(JobAnswers.pushed(outcome, keyed, push.warning())));
        } else if (request instanceof JobRequest.Wait wait) {
            after(
                    port.clients().readAtEnd(caller, wait.query(), wait.timeout(), abandoned),
                    outcome -> finishIfItFits(wait.answer(outcome)));
        } else {
            // Only a read has a large answer.
            after(((JobRequest.Call) request).answer().apply(cluster), this::finishIfItFits);
        }
    }

    @Override
    HttpResponse failure(Throwable cause, boolean last) {
        return (cause instanceof JsonError own ? own : translate(known(cause))).response(last);
    }

    private JsonError translate(SqsException ofPort) {
        String hint = String.valueOf(ofPort.getMessage());
        if (passedBrowserGuard && ofPort.error() == SqsError.ACCESS_DENIED) {
            return JsonError.ofPort(
                    401,
                    hasKey
                            ? hint
                            : "the request has no access key; send 'Authorization: Bearer KEY', with a key from 'ftq access key'");
        }
        return JsonError.ofPort(ofPort.error().status(), hint);
    }
}
