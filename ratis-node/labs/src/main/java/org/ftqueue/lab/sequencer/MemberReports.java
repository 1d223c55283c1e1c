package org.ftqueue.lab.sequencer;

import java.util.List;
import java.util.Map;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.MemberReport.ProcessFigures;
import org.ftqueue.internal.wire.datagram.MemberReport.ProtocolFigures;
import org.ftqueue.internal.wire.datagram.MemberReport.Silent;
import org.ftqueue.internal.wire.datagram.Phase;

/** Gathers what a member tells about itself. Member's thread only. */
final class MemberReports {
    private static final long MILLI = 1_000_000;
    private static final ProtocolFigures BEFORE = new ProtocolFigures(1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 0);

    private final GroupSettings group;
    private final MemberList members;
    private final GroupIdentity identity;
    private final String version;
    private final StateView state;
    private final long startedNanos;
    private final int receiveBufferBytes;

    MemberReports(
            GroupSettings group,
            MemberList members,
            GroupIdentity identity,
            String version,
            StateView state,
            int receiveBufferBytes,
            long startedNanos) {
        this.group = group;
        this.members = members;
        this.identity = identity;
        this.version = version;
        this.state = state;
        this.receiveBufferBytes = receiveBufferBytes;
        this.startedNanos = startedNanos;
    }

    MemberReport joining(List<Integer> unheard, String waitingFor, Traffic traffic, long nowNanos) {
        List<Silent> silent =
                unheard.stream().map(member -> new Silent(member, Silent.NEVER)).toList();
        return report(Phase.JOINING, BEFORE, process(traffic, 0, nowNanos), traffic.dropped(), silent, waitingFor);
    }

    MemberReport running(
            SequencerCore.Figures core,
            String change,
            List<FailureSuspector.Quiet> quiet,
            Traffic traffic,
            long replyBytes,
            long nowNanos) {
        ProtocolFigures protocol = new ProtocolFigures(
                core.nextDelivered(),
                core.nextOrdered(),
                core.highest(),
                core.stable(),
                core.turn(),
                core.waiting(),
                core.missing(),
                core.nacksSent(),
                core.repairsSent(),
                core.probesSent(),
                core.refused());
        List<Silent> silent = quiet.stream()
                .map(one -> new Silent(one.member(), one.quietNanos() / MILLI))
                .toList();
        String hint = quiet.stream().anyMatch(one -> one.member() == core.turn())
                ? "waiting for member " + core.turn() + ", whose turn it is"
                : change;
        Map<Drop, Long> dropped = traffic.dropped();
        if (core.implausible() > 0) {
            dropped.merge(Drop.IMPLAUSIBLE, core.implausible(), Long::sum);
        }
        return report(Phase.RUNNING, protocol, process(traffic, replyBytes, nowNanos), dropped, silent, hint);
    }

    private MemberReport report(
            Phase phase,
            ProtocolFigures protocol,
            ProcessFigures process,
            Map<Drop, Long> dropped,
            List<Silent> silent,
            String hint) {
        return new MemberReport(
                group.name(),
                version,
                phase,
                Math.max(members.size(), 1),
                identity.incarnation(),
                protocol,
                process,
                dropped,
                silent,
                hint);
    }

    private ProcessFigures process(Traffic traffic, long replyBytes, long nowNanos) {
        StateView.Size size = state.size();
        return new ProcessFigures(
                ProcessHandle.current().pid(),
                (nowNanos - startedNanos) / MILLI,
                traffic.received,
                traffic.sent,
                receiveBufferBytes,
                traffic.framesDelivered,
                traffic.requestsDelivered,
                replyBytes,
                size.sessions(),
                size.queues(),
                size.items());
    }
}
