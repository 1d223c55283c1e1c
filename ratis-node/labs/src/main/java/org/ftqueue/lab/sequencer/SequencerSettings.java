package org.ftqueue.lab.sequencer;

import org.ftqueue.internal.wire.datagram.Header;

/**
 * What the core needs to know.
 *
 * @param members         how many there are, 1 to {@link Header#MAX_MEMBERS}; their ids are 0 to {@code members - 1}
 * @param self            id of this one
 * @param maxOrderFrames  most frames under one number; 1 is the textbook's one message per number
 * @param maxOrderBytes   most bytes of frames under one number
 * @param history         numbers that may be remembered because somebody may still need them; an issuer waits beyond
 * @param maxWaitingFrames frames without a number that are kept; one more is refused
 * @param maxWaitingBytes bytes of them
 * @param maxClients      clients remembered, the one least recently ordered is forgotten first; at least the frames of
 *                        {@link #ROUNDS_KEPT} rounds, so that no frame is ordered again while a member holds its first number
 * @param timers          when to ask again
 */
public record SequencerSettings(
        int members,
        int self,
        int maxOrderFrames,
        long maxOrderBytes,
        int history,
        int maxWaitingFrames,
        long maxWaitingBytes,
        int maxClients,
        SequencerTimers timers) {
    /** No member holds more numbers than so many for each member: two, and two more while somebody joins. */
    public static final int ROUNDS_KEPT = 4;

    public SequencerSettings {
        if (members < 1 || members > Header.MAX_MEMBERS) {
            throw new IllegalArgumentException("1 to " + Header.MAX_MEMBERS + " members make a group, not " + members);
        }
        if (self < 0 || self >= members) {
            throw new IllegalArgumentException(
                    "member " + self + " does not exist; the ids of " + members + " members are 0 to " + (members - 1));
        }
        if (maxOrderFrames < 1 || maxOrderBytes < 1 || history < 1 || maxWaitingFrames < 1 || maxWaitingBytes < 1) {
            throw new IllegalArgumentException("the limit on frames must be at least 1");
        }
    }

    /** As shipped, but for the size of the group. */
    public static SequencerSettings of(int members, int self) {
        return new SequencerSettings(members, self, 80, 4 << 20, 4096, 8192, 64 << 20, 65_536, SequencerTimers.SHIPPED);
    }
}
