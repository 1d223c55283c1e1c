package org.ftqueue.lab.causal.config;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A whole run of causal data centres; the same for each of them.
 *
 * @param name          of the run, 1 to 64 letters, digits, {@code -} or {@code _}
 * @param dataCentres   in order of their ids, which are 1 to n
 * @param links         the slow ones; the others have no delay of their own
 * @param prerequisites key to the key that must have a value before it is shown anywhere
 * @param seed          of the delays that are drawn
 */
public record CausalConfig(
        String name,
        List<DataCentreConfig> dataCentres,
        List<LinkConfig> links,
        Map<String, String> prerequisites,
        long seed) {
    public static final int MAX_DATA_CENTRES = 64;
    public static final long USUAL_SEED = 1;
    /** Nobody is glad of a ring that was not found, and nobody finds one that was not lost. */
    public static final Map<String, String> RING = Map.of("found", "lost", "glad", "found");

    public CausalConfig {
        dataCentres = List.copyOf(dataCentres);
        links = List.copyOf(links);
        prerequisites = Collections.unmodifiableMap(new TreeMap<>(prerequisites));
        if (dataCentres.isEmpty() || dataCentres.size() > MAX_DATA_CENTRES) {
            throw new IllegalArgumentException(
                    "1 to " + MAX_DATA_CENTRES + " data centres make a run, not " + dataCentres.size());
        }
        for (int id = 1; id <= dataCentres.size(); id++) {
            if (dataCentres.get(id - 1).id() != id) {
                throw new IllegalArgumentException("data centre " + id + " is missing");
            }
        }
        Set<String> named = new HashSet<>();
        for (LinkConfig link : links) {
            if (Math.max(link.from(), link.to()) > dataCentres.size() || Math.min(link.from(), link.to()) < 1) {
                throw new IllegalArgumentException(
                        "there is no link " + link.name() + " between data centres 1 to " + dataCentres.size());
            }
            if (!named.add(link.name())) {
                throw new IllegalArgumentException("link " + link.name() + " is named twice");
            }
        }
    }

    /** @throws IllegalArgumentException if there is no such data centre, with a line that says which there are */
    public DataCentreConfig dataCentre(int id) {
        if (id < 1 || id > dataCentres.size()) {
            throw new IllegalArgumentException("there is no data centre " + id + "; "
                    + (dataCentres.size() == 1 ? "the only one is 1" : "there are 1 to " + dataCentres.size()));
        }
        return dataCentres.get(id - 1);
    }

    public LinkDelay delay(int from, int to) {
        return links.stream()
                .filter(link -> link.from() == from && link.to() == to)
                .map(LinkConfig::delay)
                .findFirst()
                .orElse(LinkDelay.NONE);
    }
}
