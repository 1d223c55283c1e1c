package org.ftqueue.internal.udp;

import java.util.Optional;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.datagram.PacketCodec;

/** What one datagram of a group carries, and what is said of more. */
public final class DatagramLimit {
    /** The count of the list, kind, machine and five numbers of up to ten bytes each. */
    private static final int AROUND_COMMAND_BYTES = 2 + 2 + 5 * 10;

    private DatagramLimit() {}

    /** The longest command that is sent. */
    public static int maxCommandBytes(int maxPayloadBytes) {
        return Math.max(0, maxPayloadBytes - AROUND_COMMAND_BYTES);
    }

    /** Why a command of so many bytes is not sent; empty if it is. */
    public static Optional<Outcome> check(int commandBytes, int maxPayloadBytes) {
        return commandBytes > maxCommandBytes(maxPayloadBytes)
                ? Optional.of(refusal(commandBytes, maxPayloadBytes))
                : Optional.empty();
    }

    static Outcome refusal(int commandBytes, int maxPayloadBytes) {
        int datagramBytes = maxPayloadBytes + PacketCodec.DATA_OVERHEAD_BYTES;
        return Outcome.rejected(
                Reason.TOO_LARGE,
                "the request takes " + commandBytes + " bytes; this group's datagrams of " + datagramBytes
                        + " bytes hold at most " + maxCommandBytes(maxPayloadBytes)
                        + " bytes of a request; send smaller items, or fewer at once");
    }
}
