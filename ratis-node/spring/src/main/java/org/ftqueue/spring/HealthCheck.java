package org.ftqueue.spring;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.OutboxRelay;

/** The health of cluster, declarations, workers and relay, for either version of Spring Boot. Thread-safe. */
final class HealthCheck {
    private static final long TIMEOUT_SECONDS = 2;

    private final FtqClient client;
    private final FtqLifecycle lifecycle;
    private final Optional<OutboxRelay> relay;
    private CompletableFuture<?> probe = CompletableFuture.completedFuture(true);

    record Report(String status, Map<String, Object> details) {}

    HealthCheck(FtqClient client, FtqLifecycle lifecycle, Optional<OutboxRelay> relay) {
        this.client = client;
        this.lifecycle = lifecycle;
        this.relay = relay;
    }

    /** Blocks for at most 2 seconds. */
    Report check() {
        Map<String, Object> details = new TreeMap<>(lifecycle.problems());
        try {
            probe().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            details.put("cluster", String.valueOf(e.getMessage()));
        } catch (TimeoutException e) {
            details.put("cluster", "no leader has answered within " + TIMEOUT_SECONDS + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            details.put("cluster", "the check was interrupted");
        }
        relay.flatMap(OutboxRelay::failure).ifPresent(failure -> details.put("outbox", failure));
        relay.map(OutboxRelay::missingQueues)
                .filter(missing -> !missing.isEmpty())
                .ifPresent(missing -> details.put(
                        "missing",
                        "rows of ftq_outbox wait for queues that do not exist: " + missing
                                + "; declare these queues, or delete the rows"));
        String status = details.isEmpty() ? "UP" : "DOWN";
        // A full queue is no fault of this instance.
        relay.map(OutboxRelay::refusals)
                .filter(refusals -> !refusals.isEmpty())
                .ifPresent(refusals -> details.put("refused", refusals));
        return new Report(status, details);
    }

    /** Checks share one read, so that reads do not pile up while the cluster is away. */
    private synchronized CompletableFuture<?> probe() {
        if (probe.isDone()) {
            probe = client.list("*", 0, 1);
        }
        return probe;
    }
}
