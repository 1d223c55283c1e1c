package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class SilenceTimeoutTest {
    private static final long MILLIS = 1_000_000;
    private static final long SENT = 100_000;

    private final SilenceTimeout silence = new SilenceTimeout(Duration.ofSeconds(2));

    /** How long after a request was sent the node is left, in milliseconds. */
    private long leftAfter(long sentBytes, int lookEveryMillis, LongPredicate heardAt) {
        for (long now = SENT; ; now += lookEveryMillis) {
            if (silence.isTooLong(now * MILLIS, heardAt.test(now - SENT), SENT * MILLIS, sentBytes)) {
                return now - SENT;
            }
        }
    }

    @Test
    void aNodeThatSaysNothingIsLeftAfterTheTimeout() {
        assertThat(leftAfter(30, 50, after -> false)).isEqualTo(2_050);
    }

    @Test
    void anAnswerThatTakesLongToComeIsWaitedFor() {
        assertThat(leftAfter(30, 50, after -> after % 1_000 == 0 && after <= 5_000))
                .isEqualTo(7_050);
        assertThat(leftAfter(30, 50, after -> true))
                .as("other answers come, and this one never")
                .isEqualTo(10_050);
    }

    @Test
    void aRequestMayTakeLongToGetThere() {
        assertThat(leftAfter(1_000_000, 50, after -> false)).isEqualTo(12_050);
    }

    @Test
    void pausesOfTheClientAreNotSilenceOfTheNode() {
        assertThat(leftAfter(30, 400, after -> false)).isGreaterThan(7_000);
        assertThat(leftAfter(30, 400, after -> true))
                .as("while an answer arrives")
                .isGreaterThan(30_000);
    }
}
