package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ftqueue.lab.causal.log.ForwardingLogFile;
import org.ftqueue.lab.causal.log.LogFile;

/** A disk on which each force waits until it is let through, once the gate is shut. */
final class GatedDisk implements AutoCloseable {
    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore through = new Semaphore(0);
    private volatile boolean shut;

    void shut() {
        shut = true;
    }

    /** Until a force waits; whatever the data centre did before it has been done. */
    void awaitForce() throws InterruptedException {
        assertThat(arrived.tryAcquire(DataCentres.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("something is forced to disk")
                .isTrue();
    }

    void letOneThrough() {
        through.release();
    }

    /** Opens the gate for good. */
    @Override
    public void close() {
        shut = false;
        through.release(1_000);
    }

    LogFile before(LogFile file) {
        return new ForwardingLogFile(file) {

            @Override
            public void force() throws IOException {
                if (shut) {
                    arrived.release();
                    through.acquireUninterruptibly();
                }
                file.force();
            }
        };
    }
}
