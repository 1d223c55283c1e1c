package org.ftqueue.lab.sequencer;

import java.net.InetSocketAddress;
import org.ftqueue.internal.wire.datagram.Packet;

/** Says hello until the group runs, answers those who still do, and turns away who does not belong. */
final class JoinHandler {
    /**
     * So long the first member of a group that grows listens before it begins. If it was killed and started again, each of the
     * others takes it for its member 0 and says something five times meanwhile.
     */
    private static final long LISTENING_NANOS = 1_000_000_000L;

    private final GroupFormation formation;
    private final PacketSender packetSender;
    private final GroupLog log;
    private final long overNanos;
    private long nextHelloNanos;

    /** @param grows whether this is the first member of a group that grows */
    JoinHandler(GroupFormation formation, boolean grows, PacketSender packetSender, GroupLog log, long nowNanos) {
        this.formation = formation;
        this.packetSender = packetSender;
        this.log = log;
        this.nextHelloNanos = nowNanos;
        this.overNanos = grows ? nowNanos + LISTENING_NANOS : nowNanos;
    }

    /** Whether the group can begin. */
    boolean isOver(long nowNanos) {
        return formation.running() && nowNanos - overNanos >= 0;
    }

    /** One line for a person, until the group runs. */
    String waitingFor() {
        return formation.running() ? "waiting to hear whether the group is already running" : formation.waitingFor();
    }

    /** Whether the sender is a member of this group, as far as is known. */
    boolean heard(int sender, long senderEpoch, Packet.Hello hello, InetSocketAddress from, long nowNanos) {
        boolean waited = !formation.running();
        GroupFormation.Verdict verdict = formation.heard(sender, senderEpoch, hello, from, nowNanos);
        if (verdict instanceof GroupFormation.Verdict.TurnAway turnAway) {
            log.turnedAway(turnAway.line());
            if (turnAway.tell()) {
                packetSender.to(from, new Packet.Refused(hello.incarnation(), turnAway.why(), turnAway.hint()));
            }
            return false;
        }
        if (verdict instanceof GroupFormation.Verdict.Welcome welcome) {
            if (waited && formation.running()) {
                packetSender.stand(formation.epoch(), 0);
                // The others have heard everybody, but perhaps not yet that this member has.
                packetSender.toMembers(formation.hello(nowNanos));
            } else if (welcome.answer()) {
                packetSender.to(from, formation.hello(nowNanos));
            }
            return true;
        }
        return false;
    }

    void tick(long nowNanos) {
        if (!formation.running() && nowNanos - nextHelloNanos >= 0) {
            nextHelloNanos = nowNanos + GroupFormation.HELLO_NANOS;
            log.waitingFor(formation.waitingFor());
            packetSender.toMembers(formation.hello(nowNanos));
        }
    }
}
