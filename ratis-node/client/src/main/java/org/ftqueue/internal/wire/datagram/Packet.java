package org.ftqueue.internal.wire.datagram;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Machine;
import org.ftqueue.internal.cluster.Digest;

/**
 * What a datagram carries behind its {@link Header}. {@link PacketCodec} knows the bytes. Constructors check what can
 * be checked without knowing the group.
 */
public sealed interface Packet {

    /** Packets of members among themselves and of clients that the protocol core handles. */
    sealed interface Protocol extends Packet {}

    /**
     * One frame: the unit that is ordered, a list of requests of one client.
     *
     * @param acknowledgedThrough the client has the replies of its frames up to this one
     * @param attempt             how often the client has sent it before, for {@link Refusal}
     * @param replyTo             where the client is, {@link ReplyAddress#NONE} when the client itself sends it
     * @param payload             requests, opaque to the protocol; not copied
     */
    record Data(FrameId id, long acknowledgedThrough, int attempt, ReplyAddress replyTo, byte[] payload)
            implements Protocol {
        public Data {
            check(acknowledgedThrough >= 0 && acknowledgedThrough < id.sequence(), "acknowledges itself or more");
            check(attempt >= 0, "negative attempt");
        }
    }

    /**
     * One part of a {@link Data} that does not fit a datagram.
     *
     * @param checksum the CRC32C of the whole payload
     * @param part     of {@code parts}, from 0
     * @param slice    the frame with only this part of its payload
     */
    record DataPart(int checksum, int part, int parts, Data slice) implements Packet {
        public DataPart {
            check(part >= 0 && part < parts && parts >= 2 && parts <= 0xFF, "no such part");
            check((parts - 1) * slice.payload().length < PacketCodec.MAX_PAYLOAD_BYTES, "too long for a frame");
        }
    }

    /**
     * Number {@code number} is these frames. Made once, by member {@code number mod n}; anybody may repeat it.
     *
     * @param stampNanos replicated time: that of the number before and what passed at the issuer since it delivered that
     */
    record Order(long number, long stampNanos, List<FrameId> frames) implements Protocol {
        public Order {
            check(number >= 1, "numbers start at 1");
            check(stampNanos >= 0, "negative stamp");
            frames = List.copyOf(frames);
        }
    }

    /** Asks for what the sender misses. */
    record Nack(List<Range> orders, List<FrameId> frames) implements Protocol {
        public Nack {
            orders = List.copyOf(orders);
            frames = List.copyOf(frames);
        }
    }

    /** {@code count} numbers from {@code from} on. */
    record Range(long from, int count) {
        public Range {
            check(from >= 1 && count >= 1 && from <= Long.MAX_VALUE - count, "not a range of numbers");
        }
    }

    /** The sender has frames to be ordered, and waits for the receiver to issue {@code number}. */
    record Probe(long number) implements Protocol {
        public Probe {
            check(number >= 1, "numbers start at 1");
        }
    }

    /**
     * Where the sender stands, sent when nothing else says so.
     *
     * @param nextOrdered the lowest number whose ORDER it has not heard
     * @param highest     one above the highest number it has heard of
     * @param waiting     frames that it holds and that have no number
     */
    record Status(long nextOrdered, long highest, int waiting) implements Protocol {
        public Status {
            check(nextOrdered >= 1 && nextOrdered <= highest, "ordered beyond the highest number");
            check(waiting >= 0, "negative count");
        }
    }

    /**
     * A member looks for the others.
     *
     * @param group         name of the group, so that a wrong one can be said
     * @param members       how many the sender believes there are
     * @param configuration digest of what all members must have alike
     * @param incarnation   random, drawn when the sender's process started
     * @param heard         per member the incarnation that the sender heard, its own included; 0 for none
     */
    record Hello(String group, int members, long configuration, long incarnation, List<Long> heard) implements Packet {
        public Hello {
            check(members >= 1 && members <= Header.MAX_MEMBERS, "no possible number of members");
            heard = List.copyOf(heard);
            check(heard.size() == members, "not one incarnation per member");
        }
    }

    /**
     * The receiver cannot take part in this group.
     *
     * @param incarnation that of the process that is meant, not of one before it on the same port
     * @param hint        one line for a person
     */
    record Refused(long incarnation, JoinRefusal why, String hint) implements Packet {}

