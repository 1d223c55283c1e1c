package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionAllowanceTest {
    /** A clock may begin anywhere. */
    private static final long NOW = -5;

    private final SessionAllowance allowance = new SessionAllowance(NOW);

    @Test
    void thereAreManyAtOnceAndThenOneAfterTheOther() {
        for (int i = 0; i < SessionAllowance.AT_ONCE; i++) {
            assertThat(allowance.take(NOW, true)).isTrue();
        }
        assertThat(allowance.take(NOW, true)).isFalse();
        assertThat(allowance.take(NOW + SessionAllowance.EACH_NANOS, true)).isTrue();
        assertThat(allowance.take(NOW + SessionAllowance.EACH_NANOS, true)).isFalse();
    }

    @Test
    void whatIsGivenBackCanBeTakenAgain() {
        for (int i = 0; i < SessionAllowance.AT_ONCE; i++) {
            allowance.take(NOW, true);
        }
        allowance.answered(NOW, true);

        assertThat(allowance.take(NOW, true)).isTrue();
        assertThat(allowance.take(NOW, true)).isFalse();
    }

    @Test
    void withoutALeaderOnlyAnAnswerCountsThatIsNoRefusal() {
        for (int i = 0; i < SessionAllowance.AT_ONCE; i++) {
            allowance.take(NOW, false);
            allowance.take(NOW, false);
            allowance.answered(NOW, true);
            assertThat(allowance.take(NOW, false)).isTrue();
            allowance.answered(NOW, false);
        }
        assertThat(allowance.take(NOW, false)).isFalse();
    }

    @Test
    void nothingIsSavedForLater() {
        long muchLater = NOW + 1_000 * SessionAllowance.EACH_NANOS;
        for (int i = 0; i < SessionAllowance.AT_ONCE; i++) {
            assertThat(allowance.take(muchLater, true)).isTrue();
        }
        assertThat(allowance.take(muchLater, true)).isFalse();
    }
}
