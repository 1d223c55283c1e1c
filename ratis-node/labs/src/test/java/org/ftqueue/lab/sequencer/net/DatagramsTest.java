package org.ftqueue.lab.sequencer.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class DatagramsTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private static Datagrams open(InetSocketAddress address) throws IOException {
        return Datagrams.open(address, Optional.empty(), DatagramFaults.NONE, Clock.system(), "test-socket");
    }

    /** Keeps what arrives. */
    private static final class Ears implements Datagrams.Handler {
        final BlockingQueue<byte[]> heard = new ArrayBlockingQueue<>(1_000);
        final BlockingQueue<Long> settled = new ArrayBlockingQueue<>(1_000);
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        final AtomicLong wakeNanos = new AtomicLong(Long.MAX_VALUE);

        @Override
        public void received(byte[] bytes, int count, InetSocketAddress from, long nowNanos) {

            if (count == 1) {
                throw new IllegalStateException("one byte is too few");
            }
            heard.add(Arrays.copyOf(bytes, count));
        }

        @Override
        public void settled(long nowNanos) {
            if (nowNanos - wakeNanos.get() >= 0) {
                wakeNanos.set(Long.MAX_VALUE);
                settled.add(nowNanos);
            }
        }

        @Override
        public long wakeAtNanos() {
            return wakeNanos.get();
        }

        @Override
        public void failed(Throwable cause) {
            failure.complete(cause);
        }
    }

    private static void send(Datagrams from, Datagrams to, int length) {
        byte[] bytes = new byte[length];
        bytes[0] = (byte) length;
        from.execute(() -> from.send(bytes, bytes.length, to.localAddress()));
    }

    @Test
    void whatIsSentArrivesWhole() throws Exception {
        try (Datagrams one = open(ANY_PORT);
                Datagrams other = open(ANY_PORT)) {
            Ears ears = new Ears();
            one.start(new Ears());
            other.start(ears);
            send(one, other, 2);
            assertThat(ears.heard.take()).containsExactly(2, 0);
            send(one, other, 60_000);
            assertThat(ears.heard.take()).hasSize(60_000);
        }
    }

    @Test
    void wakesTheHandlerWhenItIsTime() throws Exception {
        try (Datagrams socket = open(ANY_PORT)) {
            Ears ears = new Ears();
            long dueNanos = Clock.system().monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(20);
            ears.wakeNanos.set(dueNanos);
            socket.start(ears);
            assertThat(ears.settled.take()).isGreaterThanOrEqualTo(dueNanos);
        }
    }

    @Test
    void saysHowLargeTheReceiveBufferIs() throws IOException {
        try (Datagrams socket = open(ANY_PORT)) {
            assertThat(socket.receiveBufferBytes()).isPositive();
        }
    }

    @Test
    void anAddressThatIsTakenIsNamed() throws IOException {
        try (Datagrams first = open(ANY_PORT)) {
            assertThatThrownBy(() -> open(first.localAddress()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot listen on UDP")
                    .hasMessageContaining(":" + first.localAddress().getPort())
                    .hasMessageContaining("in use");
        }
    }

    @Test
    void aHandlerThatThrowsEndsTheSocket() throws Exception {
        try (Datagrams socket = open(ANY_PORT);
                Datagrams other = open(ANY_PORT)) {
            Ears ears = new Ears();
            InetSocketAddress address = socket.localAddress();
            socket.start(ears);
            other.start(new Ears());
            send(other, socket, 1);
            assertThat(ears.failure.get()).hasMessage("one byte is too few");
            // The port is free again.
            open(address).close();
        }
    }

    @Test
    void membersOnOneMachineHearTheGroupsAddress() throws Exception {
        InetSocketAddress groupAddress = freeGroupAddress();
        Optional<MulticastGroup> group = Optional.of(new MulticastGroup(groupAddress, Optional.empty()));
        try (Datagrams one = Datagrams.open(ANY_PORT, group, DatagramFaults.NONE, Clock.system(), "one");
                Datagrams other = Datagrams.open(ANY_PORT, group, DatagramFaults.NONE, Clock.system(), "other")) {
            Ears ears = new Ears();
            Ears own = new Ears();
            one.start(own);
            other.start(ears);
            one.execute(() -> one.send(new byte[] {7, 7}, 2, groupAddress));
            assertThat(ears.heard.take()).containsExactly(7, 7);
            assertThat(own.heard.take()).containsExactly(7, 7);
        }
    }

    private static InetSocketAddress freeGroupAddress() throws IOException {
        try (Datagrams probe = open(ANY_PORT)) {
            return new InetSocketAddress("239.255.70.81", probe.localAddress().getPort());
        }
    }
}
