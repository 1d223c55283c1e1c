package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The vector clocks (Mattern 1989, Fidge 1988) that the processes of a run would have kept: computed from who received what,
 * whether or not they kept any.
 */
public final class VectorClocks {
    private final List<String> processes;
    private final Map<String, long[]> byEvent = new HashMap<>();

    public VectorClocks(SpaceTime run) {
        processes = run.processes();
        Map<String, List<String>> senders = new HashMap<>();
        for (Message message : run.messages()) {
            if (message instanceof Message.Delivered delivered) {
                senders.computeIfAbsent(delivered.to(), id -> new ArrayList<>()).add(delivered.from());
            }
        }
        Map<String, long[]> now = new HashMap<>();
        for (Event event : run.events()) {
            long[] vector = now.computeIfAbsent(event.process(), process -> new long[processes.size()]);
            for (String sender : senders.getOrDefault(event.id(), List.of())) {
                long[] received = byEvent.get(sender);
                Arrays.setAll(vector, place -> Math.max(vector[place], received[place]));
            }
            vector[processes.indexOf(event.process())]++;
            byEvent.put(event.id(), vector.clone());
        }
    }

    /**
     * The clock after this event, one component for each process in the order of {@link SpaceTime#processes()}.
     *
     * @throws IllegalArgumentException if the run has no such event
     */
    public List<Long> after(String eventId) {
        long[] vector = byEvent.get(eventId);
        if (vector == null) {
            throw new IllegalArgumentException("there is no event with the id " + eventId);
        }
        return Arrays.stream(vector).boxed().toList();
    }
}
