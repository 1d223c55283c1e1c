package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One connection over a link that is cut, slow and healed; no time passes but what the test lets pass. */
class FaultyLinkTest {
    private final VirtualClock clock = new VirtualClock();
    private LinkFault fault = LinkFault.NONE;
    private final EmbeddedChannel channel = new EmbeddedChannel(new FaultyLink(() -> fault, clock));

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private static ByteBuf bytes(int value) {
        return Unpooled.buffer(1).writeByte(value);
    }

    private void send(int... values) {
        for (int value : values) {
            channel.writeAndFlush(bytes(value));
        }
    }

    private void receive(int... values) {
        for (int value : values) {
            channel.writeInbound(bytes(value));
        }
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
        channel.advanceTimeBy(millis + LinkFaults.LOOK_MILLIS, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    private List<Integer> sent() {
        return drain(channel::readOutbound);
    }

    private List<Integer> received() {
        return drain(channel::readInbound);
    }

    private static List<Integer> drain(java.util.function.Supplier<ByteBuf> messages) {
        List<Integer> values = new ArrayList<>();
        ByteBuf next;
        while ((next = messages.get()) != null) {
            values.add((int) next.readByte());
            next.release();
        }
        return values;
    }

    @Test
    void aGoodLinkPassesEverythingAtOnce() {
        send(1, 2);
        receive(3, 4);

        assertThat(sent()).containsExactly(1, 2);
        assertThat(received()).containsExactly(3, 4);
    }

    @Test
    void whatIsSentOverACutLinkArrivesInOrderWhenItIsHealed() {
        fault = LinkFault.CUT;
        send(1, 2);
        receive(3, 4);
        pass(10_000);
        assertThat(sent()).isEmpty();
        assertThat(received()).isEmpty();

        fault = LinkFault.NONE;
        send(5);
        receive(6);
        assertThat(sent()).isEmpty();
        pass(0);
        assertThat(sent()).containsExactly(1, 2, 5);
        assertThat(received()).containsExactly(3, 4, 6);
    }

    @Test
    void aSlowLinkIsLateBothWays() {
        fault = LinkFault.slow(200);
        send(1);
        receive(2);
        pass(199);
        assertThat(sent()).isEmpty();
        assertThat(received()).isEmpty();

        pass(1);
        assertThat(sent()).containsExactly(1);
        assertThat(received()).containsExactly(2);
    }

    @Test
    void nobodyWaitsForTheDelayOfBeforeWhenALinkIsHealed() {
        fault = LinkFault.slow(60_000);
        send(1);
        fault = LinkFault.NONE;
        pass(0);

        assertThat(sent()).containsExactly(1);
    }

    @Test
    void thePeersLastWordsComeBeforeTheEndOfTheConnection() {
        fault = LinkFault.slow(200);
        receive(1);
        channel.close();

        assertThat(received()).containsExactly(1);
    }

    @Test
    void aConnectionOverACutLinkIsOpenedWhenItIsHealedOrNotAtAll() {
        channel.config().setConnectTimeoutMillis(1_000);
        InetSocketAddress node = new InetSocketAddress("127.0.0.1", 1);
        fault = LinkFault.CUT;
        ChannelFuture early = channel.connect(node);
        pass(999);
        assertThat(early.isDone()).isFalse();
        fault = LinkFault.NONE;
        pass(0);
        assertThat(early.isSuccess()).isTrue();

        fault = LinkFault.CUT;
        ChannelFuture late = channel.connect(node);
        pass(1_000);
        assertThat(late.cause()).hasMessageContaining("timed out");
    }
}
