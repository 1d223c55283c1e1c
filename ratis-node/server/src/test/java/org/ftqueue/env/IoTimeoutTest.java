package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IoTimeoutTest {
    private static final int SHORT_MILLIS = 20;
    private static final int LONG_MILLIS = 3_600_000;

    private final List<String> closed = new CopyOnWriteArrayList<>();
    private final CountDownLatch oneClosed = new CountDownLatch(1);

    private IoTimeout patience(String name) {
        return new IoTimeout(() -> {
            closed.add(name);
            oneClosed.countDown();
        });
    }

    /** Those before were due earlier. */
    private void awaitLater() throws InterruptedException {
        patience("later").begin(3 * SHORT_MILLIS);
        oneClosed.await();
    }

    @Test
    void whoWaitsForTooLongIsFreed() throws InterruptedException {
        IoTimeout patience = patience("silent");
        patience.begin(SHORT_MILLIS);
        oneClosed.await();
        assertThat(patience.isExhausted()).isTrue();
    }

    @Test
    void whoWasAnsweredOrWaitsForSomethingNewIsLeftAlone() throws InterruptedException {
        IoTimeout answered = patience("answered");
        answered.begin(SHORT_MILLIS);
        answered.end();
        IoTimeout again = patience("again");
        again.begin(SHORT_MILLIS);
        again.begin(LONG_MILLIS);
        awaitLater();
        assertThat(closed).containsExactly("later");
        assertThat(answered.isExhausted()).isFalse();
    }

    @Test
    void aShorterWaitAfterALongOneIsNoLonger() throws InterruptedException {
        IoTimeout patience = patience("silent");
        patience.begin(LONG_MILLIS);
        patience.end();
        patience.begin(SHORT_MILLIS);
        oneClosed.await();
        assertThat(closed).containsExactly("silent");
    }
}
