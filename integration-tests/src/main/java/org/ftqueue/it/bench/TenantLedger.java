package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.Position;
import org.ftqueue.api.Rate;

/** Records when each job of a fair queue was leased, and checks the limits of its tenant afterwards. Thread-safe. */
final class TenantLedger {
    /** The time of day of a delivery is cut to milliseconds, and is not the clock of the rate. */
    private static final long CLOCK_ERROR_MILLIS = 2;

    private final Map<Integer, List<Delivery>> byTenant = new HashMap<>();
    private final int[] deliveries;
    private int finished;

    /** @param millis the time of day of the take, by the leader's clock */
    record Delivery(Position taken, Position acknowledged, long millis) {}

    TenantLedger(int jobs) {
        deliveries = new int[jobs];
    }

    synchronized void add(int job, int tenant, Delivery delivery) {
        deliveries[job]++;
        finished++;
        byTenant.computeIfAbsent(tenant, any -> new ArrayList<>()).add(delivery);
    }

    synchronized int finished() {
        return finished;
    }

    /** Returns the number of jobs that were not finished exactly once. */
    synchronized int notOnce() {
        int wrong = 0;
        for (int count : deliveries) {
            wrong += count == 1 ? 0 : 1;
        }
        return wrong;
    }

    /** Returns the most jobs that any tenant had leased at one position of the log. */
    synchronized long mostLeased() {
        long most = 0;
        for (List<Delivery> ofTenant : byTenant.values()) {
            for (Delivery one : ofTenant) {
                most = Math.max(
                        most,
                        ofTenant.stream()
                                .filter(other -> other.taken().compareTo(one.taken()) <= 0
                                        && other.acknowledged().compareTo(one.taken()) > 0)
                                .count());
            }
        }
        return most;
    }

    /** Returns by how many deliveries a tenant has exceeded a rate in its worst span of time. The rate allows its burst. */
    synchronized double largestBurst(int tenant, Rate rate) {
        List<Delivery> sorted = byTenant.getOrDefault(tenant, List.of()).stream()
                .sorted(Comparator.comparingLong(Delivery::millis))
                .toList();
        double most = 0;
        for (int first = 0; first < sorted.size(); first++) {
            for (int last = first; last < sorted.size(); last++) {
                long millis = sorted.get(last).millis() - sorted.get(first).millis() + CLOCK_ERROR_MILLIS;
                most = Math.max(most, last - first + 1 - (double) millis * rate.count() / rate.periodMillis());
            }
        }
        return most;
    }
}
