package org.ftqueue.internal.wire.datagram;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.ftqueue.api.Machine;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** What stands between header and CRC32C, packet by packet. */
public final class PacketBodies {
    /** The high bit of the machine of a local read. */
    private static final int WANTS_DETAILS = 0x80;

    private static final Phase[] PHASES = Phase.values();
    private static final JoinRefusal[] JOIN_REFUSALS = JoinRefusal.values();
    private static final RefusalReason[] REFUSAL_REASONS = RefusalReason.values();

    private PacketBodies() {}

    static void encode(WireWriter out, PacketType type, Packet packet) {
        switch (type) {
            case DATA -> data(out, (Packet.Data) packet);
            case ORDER -> order(out, (Packet.Order) packet);
            case REPLY -> reply(out, (Packet.Reply) packet);
            case NACK -> nack(out, (Packet.Nack) packet);
            case STATUS -> status(out, (Packet.Status) packet);
            case PROBE -> out.u64(((Packet.Probe) packet).number());
            case REFUSAL -> refusal(out, (Packet.Refusal) packet);
            case HELLO -> hello(out, (Packet.Hello) packet);
            case REFUSED -> refused(out, (Packet.Refused) packet);
            case CLIENT_HELLO -> {}
            case WELCOME -> welcome(out, (Packet.Welcome) packet);
            case STATUS_QUERY -> out.u64(((Packet.StatusQuery) packet).correlation());
            case STATUS_REPORT -> statusReport(out, (Packet.StatusReport) packet);
            case LOCAL_READ -> localRead(out, (Packet.LocalRead) packet);
            case LOCAL_ANSWER -> localAnswer(out, (Packet.LocalAnswer) packet);
            case JOIN_QUERY -> joinQuery(out, (Packet.JoinQuery) packet);
            case JOIN_OFFER -> joinOffer(out, (Packet.JoinOffer) packet);
            case STATE_QUERY -> stateQuery(out, (Packet.StateQuery) packet);
            case STATE_PART -> statePart(out, (Packet.StatePart) packet);
            case LEAVE_QUERY -> out.u64(((Packet.LeaveQuery) packet).correlation());
            case DIGEST_QUERY -> digestQuery(out, (Packet.DigestQuery) packet);
            case DIGEST_REPORT -> digestReport(out, (Packet.DigestReport) packet);
            case DATA_PART -> dataPart(out, (Packet.DataPart) packet);
        }
    }

    static Packet decode(WireReader in, PacketType type) {
        return switch (type) {
            case DATA -> data(in);
            case ORDER -> new Packet.Order(in.count64("number"), in.count64("stamp"), frameIds(in));
            case REPLY ->
                new Packet.Reply(frameId(in), in.count64("number"), in.u16("part"), in.u16("parts"), in.rest());
            case NACK -> new Packet.Nack(ranges(in), frameIds(in));
            case STATUS ->
                new Packet.Status(
                        in.count64("next ordered"), in.count64("highest"), in.count32("waiting", Integer.MAX_VALUE));
            case PROBE -> new Packet.Probe(in.count64("number"));
            case REFUSAL ->
                new Packet.Refusal(
                        frameId(in),
                        in.count32("attempt", Integer.MAX_VALUE),
                        coded(REFUSAL_REASONS, RefusalReason::code, in.u8("reason"), "reason"),
                        hint(in));
            case HELLO -> hello(in);
            case REFUSED ->
                new Packet.Refused(
                        in.i64("incarnation"),
                        coded(JOIN_REFUSALS, JoinRefusal::code, in.u8("reason"), "reason"),
                        hint(in));
            case CLIENT_HELLO -> new Packet.ClientHello();
            case WELCOME -> welcome(in);
            case STATUS_QUERY -> new Packet.StatusQuery(in.i64("correlation"));
            case STATUS_REPORT -> new Packet.StatusReport(in.i64("correlation"), MemberReportCodec.decode(in));
            case LOCAL_READ -> localRead(in);
            case LOCAL_ANSWER ->
                new Packet.LocalAnswer(in.i64("correlation"), in.u16("part"), in.u16("parts"), in.rest());
            case JOIN_QUERY -> new Packet.JoinQuery(in.i64("correlation"), member(in), address(in));
            case JOIN_OFFER ->
                new Packet.JoinOffer(
                        in.i64("correlation"),
                        name(in, "group"),
                        in.count32("datagram bytes", PacketCodec.MAX_DATAGRAM_BYTES),
                        in.u8("strict") != 0);
            case STATE_QUERY ->
                new Packet.StateQuery(in.i64("incarnation"), address(in), in.count64("next"), in.i64("missing"));
            case STATE_PART -> new Packet.StatePart(in.i64("incarnation"), in.count64("part"), in.rest());
            case LEAVE_QUERY -> new Packet.LeaveQuery(in.i64("correlation"));
            case DIGEST_QUERY -> new Packet.DigestQuery(in.i64("correlation"), in.count64("number"));
            case DIGEST_REPORT ->
                new Packet.DigestReport(
                        in.i64("correlation"),
                        in.flag("has digests") ? Optional.of(StatusCodec.decodeDigest(in.rest())) : Optional.empty());
            case DATA_PART -> new Packet.DataPart(in.i32("checksum"), in.u8("part"), in.u8("parts"), data(in));
        };
    }

