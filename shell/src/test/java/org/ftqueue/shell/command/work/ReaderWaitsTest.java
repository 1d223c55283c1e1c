package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReaderWaitsTest {
    private long millis;
    private final ReaderWaits waits = new ReaderWaits(() -> TimeUnit.MILLISECONDS.toNanos(millis));

    @Test
    void aProgramThatPrintsWithoutEndToAReaderThatKeepsUpIsNotHeldUp() throws InterruptedException {
        for (int i = 0; i < 1_000; i++) {
            waits.await(() -> millis += 9);
        }
        assertThat(waits.heldUpTheRun()).isFalse();
    }

    @Test
    void aStallExcusesARunOfAtMostTenTimesItsLength() {
        assertThatThrownBy(() -> waits.await(() -> {
                    millis += 1_000;
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);

        millis = 10_000;
        assertThat(waits.heldUpTheRun()).isTrue();
        millis++;
        assertThat(waits.heldUpTheRun()).isFalse();
    }

    @Test
    void aReaderThatIsSlowWithoutStallsExcusesARunOfAtMostTwiceItsWaits() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            assertThat(waits.heldUpTheRun()).isFalse();
            waits.await(() -> millis += 100);
        }

        millis = 2_000;
        assertThat(waits.heldUpTheRun()).isTrue();
        millis++;
        assertThat(waits.heldUpTheRun()).isFalse();
    }
}
