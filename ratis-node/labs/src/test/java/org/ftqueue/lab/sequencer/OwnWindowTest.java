package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.junit.jupiter.api.Test;

class OwnWindowTest {
    private static final long MILLI = 1_000_000;

    private final OwnWindow window = new OwnWindow(Randomness.seeded(3), 10_000);

    private Packet.Data add(int bytes) {
        return window.add(new byte[bytes]);
    }

    @Test
    void framesAreNumberedAndAcknowledgeWhatWasDelivered() {
        Packet.Data first = add(1);
        Packet.Data second = add(1);
        assertThat(first.id().sequence()).isEqualTo(1);
        assertThat(second.id()).isEqualTo(new FrameId(first.id().client(), 2));
        window.delivered(first.id());
        assertThat(add(1).acknowledgedThrough()).isEqualTo(1);
        assertThat(window.contains(second.id())).isTrue();
        assertThat(window.contains(new FrameId(FrameId.GROUP, 1))).isFalse();
    }

    @Test
    void itIsFullAtSixtyFourFrames() {
        Packet.Data first = add(1);
        for (int i = 1; i < 64; i++) {
            assertThat(window.hasRoom()).isTrue();
            add(1);
        }
        assertThat(window.hasRoom()).isFalse();
        window.delivered(first.id());
        assertThat(window.hasRoom()).isTrue();
    }

    @Test
    void itIsFullAtItsBytesButTakesOneFrameOfAnyLength() {
        Packet.Data large = add(50_000);
        assertThat(window.hasRoom()).isFalse();
        window.delivered(large.id());
        assertThat(window.hasRoom()).isTrue();
    }

    @Test
    void withTwoFramesOnTheirWayItIsBusy() {
        add(1);
        assertThat(window.isNearlyIdle()).isTrue();
        add(1);
        assertThat(window.isNearlyIdle()).isFalse();
    }

    @Test
    void whatWasRefusedIsTriedAgainInItsOrder() {
        Packet.Data first = add(1);
        Packet.Data second = add(1);
        window.refused(Action.Refusal.BUSY, 0);
        assertThat(window.hasRoom()).isFalse();
        assertThat(window.due(5 * MILLI - 1)).isEmpty();
        assertThat(window.retryNanos()).isEqualTo(5 * MILLI);
        assertThat(window.due(5 * MILLI))
                .extracting(Packet.Data::id, Packet.Data::attempt)
                .containsExactly(tuple(first.id(), 1), tuple(second.id(), 1));
        assertThat(window.hasRoom()).isTrue();
        assertThat(window.retryNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void whoWasForgottenBeginsAnew() {
        Packet.Data first = add(1);
        window.delivered(first.id());
        Packet.Data second = add(7);
        window.refused(Action.Refusal.UNKNOWN_CLIENT, 0);
        assertThat(window.contains(second.id())).isFalse();
        Packet.Data again = window.due(5 * MILLI).get(0);
        assertThat(again.id().client()).isNotEqualTo(first.id().client());
        assertThat(again.id().sequence()).isEqualTo(1);
        assertThat(again.acknowledgedThrough()).isZero();
        assertThat(again.payload()).isSameAs(second.payload());
    }
}
