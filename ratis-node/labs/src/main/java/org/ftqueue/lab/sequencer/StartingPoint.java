package org.ftqueue.lab.sequencer;

import java.util.List;

/**
 * What a member has to know of everything that was ordered before it begins.
 *
 * @param number     the last number that counts as delivered; 0 at the founding
 * @param stampNanos replicated time of that number
 * @param view       how often the members have changed
 * @param members    how many there are
 * @param clients    the next frame of each client that is remembered, the one least recently ordered first
 */
public record StartingPoint(long number, long stampNanos, long view, int members, List<Client> clients) {
    public StartingPoint {
        clients = List.copyOf(clients);
    }

    /** @param next sequence of the next frame to be ordered */
    public record Client(long id, long next) {}

    /** Nothing was ordered yet. */
    public static StartingPoint founding(int members) {
        return new StartingPoint(0, 0, 0, members, List.of());
    }
}
