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
            waits.await(() -> millis += 20);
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
    void aReaderHasStoppedIfASingleStallTookHalfOfTheRun() throws InterruptedException {
        waits.await(() -> millis += 20);
        assertThat(waits.readerStopped()).as("the cost of writing").isFalse();

        millis = 0;
        for (int i = 0; i < 10; i++) {
            waits.await(() -> millis += 1_000);
        }
        assertThat(waits.readerStopped()).as("a slow reader").isFalse();

        waits.await(() -> millis += 10_000);
        assertThat(waits.readerStopped()).isTrue();
        millis++;
        assertThat(waits.readerStopped()).isFalse();
    }
}