    // ---- ordering

    private static Packet.Data data(WireReader in) {
        return new Packet.Data(
                frameId(in),
                in.count64("acknowledged through"),
                in.count32("attempt", Integer.MAX_VALUE),
                replyTo(in),
                in.rest());
    }

    private static void dataPart(WireWriter out, Packet.DataPart part) {
        out.u32(part.checksum()).u8(part.part()).u8(part.parts());
        data(out, part.slice());
    }

    private static void data(WireWriter out, Packet.Data data) {
        frameId(out, data.id());
        out.u64(data.acknowledgedThrough()).u32(data.attempt());
        address(out, data.replyTo());
        out.raw(data.payload());
    }

    /** Clients send none, and a frame is kept as it was read: no object for nothing. */
    private static ReplyAddress replyTo(WireReader in) {
        ReplyAddress replyTo = address(in);
        return replyTo.equals(ReplyAddress.NONE) ? ReplyAddress.NONE : replyTo;
    }

    private static void order(WireWriter out, Packet.Order order) {
        out.u64(order.number()).u64(order.stampNanos());
        frameIds(out, order.frames());
    }

    private static void nack(WireWriter out, Packet.Nack nack) {
        out.u16(counted(nack.orders().size()));
        for (Packet.Range range : nack.orders()) {
            out.u64(range.from()).u32(range.count());
        }
        frameIds(out, nack.frames());
    }

    private static List<Packet.Range> ranges(WireReader in) {
        int count = believable(in, in.u16("ranges"), PacketCodec.RANGE_BYTES);
        return in.list(count, each -> new Packet.Range(each.count64("from"), each.count32("count", Integer.MAX_VALUE)));
    }

    private static void status(WireWriter out, Packet.Status status) {
        out.u64(status.nextOrdered()).u64(status.highest()).u32(status.waiting());
    }

    // ---- joining

    private static void hello(WireWriter out, Packet.Hello hello) {
        out.text8(hello.group()).u64(hello.configuration()).u64(hello.incarnation());
        out.u8(hello.members());
        hello.heard().forEach(out::u64);
    }

    private static Packet.Hello hello(WireReader in) {
        String group = name(in, "group");
        long configuration = in.i64("configuration");
        long incarnation = in.i64("incarnation");
        int members = believable(in, in.u8("members"), Long.BYTES);
        List<Long> heard = in.list(members, each -> each.i64("heard"));
        return new Packet.Hello(group, members, configuration, incarnation, heard);
    }

    private static void refused(WireWriter out, Packet.Refused refused) {
        out.u64(refused.incarnation()).u8(refused.why().code());
        out.textCut(refused.hint(), PacketCodec.MAX_HINT_BYTES);
    }

    // ---- clients

    private static void welcome(WireWriter out, Packet.Welcome welcome) {
        out.text8(welcome.group()).u8(welcome.phase().code()).u32(welcome.datagramBytes());
        out.u8(welcome.members().size());
        welcome.members().forEach(out::text8);
        out.textCut(welcome.hint(), PacketCodec.MAX_HINT_BYTES);
    }

    private static Packet.Welcome welcome(WireReader in) {
        String group = name(in, "group");
        Phase phase = phase(in);
        int datagramBytes = in.count32("datagram bytes", PacketCodec.MAX_DATAGRAM_BYTES);
        List<String> members = in.list(believable(in, in.u8("members"), 1), each -> name(each, "member"));
        return new Packet.Welcome(group, phase, datagramBytes, members, hint(in));
    }

    private static void reply(WireWriter out, Packet.Reply reply) {
        frameId(out, reply.frame());
        out.u64(reply.number()).u16(reply.part()).u16(reply.parts()).raw(reply.bytes());
    }

    private static void refusal(WireWriter out, Packet.Refusal refusal) {
        frameId(out, refusal.frame());
        out.u32(refusal.attempt()).u8(refusal.why().code());
        out.textCut(refusal.hint(), PacketCodec.MAX_HINT_BYTES);
    }

