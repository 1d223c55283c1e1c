package org.ftqueue.shell.command.work.route;

import java.net.http.HttpHeaders;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * How one request has ended.
 *
 * @param text the same in words, for a failure; it may hold the secret
 * @param answer present if the kind is {@link Kind#OUTCOME}
 * @param retryAfter from the header of that name
 */
record Exchange(Kind kind, String text, Optional<RouteAnswer> answer, Optional<Duration> retryAfter) {
    /** Some proxies report their timeout as 502 or 503. Their other errors come sooner. */
    private static final Duration SHORTEST_PROXY_TIMEOUT = Duration.ofSeconds(10);

    private static final long LONGEST_RETRY_AFTER_SECONDS = 3_600;

    enum Kind {
        OUTCOME,
        /** No connection, so the job has not begun. */
        UNSENT,
        BUSY,
        /** The connection has ended before the answer. */
        BROKEN,
        /** A proxy says that of its own connection. */
        BAD_GATEWAY,
        /** A proxy or the worker has stopped waiting. */
        TIMEOUT,
        OTHER
    }

    static Exchange unanswered(Kind kind, String text) {
        return new Exchange(kind, text, Optional.empty(), Optional.empty());
    }

    /** Classifies an answer that came so long after its request. */
    static Exchange of(int status, HttpHeaders headers, byte[] body, Duration took) {
        boolean success = status / 100 == 2;
        if (body.length > AnswerBody.MAX_BYTES) {
            return unanswered(
                    Kind.OTHER,
                    ErrorPages.status(status) + " with more than 4 MiB; answer 'continue' with a part of the pushes");
        }
        Optional<RouteAnswer> answer = RouteAnswer.parse(body).filter(parsed -> success || parsed.isFailure());
        Optional<Duration> retryAfter = headers.firstValue("Retry-After").flatMap(Exchange::retryAfter);
        if (answer.isPresent()) {
            return new Exchange(Kind.OUTCOME, ErrorPages.status(status), answer, retryAfter);
        }
        boolean late = took.compareTo(SHORTEST_PROXY_TIMEOUT) >= 0;
        Kind kind = switch (status) {
            case 429 -> Kind.BUSY;
            case 502 -> late ? Kind.TIMEOUT : Kind.BAD_GATEWAY;
            case 503 -> late ? Kind.TIMEOUT : Kind.BUSY;
            case 504, 524 -> Kind.TIMEOUT;
            default -> Kind.OTHER;
        };
        return new Exchange(
                kind, ErrorPages.describe(status, headers.firstValue("Location"), body), Optional.empty(), retryAfter);
    }

    private static Optional<Duration> retryAfter(String header) {
        try {
            long seconds = header.matches("\\d{1,18}")
                    ? Long.parseLong(header)
                    : Duration.between(Instant.now(), DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from))
                            .toSeconds();
            return Optional.of(Duration.ofSeconds(Math.max(0, Math.min(seconds, LONGEST_RETRY_AFTER_SECONDS))));
        } catch (DateTimeException malformed) {
            return Optional.empty();
        }
    }

    boolean isDone() {
        return answer.filter(given -> given.outcome() == RouteAnswer.Outcome.DONE)
                .isPresent();
    }

    /** Returns the text, with the outcome and its reason if there is one. */
    String describe() {
        return text + answer.map(given -> ": " + given.reason()).orElse("");
    }
}
