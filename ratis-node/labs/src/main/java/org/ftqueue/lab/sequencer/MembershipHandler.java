package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;

/** Answers those who want to join a group, or a member to leave it. Member's thread only. */
final class MembershipHandler {
    private static final Admission.Objection FIXED = new Admission.Objection(
            JoinRefusal.FIXED_GROUP,
            "this group has a fixed list of members; start a group that can grow with 'ftq sequencer"
                    + " start --id 0 --port PORT'");

    private final GroupSettings group;
    private final MemberList members;
    private final Admission admission;
    private final PacketSender packetSender;
    private final GroupLog log;

    MembershipHandler(
            GroupSettings group, MemberList members, Admission admission, PacketSender packetSender, GroupLog log) {
        this.group = group;
        this.members = members;
        this.admission = admission;
        this.packetSender = packetSender;
        this.log = log;
    }

    /**
     * A packet that is about the members.
     *
     * @param running null while this member does not run itself
     * @return null, or why it is of no use
     */
    Drop received(
            Header header,
            Packet packet,
            InetSocketAddress from,
            RunningMember running,
            Supplier<MemberReport> report,
            long nowNanos) {
        if (packet instanceof Packet.JoinQuery query) {
            Optional<Admission.Objection> objection =
                    group.grows() ? admission.objection(query.member(), query.address()) : Optional.of(FIXED);
            answer(
                    query.correlation(),
                    objection,
                    () -> new Packet.JoinOffer(
                            query.correlation(), group.name(), group.datagramBytes(), group.strict()),
                    from);
        } else if (packet instanceof Packet.LeaveQuery query && running != null) {
            Optional<Admission.Objection> objection = group.grows() ? running.leave() : Optional.of(FIXED);
            answer(
                    query.correlation(),
                    objection,
                    () -> new Packet.StatusReport(query.correlation(), report.get()),
                    from);
        } else if (packet instanceof Packet.StateQuery query && group.grows()) {
            if (running == null) {
                String hint = "member " + group.self() + " has to join first";
                packetSender.to(from, new Packet.Refused(query.incarnation(), JoinRefusal.NOT_YET, hint));
            } else {
                running.asked(header, query, from, nowNanos);
            }
        } else {
            return Drop.UNEXPECTED;
        }
        return null;
    }

    private void answer(
            long correlation, Optional<Admission.Objection> objection, Supplier<Packet> yes, InetSocketAddress to) {
        packetSender.to(
                to,
                objection
                        .<Packet>map(no -> new Packet.Refused(correlation, no.why(), no.hint()))
                        .orElseGet(yes));
    }

    /**
     * A member speaks to this process that belongs to another life of the group.
     *
     * @param runs whether this one does
     * @return why a first member must not begin, because the group runs; empty if this is none or has begun
     */
    Optional<String> ofAnotherLife(int sender, InetSocketAddress from, boolean runs) {
        if (!(group.growth() instanceof Growth.Founds)) {
            return Optional.empty();
        }
        String who = "member " + sender + " at " + MemberList.text(from);
        if (runs) {
            log.turnedAway(who + " belongs to an earlier run of this group: stop it");
            return Optional.empty();
        }
        return Optional.of("member 0 was restarted while its group was running, and has lost state that the others"
                + " need: stop " + who + " and any other members, then start the group again");
    }

    /** A process that was started with a list of members has found a group that grows. */
    void hello(Packet.Hello hello, InetSocketAddress from) {
        log.turnedAway(
                "a process at " + MemberList.text(from) + " was started with a list of members; this group grows");
        packetSender.to(
                from,
                new Packet.Refused(
                        hello.incarnation(),
                        JoinRefusal.OTHER_CONFIGURATION,
                        "group " + group.name() + " grows: join it with --join "
                                + members.texts().get(0)));
    }
}
