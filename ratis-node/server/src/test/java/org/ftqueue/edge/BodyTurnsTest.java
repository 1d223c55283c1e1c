package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.junit.jupiter.api.Test;

class BodyTurnsTest {
    private static final long WAIT_MILLIS = 5_000;

    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private final BodyTurns turns = new BodyTurns(() -> 1 << 20);

    private BodyTurns.Turn request(int bytes) {
        return turns.request(bytes, WAIT_MILLIS, thread, () -> {});
    }

    @Test
    void stalledLargeBodiesDelayASmallerOneByOneTurn() {
        for (int i = 0; i < 8; i++) {
            request(8 << 20);
        }
        BodyTurns.Turn small = request(100_000);
        thread.pass(Duration.ofMillis(BodyTurns.TURN_MILLIS));

        assertThat(small.isWaiting()).isFalse();
    }

    @Test
    void aFloodOfSmallerBodiesDoesNotKeepALargerOneOut() {
        BodyTurns.Turn current = request(900_000);
        BodyTurns.Turn large = request(1_000_000);
        int passed = 0;
        for (; large.isWaiting() && passed < 100; passed++) {
            BodyTurns.Turn next = request(900_000);
            current.end();
            current = next;
        }

        assertThat(passed).isEqualTo(2);
    }

    @Test
    void aCompleteBodyKeepsItsTurnUnlessItWasReadOutOfTurn() {
        BodyTurns.Turn first = request(1_000_000);
        first.arrived();
        BodyTurns.Turn overdue = request(1_000_000);
        thread.pass(Duration.ofMillis(WAIT_MILLIS - 1));
        assertThat(overdue.isWaiting()).isTrue();
        thread.pass(Duration.ofMillis(1));
        assertThat(overdue.isWaiting()).isFalse();

        overdue.arrived();
        first.end();

        assertThat(request(1_000_000).isWaiting()).isFalse();
    }
}
