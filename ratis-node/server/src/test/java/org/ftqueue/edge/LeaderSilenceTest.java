package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.ordering.Recipient;
import org.junit.jupiter.api.Test;

class LeaderSilenceTest {
    private static final NodeId LEADER = new NodeId("n1");

    private final VirtualClock clock = new VirtualClock();
    private final List<String> warnings = new ArrayList<>();
    private final List<Consumer<Outcome>> inFlight = new ArrayList<>();
    private final LeaderSilence silence = new LeaderSilence(clock, warnings::add);
    private final Forwarding forwarding = silence.watch(new Forwarding() {
        @Override
        public void forward(NodeId leader, Envelope envelope, Consumer<Outcome> answer) {
            inFlight.add(answer);
        }

        @Override
        public void abandon(NodeId former) {}
    });

    private void forward() {
        forwarding.forward(LEADER, Envelope.open(), outcome -> {});
    }

    @Test
    void aSilenceIsLoggedOnceAndEndsWithAnyAnswer() {
        clock.advance(Duration.ofHours(1));
        forward();
        forward();
        assertThat(silence.failure(LEADER)).isEmpty();
        clock.advance(LeaderSilence.LIMIT);
        assertThat(silence.failure(LEADER)).isPresent().isEqualTo(silence.failure(LEADER));
        assertThat(warnings).hasSize(1);
        inFlight.remove(0).accept(Outcome.rejected(Reason.QUEUE_EMPTY, "empty"));
        assertThat(silence.failure(LEADER)).isEmpty();
    }

    @Test
    void refusedConnectionsCountAndExpireWithoutRequests() {
        for (int second = 0; second <= LeaderSilence.LIMIT.toSeconds(); second++) {
            assertThat(silence.failure(LEADER)).isEmpty();
            forward();
            inFlight.remove(0).accept(Outcome.rejected(Reason.NO_LEADER, "cannot be reached"));
            clock.advance(Duration.ofSeconds(1));
        }
        assertThat(silence.failure(LEADER)).isPresent();
        clock.advance(LeaderSilence.LIMIT);
        assertThat(silence.failure(LEADER)).isEmpty();
    }

    @Test
    void theLinkSeesThatACallerHasLeft() {
        forward();
        forwarding.forward(LEADER, Envelope.open(), new Recipient() {
            @Override
            public boolean waits() {
                return false;
            }

            @Override
            public void accept(Outcome outcome) {}
        });
        assertThat(inFlight.stream().map(answer -> Recipient.waits(answer))).containsExactly(true, false);
    }

    @Test
    void aRefusalByThisNodeEndsNoSilence() {
        forward();
        clock.advance(LeaderSilence.LIMIT);
        for (Outcome own : List.of(Recipient.DROPPED, Forwarding.LINK_FULL, LargeAnswers.NO_MEMORY)) {
            forward();
            inFlight.remove(1).accept(own);
            assertThat(silence.failure(LEADER)).isPresent();
        }
    }

    @Test
    void aFormerLeaderDoesNotCount() {
        forward();
        clock.advance(LeaderSilence.LIMIT);
        assertThat(silence.failure(new NodeId("n2"))).isEmpty();
        forwarding.abandon(LEADER);
        assertThat(silence.failure(LEADER)).isEmpty();
    }
}
