package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.ftqueue.client.WorkListener;

/** What {@link SimulatedWorkers} have done and reported. The test's thread and the handlers use it in turns, never at once. */
final class WorkerHistory {
    /** The methods of {@link WorkListener} that end a delivery. */
    static final Set<String> ENDS =
            Set.of("done", "failed", "dead", "returned", "stopped", "cancelled", "lost", "unsettled");

    /**
     * One call of a handler.
     *
     * @param ends what its worker has reported, in order
     * @param effects the texts that its calls of once have committed
     */
    record Delivery(int worker, String lease, String id, String script, List<String> ends, List<String> effects) {
        boolean isFirst() {
            return lease.endsWith("-1");
        }
    }

    private final LongSupplier nanos;
    private final Map<String, Delivery> deliveries = new LinkedHashMap<>();
    private final Map<Integer, Optional<String>> endedWorkers = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    WorkerHistory(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void began(int worker, String lease, String id, String script) {
        note("worker " + worker + " begins " + lease + ": " + script);
        if (deliveries.put(lease, new Delivery(worker, lease, id, script, new ArrayList<>(), new ArrayList<>()))
                != null) {
            violated("two handlers got the lease " + lease);
        }
    }

    /** Notes a call of the listener. {@code lease} is empty unless the event is about a delivery. */
    void heard(int worker, String event, String lease) {
        note("worker " + worker + " reports " + event + " " + lease);
        if (hasEnded(worker)) {
            violated("worker " + worker + " reports " + event + " after its end");
        }
        if (ENDS.contains(event) && deliveries.containsKey(lease)) {
            deliveries.get(lease).ends().add(event);
        }
    }

    void committed(String lease, String text) {
        note(lease + " commits " + text);
        deliveries.get(lease).effects().add(text);
    }

    void logged(String line) {
        log.add(line);
        note("log: " + line.lines().findFirst().orElse(""));
    }

    void workerEnded(int worker, Optional<String> failure) {
        note("worker " + worker + " has ended" + failure.map(why -> ": " + why).orElse(""));
        endedWorkers.put(worker, failure);
    }

    /** Adds a line to the trace. */
    void note(String line) {
        trace.add(String.format(Locale.ROOT, "%8.3f %s", nanos.getAsLong() / 1e9, line));
    }

    void violated(String rule) {
        note("VIOLATION: " + rule);
        violations.add(rule);
    }

    boolean hasEnded(int worker) {
        return endedWorkers.containsKey(worker);
    }

    /** Returns why workers could not go on. */
    List<String> failures() {
        return endedWorkers.values().stream().flatMap(Optional::stream).toList();
    }

    /** Returns whether one entry of the log names this job and has the text, in any case. */
    boolean hasLogged(String id, String text) {
        return log.stream()
                .anyMatch(line -> line.contains("item " + id + " ")
                        && line.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)));
    }

    List<Delivery> deliveries() {
        return List.copyOf(deliveries.values());
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    String trace() {
        return String.join("\n", trace);
    }
}
