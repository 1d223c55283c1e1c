package org.ftqueue.spring;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.ftqueue.client.FtqClient;
import org.ftqueue.outbox.relay.Relay;

/** The health of cluster, declarations, workers and relays, for either version of Spring Boot. Thread-safe. */
final class HealthCheck {
    private static final long TIMEOUT_SECONDS = 2;

    private final FtqClient client;
    private final FtqLifecycle lifecycle;
    private final Supplier<List<Relay>> relays;
    private CompletableFuture<?> probe = CompletableFuture.completedFuture(true);

    record Report(String status, Map<String, Object> details) {}

    HealthCheck(FtqClient client, FtqLifecycle lifecycle, Supplier<List<Relay>> relays) {
        this.client = client;
        this.lifecycle = lifecycle;
        this.relays = relays;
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
        Set<String> missing = new TreeSet<>();
        Map<String, String> refusals = new TreeMap<>();
        for (Relay relay : relays.get()) {
            relay.failure().ifPresent(failure -> details.putIfAbsent("outbox", failure));
            missing.addAll(relay.missingQueues());
            refusals.putAll(relay.refusals());
        }
        if (!missing.isEmpty()) {
            details.put(
                    "missing",
                    "rows of ftq_outbox wait for queues that do not exist: " + missing
                            + "; declare these queues, or delete the rows");
        }
        String status = details.isEmpty() ? "UP" : "DOWN";
        // A full queue is no fault of this instance.
        if (!refusals.isEmpty()) {
            details.put("refused", refusals);
        }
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
