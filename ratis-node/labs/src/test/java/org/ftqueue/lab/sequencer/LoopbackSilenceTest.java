package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that stands still for a while. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackSilenceTest {

    @Test
    void theOthersSaySoKeepWhatTheyAcceptedAndGoOnWhenItIsBack() {
        try (LoopbackGroup group = LoopbackGroup.running(3)) {
            LoopbackSession session = new LoopbackSession(group.member(0));
            group.awaitAgreement();
            CompletableFuture<Void> resume = group.member(2).pause();
            // More numbers than members: one of them is the paused member's.
            CompletableFuture<Outcome> last = null;
            for (int push = 0; push < 50; push++) {
                last = session.push("item");
            }
            group.member(0).awaitLine("member 0 has not heard from member 2");
            group.member(1).awaitLine("member 1 has not heard from member 2");
            MemberReport report = group.member(0).report();
            assertThat(report.silent()).extracting(MemberReport.Silent::member).containsExactly(2);
            resume.complete(null);
            assertThat(last.join()).isInstanceOf(Outcome.Applied.class);
            session.awaitApplied();
            group.member(0).awaitLine("member 0 hears from member 2 again");
            group.awaitAgreement();
            assertThat(LoopbackSession.sizeAt(group.member(2))).isEqualTo(50);
            assertThat(group.member(0).report().silent()).isEmpty();
        }
    }
}
