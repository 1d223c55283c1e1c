package org.ftqueue.ordering.raft.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class SpareConnectionsTest {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;

    private final AtomicInteger closed = new AtomicInteger();

    private Closeable connection() {
        return closed::incrementAndGet;
    }

    @Test
    void oneThatTookTooLongIsThereForTheNextQuestion() throws IOException {
        CompletableFuture<Closeable> handshake = new CompletableFuture<>();
        SpareConnections<Closeable> spares = new SpareConnections<>(handshake::join);
        assertThatThrownBy(() -> spares.open(1)).isInstanceOf(SocketTimeoutException.class);

        Closeable late = connection();
        handshake.complete(late);

        Awaitility.await().until(() -> spares.used().equals(Optional.of(late)));
        spares.close();
    }

    @Test
    void aNodeThatCannotBeReachedIsSaidAtOnceAndOnce() throws IOException {
        SpareConnections<Closeable> spares = new SpareConnections<>(() -> {
            throw new ConnectException("refused");
        });
        assertThatThrownBy(() -> spares.open(PATIENCE_MILLIS)).hasMessage("refused");
        assertThat(spares.used()).isEmpty();
        spares.close();
    }

    @Test
    void noneIsLeftOpen() throws IOException {
        SpareConnections<Closeable> spares = new SpareConnections<>(this::connection);
        spares.keep(spares.open(PATIENCE_MILLIS));
        spares.keep(connection());
        spares.keep(connection());
        assertThat(closed).as("more than are needed").hasValue(1);
        Closeable taken = spares.used().orElseThrow();
        spares.close();
        spares.keep(taken);
        assertThat(closed).hasValue(3);
    }
}
