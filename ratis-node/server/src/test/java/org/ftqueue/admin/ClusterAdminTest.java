package org.ftqueue.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.FakeNode;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.wire.StatusCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A change of members waits for the copy of a backlog as long as that makes progress. Each answer takes half the deadline. */
@Timeout(Waits.TEST_SECONDS)
class ClusterAdminTest {
    private static final Duration DEADLINE = Duration.ofHours(1);
    private static final Membership MEMBERS = new Membership(new UUID(0, 1), 0, false, List.of());
    private static final long TOTAL = 6;

    private final VirtualClock clock = new VirtualClock();
    private final List<CopyProgress> shown = new ArrayList<>();

    private Membership change(long bytesPerAnswer) throws Exception {
        try (FakeNode leader = new FakeNode(Optional.empty(), (count, request) -> Optional.empty())) {
            AtomicLong done = new AtomicLong();
            leader.report(leader.address());
            leader.answerChanges(() -> {
                clock.advance(DEADLINE.dividedBy(2));
                return done.addAndGet(bytesPerAnswer) < TOTAL
                        ? new Outcome.Rejected(
                                Optional.empty(),
                                Reason.BUSY,
                                "the new node has " + done.get() + " of " + TOTAL + " bytes",
                                List.of(new CopyProgress(done.get(), TOTAL)))
                        : new Outcome.Applied(Position.NONE, StatusCodec.encode(MEMBERS));
            });
            return new ClusterAdmin(List.of(leader.address()), DEADLINE, clock)
                    .change(MEMBERS, Optional.empty(), Optional.empty(), false, shown::add);
        }
    }

    @Test
    void aCopyMayTakeLongerThanTheDeadline() throws Exception {
        assertThat(change(1)).isEqualTo(MEMBERS);
        assertThat(shown).extracting(CopyProgress::doneBytes).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aCopyThatStandsStillDoesNot() {
        assertThatThrownBy(() -> change(0))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining("the new node has 0 of 6 bytes");
    }
}
