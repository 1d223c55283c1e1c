package org.ftqueue.internal.wire.datagram;

/** The packets by their code on the wire, the frequent ones first. Codes must never change. */
public enum PacketType {
    DATA(1, Packet.Data.class, Sender.ANYBODY),
    ORDER(2, Packet.Order.class, Sender.MEMBER),
    REPLY(3, Packet.Reply.class, Sender.MEMBER),
    NACK(4, Packet.Nack.class, Sender.MEMBER),
    STATUS(5, Packet.Status.class, Sender.MEMBER),
    PROBE(6, Packet.Probe.class, Sender.MEMBER),
    REFUSAL(7, Packet.Refusal.class, Sender.MEMBER),
    HELLO(8, Packet.Hello.class, Sender.MEMBER),
    REFUSED(9, Packet.Refused.class, Sender.MEMBER),
    CLIENT_HELLO(10, Packet.ClientHello.class, Sender.STRANGER),
    WELCOME(11, Packet.Welcome.class, Sender.MEMBER),
    STATUS_QUERY(12, Packet.StatusQuery.class, Sender.STRANGER),
    STATUS_REPORT(13, Packet.StatusReport.class, Sender.MEMBER),
    LOCAL_READ(14, Packet.LocalRead.class, Sender.CLIENT),
    LOCAL_ANSWER(15, Packet.LocalAnswer.class, Sender.MEMBER),
    JOIN_QUERY(16, Packet.JoinQuery.class, Sender.STRANGER),
    JOIN_OFFER(17, Packet.JoinOffer.class, Sender.MEMBER),
    STATE_QUERY(18, Packet.StateQuery.class, Sender.MEMBER),
    STATE_PART(19, Packet.StatePart.class, Sender.MEMBER),
    LEAVE_QUERY(20, Packet.LeaveQuery.class, Sender.STRANGER),
    DIGEST_QUERY(21, Packet.DigestQuery.class, Sender.STRANGER),
    DIGEST_REPORT(22, Packet.DigestReport.class, Sender.MEMBER),
    DATA_PART(23, Packet.DataPart.class, Sender.ANYBODY);

    /** Who may send it. */
    enum Sender {
        MEMBER,
        CLIENT,
        /** A client that need not know the group. */
        STRANGER,
        ANYBODY;

        boolean includes(int sender) {
            return switch (this) {
                case MEMBER -> sender != Header.CLIENT;
                case CLIENT, STRANGER -> sender == Header.CLIENT;
                case ANYBODY -> true;
            };
        }
    }

    private static final PacketType[] ALL = values();

    private final int code;
    private final Class<? extends Packet> packet;
    private final Sender sender;

    PacketType(int code, Class<? extends Packet> packet, Sender sender) {
        this.code = code;
        this.packet = packet;
        this.sender = sender;
    }

    public int code() {
        return code;
    }

    public Class<? extends Packet> packet() {
        return packet;
    }

    Sender sender() {
        return sender;
    }

    static PacketType of(Packet packet) {
        for (PacketType type : ALL) {
            if (type.packet == packet.getClass()) {
                return type;
            }
        }
        throw new IllegalArgumentException("no type for " + packet.getClass());
    }

    /** Null if there is none. */
    public static PacketType ofCode(int code) {
        return code >= 1 && code <= ALL.length ? ALL[code - 1] : null;
    }
}
