package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.lab.sequencer.StartingPoint.Client;

/**
 * Which frame of each client is the next to be ordered. A function of the ordered prefix alone, hence the same at every
 * member at the same number, what is forgotten included.
 */
final class Clients {
    private static final long FIRST = 1;

    private final int most;

    /** The client whose frames were ordered least recently comes first. */
    private final Map<Long, Long> nextSequences = new LinkedHashMap<>();

    /** @param known those that are remembered so far, least recently ordered first */
    Clients(int most, List<Client> known) {
        this.most = most;
        known.forEach(client -> nextSequences.put(client.id(), client.next()));
    }

    /** Those that are remembered, least recently ordered first. */
    List<Client> known() {
        List<Client> known = new ArrayList<>(nextSequences.size());
        nextSequences.forEach((id, next) -> known.add(new Client(id, next)));
        return known;
    }

    /** 1 for a client that is not known. */
    long next(long client) {
        return nextSequences.getOrDefault(client, FIRST);
    }

    /** A frame has a number now. */
    void ordered(FrameId frame) {
        Long before = nextSequences.remove(frame.client());
        long next = frame.sequence() + 1;
        nextSequences.put(frame.client(), before == null ? next : Math.max(before, next));
    }

    /**
     * All frames of a number were {@link #ordered}. Clients are forgotten between two numbers only: inside one, a frame
     * must not make the next one impossible that was chosen with it.
     *
     * @return those that are forgotten
     */
    List<Client> forgetEldest() {
        if (nextSequences.size() <= most) {
            return List.of();
        }
        List<Client> forgotten = new ArrayList<>();
        Iterator<Map.Entry<Long, Long>> eldest = nextSequences.entrySet().iterator();
        while (nextSequences.size() > most) {
            Map.Entry<Long, Long> client = eldest.next();
            forgotten.add(new Client(client.getKey(), client.getValue()));
            eldest.remove();
        }
        return forgotten;
    }
}
