package org.ftqueue.shell.command.work.route;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.internal.worker.RemoteWork.Keeps;

/**
 * How one request has ended.
 *
 * @param text the same in words, for a failure; it may hold the secret
 * @param answer present if the kind is {@link Kind#OUTCOME}
 * @param retryAfter from the header of that name
 * @param slow whether the answer took longer than a refusal does
 */
record Exchange(Kind kind, String text, Optional<RouteAnswer> answer, Optional<Duration> retryAfter, boolean slow) {
    private static final Duration LONGEST_REFUSAL = Duration.ofSeconds(1);
    private static final long LONGEST_RETRY_AFTER_SECONDS = 3_600;

    enum Kind {
        OUTCOME,
        /** No connection, so the job has not begun. */
        UNSENT,
        /** Status 429. */
        BUSY,
        /** Status 503: a refusal, or the timeout of a middleware. */
        UNAVAILABLE,
        /** The connection has ended before the answer. */
        BROKEN,
        /** A proxy says that of its own connection. */
        BAD_GATEWAY,
        /** A proxy or the worker has stopped waiting. */
        TIMEOUT,
        OTHER
    }

    static Exchange unanswered(Kind kind, String text) {
        return new Exchange(kind, text, Optional.empty(), Optional.empty(), false);
    }

    /** Classifies an answer that came so long after its request. */
    static Exchange of(int status, Function<String, Optional<String>> headers, byte[] body, Duration took) {
        boolean success = status / 100 == 2;
        if (body.length > AnswerReader.MAX_BYTES) {
            return unanswered(
                    Kind.OTHER,
                    ErrorPages.status(status) + " with more than 4 MiB; answer 'continue' with a part of the pushes");
        }
        Optional<RouteAnswer> answer = Optional.empty();
        try {
            answer = RouteAnswer.parse(body).filter(parsed -> success || parsed.isFailure());
        } catch (RouteJson.ExcessException excess) {
            // The body of an error does not change what its status means.
            if (success) {
                return unanswered(
                        Kind.OTHER,
                        ErrorPages.status(status) + " with " + excess.getMessage() + "; send such data as a string");
            }
        }
        Optional<Duration> retryAfter = headers.apply("Retry-After").flatMap(Exchange::retryAfter);
        boolean slow = took.compareTo(LONGEST_REFUSAL) > 0;
        if (answer.isPresent()) {
            return new Exchange(Kind.OUTCOME, ErrorPages.status(status), answer, retryAfter, slow);
        }
        Kind kind = switch (status) {
            case 429 -> Kind.BUSY;
            case 502 -> Kind.BAD_GATEWAY;
            case 503 -> Kind.UNAVAILABLE;
            case 504, 524 -> Kind.TIMEOUT;
            default -> Kind.OTHER;
        };
        return new Exchange(
                kind, ErrorPages.describe(status, headers.apply("Location"), body), Optional.empty(), retryAfter, slow);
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

    /** Returns what the job keeps because it may still run. A probe cannot tell: an application can outlive its proxy. */
    Keeps keeps() {
        return switch (kind) {
            case TIMEOUT -> Keeps.LEASE_AND_SLOT;
            case BROKEN -> Keeps.LEASE;
            case BAD_GATEWAY, UNAVAILABLE -> slow ? Keeps.LEASE : Keeps.NOTHING;
            case OUTCOME, UNSENT, BUSY, OTHER -> Keeps.NOTHING;
        };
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
