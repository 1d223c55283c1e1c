package org.ftqueue.edge.sqs.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.text.Excerpts;

/** A checked request of the JSON API. */
public sealed interface JobRequest {
    /** Longest wait for the end of a job. */
    Duration LONGEST_WAIT = Duration.ofSeconds(60);

    /** Pushes jobs, which take about {@code heapBytes} until they are answered. */
    record Push(PushJobs command, int heapBytes, Optional<String> warning) implements JobRequest {}

    /** Reads a job, after waiting at most {@code timeout} for its end. */
    record Status(QueueCommand.Query.Status query, Duration timeout) implements JobRequest {}

    /** Cancels a job. */
    record Cancel(JobCommand.Cancel command) implements JobRequest {}

    /** Reads the OpenAPI file. */
    record Description() implements JobRequest {}

    /** Returns whether a request is for this API. The endpoint of an SQS program may have any path. */
    static boolean isOne(HttpRequest request) {
        return request.path().startsWith("/v1/")
                && request.field("x-amz-target").isEmpty()
                && !request.field("authorization").startsWith("AWS");
    }

    /** Decodes a request, or throws a {@link JsonError}. */
    static JobRequest of(HttpRequest request) {
        try {
            return decode(
                    request, List.of(request.target().getRawPath().substring(1).split("/", 0)));
        } catch (IllegalArgumentException wrong) {
            throw JsonError.of(Reason.MALFORMED, String.valueOf(wrong.getMessage()));
        }
    }

    private static JobRequest decode(HttpRequest request, List<String> path) {
        if (path.equals(List.of("v1", "openapi.json"))) {
            requireMethod(request, "GET");
            return new Description();
        }
        boolean ofJobs =
                path.size() >= 4 && path.get(1).equals("queues") && path.get(3).equals("jobs");
        if (ofJobs && path.size() == 4) {
            requirePlainPost(request);
            return PushBody.read(queue(path), request);
        } else if (ofJobs && path.size() == 5) {
            requireMethod(request, "GET");
            return new Status(new QueueCommand.Query.Status(QueueRef.of(queue(path)), id(path)), waitOf(request));
        } else if (ofJobs && path.size() == 6 && path.get(5).equals("cancel")) {
            requirePlainPost(request);
            return new Cancel(new JobCommand.Cancel(QueueRef.of(queue(path)), List.of(id(path))));
        }
        throw JsonError.ofPort(
                404,
                "there is no such path; use POST /v1/queues/LABEL/jobs, GET /v1/queues/LABEL/jobs/ID,"
                        + " POST /v1/queues/LABEL/jobs/ID/cancel or GET /v1/openapi.json, and write a slash in LABEL as %2F");
    }

    private static Label queue(List<String> path) {
        return Label.of(decoded(path.get(2)));
    }

    private static ItemId id(List<String> path) {
        return ItemId.parse(decoded(path.get(4)));
    }

    /** In a path, a plus is no blank. */
    private static String decoded(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), UTF_8);
    }

    private static void requireMethod(HttpRequest request, String method) {
        if (!request.method().equals(method)) {
            throw JsonError.wrongMethod(method);
        }
    }

    private static void requirePlainPost(HttpRequest request) {
        requireMethod(request, "POST");
        if (!query(request).isEmpty()) {
            throw new IllegalArgumentException(
                    "a POST has no query parameters; the options of a job belong in its record");
        }
    }

    private static Duration waitOf(HttpRequest request) {
        String query = query(request);
        if (query.isEmpty()) {
            return Duration.ZERO;
        } else if (!query.startsWith("wait=") || query.contains("&")) {
            throw new IllegalArgumentException("the only query parameter is wait, as in ?wait=20s");
        }
        try {
            Duration wait = Durations.parse(Excerpts.cut(query.substring("wait=".length()), 40));
            if (wait.compareTo(LONGEST_WAIT) > 0) {
                throw new IllegalArgumentException(
                        "the limit is " + LONGEST_WAIT.toSeconds() + "s; ask again to wait longer");
            }
            return wait;
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("wait: " + wrong.getMessage(), wrong);
        }
    }

    private static String query(HttpRequest request) {
        return Objects.requireNonNullElse(request.target().getQuery(), "");
    }
}
