package org.ftqueue.internal.wire.datagram;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The body of a STATUS_REPORT behind its correlation. */
final class MemberReportCodec {
    private MemberReportCodec() {}

    static void encode(WireWriter out, MemberReport report) {
        out.text8(report.group()).text8(report.version());
        out.u8(report.phase().code()).u8(report.members()).u64(report.incarnation());
        MemberReport.ProtocolFigures protocol = report.protocol();
        out.u64(protocol.nextDelivered()).u64(protocol.nextOrdered());
        out.u64(protocol.highest()).u64(protocol.stable());
        out.u32(protocol.turn()).u32(protocol.waiting()).u32(protocol.missing());
        out.u64(protocol.nacksSent()).u64(protocol.repairsSent());
        out.u64(protocol.probesSent()).u64(protocol.refused());
        MemberReport.ProcessFigures process = report.process();
        out.u64(process.pid()).u64(process.uptimeMillis());
        out.u64(process.datagramsReceived()).u64(process.datagramsSent()).u64(process.receiveBufferBytes());
        out.u64(process.framesDelivered()).u64(process.requestsDelivered()).u64(process.replyBytes());
        out.u64(process.sessions()).u64(process.queues()).u64(process.items());
        out.u8(report.dropped().size());
        report.dropped().forEach((kind, count) -> out.u8(kind.code()).u64(count));
        out.u8(report.silent().size());
        report.silent().forEach(silent -> out.u8(silent.member()).u64(silent.millis()));
        out.textCut(report.hint(), PacketCodec.MAX_HINT_BYTES);
    }

    static MemberReport decode(WireReader in) {
        String group = PacketBodies.name(in, "group");
        String version = PacketBodies.name(in, "version");
        Phase phase = PacketBodies.phase(in);
        int members = in.u8("members");
        long incarnation = in.i64("incarnation");
        return new MemberReport(
                group,
                version,
                phase,
                members,
                incarnation,
                protocol(in),
                process(in),
                dropped(in),
                silent(in),
                PacketBodies.hint(in));
    }

    private static MemberReport.ProtocolFigures protocol(WireReader in) {
        return new MemberReport.ProtocolFigures(
                in.i64("next delivered"),
                in.i64("next ordered"),
                in.i64("highest"),
                in.i64("stable"),
                in.i32("turn"),
                in.i32("waiting"),
                in.i32("missing"),
                in.i64("negative acknowledgements"),
                in.i64("repairs"),
                in.i64("probes"),
                in.i64("refused"));
    }

    private static MemberReport.ProcessFigures process(WireReader in) {
        return new MemberReport.ProcessFigures(
                in.i64("pid"),
                in.i64("uptime"),
                in.i64("datagrams received"),
                in.i64("datagrams sent"),
                in.i64("receive buffer"),
                in.i64("frames"),
                in.i64("requests"),
                in.i64("reply bytes"),
                in.i64("sessions"),
                in.i64("queues"),
                in.i64("items"));
    }

    private static Map<Drop, Long> dropped(WireReader in) {
        Map<Drop, Long> dropped = new EnumMap<>(Drop.class);
        int previous = 0;
        for (int left = in.u8("kinds"); left > 0; left--) {
            int code = in.u8("kind");
            if (code <= previous) {
                throw new WireException("kinds of dropped datagrams are not in order");
            }
            previous = code;
            dropped.put(PacketBodies.coded(Drop.values(), Drop::code, code, "kind"), in.i64("dropped"));
        }
        return dropped;
    }

    private static List<MemberReport.Silent> silent(WireReader in) {
        int count = in.u8("silent members");
        if (count > Header.MAX_MEMBERS) {
            throw new WireException(count + " silent members");
        }
        return in.list(count, each -> new MemberReport.Silent(each.u8("member"), each.i64("silence")));
    }
}
