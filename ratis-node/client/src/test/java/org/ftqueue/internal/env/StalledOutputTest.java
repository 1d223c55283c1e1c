package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StalledOutputTest {
    private static final Duration LOOK = Duration.ofMillis(StalledOutput.MILLIS);

    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private long waitingBytes;
    private boolean hungUp;
    private final OutputBudget budget = new OutputBudget(100 << 20);
    private final StalledOutput output = new StalledOutput(thread, () -> waitingBytes, budget, () -> hungUp = true);

    private void send(int bytes) {
        output.sent(bytes);
        waitingBytes += bytes;
        output.watch();
    }

    @Test
    void whoeverTakesNothingIsHungUpOn() {
        send(1_000);
        thread.pass(LOOK.minusMillis(1));
        send(1_000);
        assertThat(hungUp).isFalse();
        thread.pass(Duration.ofMillis(1));
        assertThat(hungUp).isTrue();
        assertThat(thread.scheduled()).isZero();
    }

    @Test
    void whoeverTakesNothingHasLessTimeWhileOthersWaitForTheMemory() {
        send(1_000);
        thread.pass(LOOK.dividedBy(2));
        budget.holds(100 << 20);
        assertThat(hungUp).isFalse();
        thread.pass(Duration.ofMillis(StalledOutput.LOOK_MILLIS));
        assertThat(hungUp).isTrue();
    }

    @Test
    void whoeverTakesALittleNowAndThenStays() {
        send(1_000);
        for (int taken = 0; taken < 1_000; taken++) {
            waitingBytes--;
            thread.pass(LOOK);
        }
        assertThat(hungUp).isFalse();
        assertThat(thread.scheduled()).as("nothing waits").isZero();
    }

    @Test
    void asMuchMayWaitAsBeforeIfItIsOther() {
        send(1_000);
        for (int i = 0; i < 10; i++) {
            waitingBytes -= 1_000;
            send(1_000);
            thread.pass(LOOK);
        }
        assertThat(hungUp).isFalse();
    }

    @Test
    void nobodyLooksAtAConnectionThatIsClosed() {
        send(1_000);
        output.end();
        assertThat(thread.scheduled()).isZero();
    }
}
