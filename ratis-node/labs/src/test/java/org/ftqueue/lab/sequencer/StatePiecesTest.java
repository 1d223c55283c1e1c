package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
@Slow
class StatePiecesTest {
    private final Semaphore arrived = new Semaphore(0);

    /** A state of so many bytes, which tells which thread writes it. */
    private record State(long bytes, CompletableFuture<Thread> writer) implements ReplicatedStateMachine.Frozen {
        State(long bytes) {
            this(bytes, new CompletableFuture<>());
        }

        @Override
        public long index() {
            return 1;
        }

        @Override
        public long stampNanos() {
            return 0;
        }

        @Override
        public byte[] contentDigest() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            writer.complete(Thread.currentThread());
            for (long i = 0; i < bytes; i++) {
                out.write(1);
            }
        }
    }

    /** Often, because a small state may be written before whoever asked for it goes on. */
    @Test
    void aSmallStateArrivesWhole() throws Exception {
        for (int i = 0; i < 2_000; i++) {
            State state = new State(3);
            try (StatePieces pieces = new StatePieces(state, arrived::release)) {
                state.writer().join().join();
                assertThat(pieces.next()).containsExactly(1, 1, 1);
                assertThat(pieces.next()).isEmpty();
            }
        }
    }

    @Test
    void theWriterEndsWhenNobodyWantsTheRest() throws Exception {
        State endless = new State(Long.MAX_VALUE);
        StatePieces pieces = new StatePieces(endless, arrived::release);
        arrived.acquire(StatePieces.MOST_PIECES);

        pieces.close();

        Thread writer = endless.writer().join();
        writer.join();
        assertThat(writer.isAlive()).isFalse();
    }
}
