package org.ftqueue.lab.causal;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which key needs which other, declared for all data centres alike. Holds whether or not a client has read, at the
 * client's home too.
 *
 * @param needs key to the key that must have a value before it; must not lead back to where it began, or nothing of the
 *              circle would ever be shown
 */
public record Prerequisites(Map<String, String> needs) {
    public static final Prerequisites NONE = new Prerequisites(Map.of());

    /** Nobody is glad of a ring that was not found, and nobody finds one that was not lost. */
    public static final Prerequisites RING = new Prerequisites(Map.of("found", "lost", "glad", "found"));

    public Prerequisites {
        needs = Collections.unmodifiableMap(new TreeMap<>(needs));
        for (String first : needs.keySet()) {
            String key = first;
            for (int steps = 0; key != null; steps++) {
                if (steps > needs.size()) {
                    throw new IllegalArgumentException("the prerequisites of " + first + " form a cycle");
                }
                key = needs.get(key);
            }
        }
    }

    public Optional<Prerequisite> of(String key) {
        return Optional.ofNullable(needs.get(key)).map(Prerequisite::new);
    }
}
