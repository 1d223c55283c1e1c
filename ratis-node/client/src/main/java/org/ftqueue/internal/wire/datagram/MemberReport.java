package org.ftqueue.internal.wire.datagram;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * How one member sees itself and its group at one moment.
 *
 * @param group       name of the group
 * @param version     of its build
 * @param members     how many make the group
 * @param incarnation random, drawn when the process started
 * @param protocol    where it stands in the order
 * @param process     what else it counts
 * @param dropped     datagrams ignored since the start, by kind; a kind that is not there was not seen
 * @param silent      members that it has not heard for long
 * @param hint        what the group waits for, one line for a person; empty if nothing
 */
public record MemberReport(
        String group,
        String version,
        Phase phase,
        int members,
        long incarnation,
        ProtocolFigures protocol,
        ProcessFigures process,
        Map<Drop, Long> dropped,
        List<Silent> silent,
        String hint) {

    public MemberReport {
        if (members < 1 || members > Header.MAX_MEMBERS) {
            throw new IllegalArgumentException(members + " members");
        }
        Map<Drop, Long> inOrder = new EnumMap<>(Drop.class);
        inOrder.putAll(dropped);
        dropped = Collections.unmodifiableMap(inOrder);
        silent = List.copyOf(silent);
    }

    /**
     * Where the member stands, and what it has done since it started.
     *
     * @param nextDelivered lowest number not delivered
     * @param nextOrdered   lowest number whose ORDER is not known
     * @param highest       one above the highest number heard of
     * @param stable        every member has delivered everything below
     * @param turn          the member whose turn it is
     * @param waiting       frames without a number
     * @param missing       numbers below {@code highest} whose ORDER or data is missing
     * @param nacksSent     negative acknowledgements sent
     * @param repairsSent   packets sent again because another member asked
     * @param probesSent    probes sent
     * @param refused       frames refused
     */
    public record ProtocolFigures(
            long nextDelivered,
            long nextOrdered,
            long highest,
            long stable,
            int turn,
            int waiting,
            int missing,
            long nacksSent,
            long repairsSent,
            long probesSent,
            long refused) {}

    /**
     * What the process counts around the protocol.
     *
     * @param pid                process id
     * @param uptimeMillis       since it started
     * @param datagramsReceived  dropped ones included, except those of the configured loss
     * @param datagramsSent      each copy for each receiver
     * @param receiveBufferBytes what the system granted to the socket
     * @param framesDelivered    in their order
     * @param requestsDelivered  in these frames
     * @param replyBytes         replies kept in case a client asks again
     * @param sessions           sessions that are open
     * @param queues             queues there
     * @param items              items in them
     */
    public record ProcessFigures(
            long pid,
            long uptimeMillis,
            long datagramsReceived,
            long datagramsSent,
            long receiveBufferBytes,
            long framesDelivered,
            long requestsDelivered,
            long replyBytes,
            long sessions,
            long queues,
            long items) {}

    /** Member {@code member} was heard {@code millis} milliseconds ago, or never: {@link #NEVER}. */
    public record Silent(int member, long millis) {
        public static final long NEVER = -1;
    }
}
