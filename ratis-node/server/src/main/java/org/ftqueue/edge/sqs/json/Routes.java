package org.ftqueue.edge.sqs.json;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ftqueue.edge.http.HttpRequest;

/** The paths of the JSON API. Thread-safe. */
final class Routes {
    /** In a path, a word in capitals stands for any segment. */
    private static final List<Route> ALL = List.of(
            new Route("GET", "/v1/queues", QueueCalls::list),
            new Route("GET", "/v1/queues/LABEL", QueueCalls::show),
            new Route("PUT", "/v1/queues/LABEL", QueueCalls::put),
            new Route("POST", "/v1/queues/LABEL/pause", given -> QueueCalls.setPaused(given, true)),
            new Route("POST", "/v1/queues/LABEL/resume", given -> QueueCalls.setPaused(given, false)),
            new Route("POST", "/v1/queues/LABEL/purge", QueueCalls::purge),
            new Route("POST", "/v1/queues/LABEL/jobs", JobCalls::push),
            new Route("GET", "/v1/queues/LABEL/jobs", JobCalls::list),
            new Route("GET", "/v1/queues/LABEL/jobs/ID", JobCalls::status),
            new Route("POST", "/v1/queues/LABEL/jobs/ID/cancel", JobCalls::cancel),
            new Route("POST", "/v1/queues/LABEL/jobs/ID/retry", JobCalls::retry),
            new Route("PUT", "/v1/batches/NAME", BatchCalls::open),
            new Route("GET", "/v1/batches/NAME", BatchCalls::show),
            new Route("POST", "/v1/batches/NAME/close", BatchCalls::close),
            new Route(
                    "GET",
                    "/v1/openapi.json",
                    given -> new JobRequest.Call(
                            cluster -> CompletableFuture.completedFuture(JobAnswers.description()))));

    private Routes() {}

    record Route(String method, List<String> path, Function<Given, JobRequest> decoder) {
        Route(String method, String path, Function<Given, JobRequest> decoder) {
            this(method, segments(path), decoder);
        }

        boolean matches(List<String> asked) {
            return asked.size() == path.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> Character.isUpperCase(path.get(i).charAt(0))
                                    || path.get(i).equals(asked.get(i)));
        }
    }

    /** Throws a {@link JsonError} for a wrong path or method, and {@link IllegalArgumentException} for any other mistake. */
    static JobRequest decode(HttpRequest request) {
        List<String> path = segments(request.target().getRawPath());
        List<String> allowed = new ArrayList<>();
        for (Route route : ALL) {
            if (route.matches(path)) {
                if (route.method().equals(request.method())) {
                    return route.decoder().apply(new Given(request, path));
                }
                allowed.add(route.method());
            }
        }
        throw allowed.isEmpty()
                ? JsonError.ofPort(
                        404,
                        "there is no such path; GET /v1/openapi.json lists all, such as POST /v1/queues/LABEL/jobs."
                                + " Write a slash in LABEL as %2F")
                : JsonError.wrongMethod(String.join(", ", allowed));
    }

    private static List<String> segments(String path) {
        return List.of(path.substring(1).split("/", 0));
    }
}