    /** A client asks who is there. */
    record ClientHello() implements Packet {}

    /**
     * Answers {@link ClientHello}.
     *
     * @param datagramBytes the longest datagram that the group uses
     * @param members       {@code host:port} of each, in order of their ids
     * @param hint          what the group waits for, one line for a person; empty while it runs
     */
    record Welcome(String group, Phase phase, int datagramBytes, List<String> members, String hint) implements Packet {
        public Welcome {
            checkLongest(datagramBytes);
            members = List.copyOf(members);
            check(members.size() <= Header.MAX_MEMBERS, "too many members");
        }
    }

    /**
     * What became of a frame, from the member that numbered it.
     *
     * @param part  of {@code parts}, from 0
     * @param bytes this part of a {@link ReplyList}
     */
    record Reply(FrameId frame, long number, int part, int parts, byte[] bytes) implements Packet {
        public Reply {
            check(number >= 1, "numbers start at 1");
            checkPart(part, parts);
        }
    }

    /**
     * A frame was not kept, or its reply is not there.
     *
     * @param attempt the highest that was refused; this member keeps no copy up to it, should one still come
     */
    record Refusal(FrameId frame, int attempt, RefusalReason why, String hint) implements Packet {
        public Refusal {
            check(attempt >= 0, "negative attempt");
        }
    }

    /** Asks one member how it is. */
    record StatusQuery(long correlation) implements Packet {}

    /** Answers {@link StatusQuery}. */
    record StatusReport(long correlation, MemberReport report) implements Packet {}

    /** Asks one member for what it has delivered so far. To be repeated under another correlation only. */
    record LocalRead(long correlation, Machine machine, boolean wantsDetails, byte[] query) implements Packet {}

    /** Answers {@link LocalRead}, in parts as {@link Reply}; the list holds one outcome. */
    record LocalAnswer(long correlation, int part, int parts, byte[] bytes) implements Packet {
        public LocalAnswer {
            checkPart(part, parts);
        }
    }

    /**
     * A process asks whether it can become a member.
     *
     * @param member  the id that it wants
     * @param address where others would reach it
     */
    record JoinQuery(long correlation, int member, ReplyAddress address) implements Packet {}

    /** Answers {@link JoinQuery}: it can, and this is what all members have alike. */
    record JoinOffer(long correlation, String group, int datagramBytes, boolean strict) implements Packet {
        public JoinOffer {
            checkLongest(datagramBytes);
        }
    }

    /**
     * A process that joins asks a member for its state, and for everything that is ordered after it: one stream, in parts.
     *
     * @param incarnation random, drawn when the process started
     * @param address     where others reach it
     * @param next        it has taken all parts below
     * @param missing     of this part and the 63 after it those that it does not have: the lowest bit stands for {@code next}
     */
    record StateQuery(long incarnation, ReplyAddress address, long next, long missing) implements Packet {}

    /** A part of that stream, numbered from 0. */
    record StatePart(long incarnation, long part, byte[] bytes) implements Packet {}

    /** Asks the last member to leave the group; answered as {@link StatusQuery} is, or by {@link Refused}. */
    record LeaveQuery(long correlation) implements Packet {}

    /** Asks one member for the digests that it took when it delivered this number. Members know it from 0.9.0 on. */
    record DigestQuery(long correlation, long number) implements Packet {}

    /**
     * Answers {@link DigestQuery}.
     *
     * @param digest empty if the member has not delivered the number, still computes the digests, or has forgotten them
     */
    record DigestReport(long correlation, Optional<Digest> digest) implements Packet {}

    private static void checkPart(int part, int parts) {
        check(part >= 0 && part < parts && parts <= 0xFFFF, "no such part");
    }

    private static void checkLongest(int datagramBytes) {
        check(
                datagramBytes >= PacketCodec.MIN_DATAGRAM_BYTES && datagramBytes <= PacketCodec.MAX_DATAGRAM_BYTES,
                "no possible length");
    }

    private static void check(boolean holds, String whatIsWrong) {
        if (!holds) {
            throw new IllegalArgumentException(whatIsWrong);
        }
    }
}
