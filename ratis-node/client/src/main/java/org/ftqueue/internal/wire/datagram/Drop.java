package org.ftqueue.internal.wire.datagram;

/** Why a datagram is ignored. The code stands in {@link MemberReport} and must never change. */
public enum Drop implements Decoded {
    /** Shorter than header and CRC32C. */
    TOO_SHORT(1),
    /** Longer than {@link PacketCodec#MAX_DATAGRAM_BYTES}. */
    TOO_LONG(2),
    WRONG_MAGIC(3),
    WRONG_VERSION(4),
    /** Of another group. Whoever wants to know more decodes it again for {@link Header#ANY_GROUP}. */
    WRONG_GROUP(5),
    /** Damaged on the way. */
    WRONG_CRC(6),
    /** Well delivered, and still not a packet: unknown type, wrong sender for it, fields out of bounds. */
    MALFORMED(7),

    // Found by whoever knows the group; the codec never says these.

    /** Of another life of the group. */
    WRONG_EPOCH(20),
    /** From a member id that the group does not have, or from the receiver's own. */
    WRONG_SENDER(21),
    /** Numbers that cannot be, as far as the receiver knows. */
    IMPLAUSIBLE(22),
    /** Not expected by this kind of receiver, or not at this moment; or discarded by the configured loss. */
    UNEXPECTED(23);

    private final int code;

    Drop(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
