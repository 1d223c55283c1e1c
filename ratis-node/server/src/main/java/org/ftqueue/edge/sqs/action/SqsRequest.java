package org.ftqueue.edge.sqs.action;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A decoded request.
 *
 * @param action       such as {@code SendMessage}; not checked yet
 * @param parameters   in the shape of the JSON encoding, whichever encoding was used. A value is a {@code String} (also for numbers,
 *                     booleans and base64), or a {@code List} or {@code Map} of such values; never null
 * @param invocationId the id that an SDK repeats in each retry
 * @param traceHeader  the HTTP header {@code X-Amzn-Trace-Id}, which may differ in a retry
 * @param endpoint     the beginning of queue URLs, such as {@code https://queues.example.com:7601}
 * @param region       the region in ARNs
 * @param peer         the caller's address, which is shown as the holder of the items that it receives
 * @param abandoned    completes if the connection closes before the answer was written
 */
public record SqsRequest(
        String action,
        Map<String, Object> parameters,
        Optional<String> invocationId,
        Optional<String> traceHeader,
        String endpoint,
        String region,
        String peer,
        CompletableFuture<Void> abandoned) {}