    private static void statusReport(WireWriter out, Packet.StatusReport answer) {
        MemberReportCodec.encode(out.u64(answer.correlation()), answer.report());
    }

    private static void localRead(WireWriter out, Packet.LocalRead read) {
        out.u64(read.correlation())
                .u8(read.machine().code() | (read.wantsDetails() ? WANTS_DETAILS : 0))
                .raw(read.query());
    }

    private static Packet.LocalRead localRead(WireReader in) {
        long correlation = in.i64("correlation");
        int flagged = in.u8("machine");
        int code = flagged & ~WANTS_DETAILS;
        Machine machine =
                Machine.ofCode(code).orElseThrow(() -> new WireException("machine " + code + " does not exist"));
        return new Packet.LocalRead(correlation, machine, flagged != code, in.rest());
    }

    private static void localAnswer(WireWriter out, Packet.LocalAnswer answer) {
        out.u64(answer.correlation()).u16(answer.part()).u16(answer.parts()).raw(answer.bytes());
    }

    private static void digestQuery(WireWriter out, Packet.DigestQuery query) {
        out.u64(query.correlation()).u64(query.number());
    }

    private static void digestReport(WireWriter out, Packet.DigestReport report) {
        out.u64(report.correlation()).flag(report.digest().isPresent());
        report.digest().map(StatusCodec::encode).ifPresent(out::raw);
    }

    // ---- members that come and go

    private static void joinQuery(WireWriter out, Packet.JoinQuery query) {
        address(out.u64(query.correlation()).u8(query.member()), query.address());
    }

    private static int member(WireReader in) {
        int member = in.u8("member");
        if (member >= Header.MAX_MEMBERS) {
            throw new WireException("no group has a member " + member);
        }
        return member;
    }

    private static void joinOffer(WireWriter out, Packet.JoinOffer offer) {
        out.u64(offer.correlation()).text8(offer.group());
        out.u32(offer.datagramBytes()).flag(offer.strict());
    }

    private static void stateQuery(WireWriter out, Packet.StateQuery query) {
        address(out.u64(query.incarnation()), query.address());
        out.u64(query.next()).u64(query.missing());
    }

    private static void statePart(WireWriter out, Packet.StatePart part) {
        out.u64(part.incarnation()).u64(part.part()).raw(part.bytes());
    }

    // ---- shared parts

    public static void address(WireWriter out, ReplyAddress address) {
        out.u64(address.high()).u64(address.low()).u16(address.port());
    }

    public static ReplyAddress address(WireReader in) {
        return new ReplyAddress(in.i64("address"), in.i64("address"), in.u16("port"));
    }

    private static void frameId(WireWriter out, FrameId id) {
        out.u64(id.client()).u64(id.sequence());
    }

    private static FrameId frameId(WireReader in) {
        return new FrameId(in.i64("client"), in.count64("sequence"));
    }

    private static void frameIds(WireWriter out, List<FrameId> ids) {
        out.u16(counted(ids.size()));
        for (FrameId id : ids) {
            frameId(out, id);
        }
    }

    private static List<FrameId> frameIds(WireReader in) {
        int count = believable(in, in.u16("frames"), PacketCodec.FRAME_ID_BYTES);
        FrameId[] ids = new FrameId[count];
        for (int i = 0; i < count; i++) {
            ids[i] = frameId(in);
        }
        return List.of(ids);
    }

    /** Names end up on terminals and in logs. */
    static String name(WireReader in, String field) {
        String name = in.text8(field);
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw new WireException(field + " has control characters");
        }
        return name;
    }

    /** So do hints; but a hint with a line break in it is better than none. */
    static String hint(WireReader in) {
        return in.restAsText("hint").replaceAll("\\p{Cc}", " ");
    }

    static Phase phase(WireReader in) {
        return coded(PHASES, Phase::code, in.u8("phase"), "phase");
    }

    static <E> E coded(E[] all, ToIntFunction<E> codeOf, int code, String what) {
        for (E each : all) {
            if (codeOf.applyAsInt(each) == code) {
                return each;
            }
        }
        throw new WireException(what + " " + code + " does not exist");
    }

    private static int counted(int size) {
        if (size > 0xFFFF) {
            throw new WireException(size + " elements do not fit a list of at most 65,535");
        }
        return size;
    }

    /** A count is believed, and room made for it, only if what is left can hold as many. */
    private static int believable(WireReader in, int count, int bytesEach) {
        if (count > in.remaining() / bytesEach) {
            throw new WireException(count + " elements where " + in.remaining() + " bytes are left");
        }
        return count;
    }
}
