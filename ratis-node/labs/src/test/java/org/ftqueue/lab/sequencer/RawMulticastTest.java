package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.junit.jupiter.api.Test;

class RawMulticastTest {
    private static final int DATAGRAM_BYTES = 512;

    private final List<String> delivered = new ArrayList<>();

    private RawMulticast multicast(boolean strict) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000);
        GroupSettings group = new GroupSettings(
                "test", 0, List.of(address), List.of("127.0.0.1:9000"), Optional.empty(), DATAGRAM_BYTES, strict, "");
        return new RawMulticast(
                group,
                (from, number, bytes, offset, count) ->
                        delivered.add(number + " " + new String(bytes, offset, count, StandardCharsets.UTF_8)));
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static int deliver(RawMulticast multicast, long number, byte[] payload) {
        FrameId id = new FrameId(7, number);
        return multicast.deliver(
                new Packet.Order(number, 0, List.of(id)),
                List.of(new Packet.Data(id, 0, 0, ReplyAddress.NONE, payload)),
                frame -> true,
                Optional.empty());
    }

    @Test
    void messagesShareAFrame() throws InterruptedException {
        RawMulticast multicast = multicast(false);
        multicast.multicast(text("a"));
        multicast.multicast(text("bc"));
        assertThat(multicast.next(false)).isEmpty();
        byte[] payload = multicast.next(true).orElseThrow();
        assertThat(multicast.objection(payload)).isEmpty();
        assertThat(deliver(multicast, 1, payload)).isEqualTo(2);
        assertThat(delivered).containsExactly("1 a", "1 bc");
        assertThat(multicast.next(true)).isEmpty();
    }

    @Test
    void aFrameIsFullWhenTheNextMessageDoesNotFit() throws InterruptedException {
        RawMulticast multicast = multicast(false);
        byte[] half = new byte[multicast.maxMessageBytes() / 2];
        multicast.multicast(half);
        multicast.multicast(half);
        assertThat(multicast.next(false)).isPresent();
        assertThat(multicast.next(false)).isEmpty();
        assertThat(multicast.next(true)).isPresent();
    }

    @Test
    void inAStrictGroupEachMessageHasAFrame() throws InterruptedException {
        RawMulticast multicast = multicast(true);
        multicast.multicast(text("a"));
        multicast.multicast(text("bc"));
        assertThat(deliver(multicast, 1, multicast.next(true).orElseThrow())).isEqualTo(1);
        assertThat(deliver(multicast, 2, multicast.next(true).orElseThrow())).isEqualTo(1);
        assertThat(delivered).containsExactly("1 a", "2 bc");
    }

    @Test
    void whatDoesNotFitAFrameIsRefused() {
        RawMulticast multicast = multicast(false);
        byte[] tooLong = new byte[multicast.maxMessageBytes() + 1];
        assertThatThrownBy(() -> multicast.multicast(tooLong)).hasMessageContaining("does not fit a frame");
    }
}
