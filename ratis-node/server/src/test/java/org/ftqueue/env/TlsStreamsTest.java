package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.ftqueue.harness.Waits;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, one of which has called the other. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TlsStreamsTest {
    private static final int LARGE = 5_000_000;
    private static final int SILENCE_MILLIS = 20_000;

    @TempDir
    Path directory;

    private Socket calling;
    private Socket called;
    private TlsStreams caller;
    private TlsStreams other;

    @BeforeEach
    void shakeHands() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            calling = new Socket(port.getInetAddress(), port.getLocalPort());
            called = port.accept();
        }
        calling.setSoTimeout(SILENCE_MILLIS);
        called.setSoTimeout(SILENCE_MILLIS);
        caller = TlsStreams.toNode(node(TestIdentities.N2, "n2"), calling.getInputStream(), calling.getOutputStream());
        other = TlsStreams.toCaller(node(TestIdentities.N1, "n1"), called.getInputStream(), called.getOutputStream());
        CompletableFuture<Void> shaken = inBackground(other::handshake);
        caller.handshake();
        shaken.join();
    }

    @AfterEach
    void close() throws IOException {
        calling.close();
        called.close();
    }

    private Tls node(TestIdentities identity, String id) throws IOException {
        return Tls.ofNode(identity.in(directory), "jobs", id, false, line -> {});
    }

    private interface Step {
        void run() throws IOException;
    }

    private static CompletableFuture<Void> inBackground(Step step) {
        return CompletableFuture.runAsync(() -> {
            try {
                step.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void bothWaysAtOnce() throws IOException {
        byte[] there = new byte[LARGE];
        RandomGenerator.getDefault().nextBytes(there);
        byte[] back = there.clone();
        back[0]++;
        CompletableFuture<Void> sent = inBackground(() -> caller.output().write(there));
        CompletableFuture<Void> sentBack = inBackground(() -> other.output().write(back));
        CompletableFuture<Void> read =
                inBackground(() -> assertThat(caller.input().readNBytes(LARGE)).isEqualTo(back));
        assertThat(other.input().readNBytes(LARGE)).isEqualTo(there);
        CompletableFuture.allOf(sent, sentBack, read).join();
    }

    /** Somebody between the two could have cut the connection. */
    @Test
    void anEndThatTheOtherSideDidNotSayIsAFailure() throws IOException {
        caller.output().write(7);
        assertThat(other.input().read()).isEqualTo(7);
        calling.close();
        assertThatThrownBy(() -> other.input().read()).isInstanceOf(IOException.class);
    }
}
