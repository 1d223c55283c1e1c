package org.ftqueue.lab.sequencer;

import java.util.EnumMap;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.Drop;

/** What a member counts. Not safe for use by two threads. */
final class Traffic {
    private static final Drop[] KINDS = Drop.values();

    private final long[] dropped = new long[KINDS.length];
    long received;
    long sent;
    long lost;
    long framesDelivered;
    long requestsDelivered;

    void dropped(Drop kind) {
        dropped[kind.ordinal()]++;
    }

    /** By kind; a kind that was not seen is not in it. */
    Map<Drop, Long> dropped() {
        Map<Drop, Long> seen = new EnumMap<>(Drop.class);
        for (Drop kind : KINDS) {
            if (dropped[kind.ordinal()] > 0) {
                seen.put(kind, dropped[kind.ordinal()]);
            }
        }
        if (lost > 0) {
            // Released clients refuse a report with a kind that they do not know.
            seen.merge(Drop.UNEXPECTED, lost, Long::sum);
        }
        return seen;
    }
}
