package org.ftqueue.ordering.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppendThrottleTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final AppendThrottle throttle = new AppendThrottle();

    @ParameterizedTest
    @CsvSource({"4194304, 2", "100, 64"})
    void aFollowerThatAcknowledgesNothingGetsOneRequestAfterEachPause(int bytes, int atOnce) {
        assertThat(sendAllowed(bytes, 7, 0)).isEqualTo(atOnce);
        assertThat(sendAllowed(bytes, 7, SECOND)).isOne();
        assertThat(sendAllowed(bytes, 8, SECOND)).isEqualTo(atOnce);
    }

    private int sendAllowed(int bytes, long matchIndex, long nanos) {
        int sent = 0;
        while (sent < 1_000 && throttle.allows(matchIndex, nanos)) {
            throttle.sent(bytes, nanos);
            sent++;
        }
        return sent;
    }
}
