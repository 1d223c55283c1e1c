package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.DatagramFaults.Direction;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members on real sockets that lose, double and swap datagrams: nothing is lost, nothing is twice, all are equal. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackFaultsTest {
    private static final int PUSHES = 120;

    @ParameterizedTest(name = "{0} members, {1} lost, {2} doubled, {3} swapped, up to {4} ms late")
    @CsvSource({
        "1, 0.0, 0.0, 0.0, 0",
        "3, 0.0, 0.0, 0.0, 0",
        "3, 0.1, 0.0, 0.0, 0",
        "3, 0.3, 0.1, 0.1, 0",
        "3, 0.0, 0.3, 0.3, 4",
        "5, 0.0, 0.0, 0.0, 0",
        "5, 0.1, 0.1, 0.1, 2",
        "5, 0.3, 0.0, 0.0, 0"
    })
    void everyRequestIsExecutedOnceAndAlikeEverywhere(
            int size, double loss, double duplication, double reordering, int maxDelayMillis) {
        DatagramFaults faults =
                new DatagramFaults(loss, duplication, reordering, 0, maxDelayMillis, Direction.IN, 11 * size);
        try (LoopbackGroup group = LoopbackGroup.running(size, faults)) {
            List<LoopbackSession> sessions =
                    group.members().stream().map(LoopbackSession::new).toList();
            for (int push = 0; push < PUSHES; push++) {
                for (LoopbackSession session : sessions) {
                    // Some frames have several datagrams, which the members forward and repair.
                    session.push("item " + push + "x".repeat(push % 40 == 7 ? 9_000 : 0));
                }
            }
            sessions.forEach(LoopbackSession::awaitApplied);
            assertThat(LoopbackSession.sizeAt(group.member(0))).isEqualTo((long) PUSHES * size);
            group.awaitAgreement();
            assertThat(group.member(0).delivered).isNotEmpty();
            if (loss >= 0.3) {
                assertThat(group.members())
                        .anyMatch(member -> member.report().dropped().containsKey(Drop.UNEXPECTED));
            }
        }
    }
}
