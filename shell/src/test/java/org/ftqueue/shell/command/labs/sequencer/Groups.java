package org.ftqueue.shell.command.labs.sequencer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.MemberReport.ProcessFigures;
import org.ftqueue.internal.wire.datagram.MemberReport.ProtocolFigures;
import org.ftqueue.internal.wire.datagram.Phase;

/** Groups as a test wants them to answer. */
public final class Groups {

    private Groups() {}

    /** Members that run and answer, or do not answer. */
    public static GroupView view(boolean... answering) {
        return new GroupView(IntStream.range(0, answering.length)
                .mapToObj(id -> member(id, answering[id] ? Optional.of(report(Phase.RUNNING)) : Optional.empty()))
                .toList());
    }

    static GroupView.Member member(int id, Optional<MemberReport> report) {
        return new GroupView.Member(OptionalInt.of(id), NodeAddress.parse("udp://127.0.0.1:" + (9000 + id)), report);
    }

    static MemberReport report(Phase phase) {
        return new MemberReport(
                "demo",
                "0.1.0",
                phase,
                2,
                77,
                new ProtocolFigures(5, 5, 5, 5, 1, 0, 0, 0, 0, 0, 0),
                new ProcessFigures(100, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                Map.of(),
                List.of(),
                "");
    }
}
