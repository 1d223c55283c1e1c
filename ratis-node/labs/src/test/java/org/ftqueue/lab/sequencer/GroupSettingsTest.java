package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.junit.jupiter.api.Test;

class GroupSettingsTest {
    /** Otherwise a late copy of a frame could get a second number, and a member that still holds the first would halt. */
    @Test
    void theLargestGroupForgetsNoClientWhoseNumberAMemberMayHold() {
        InetSocketAddress self = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000);
        SequencerSettings core = new GroupSettings(
                        "test",
                        0,
                        List.of(self),
                        List.of(MemberList.text(self)),
                        Optional.empty(),
                        PacketCodec.MAX_DATAGRAM_BYTES,
                        false,
                        "agreed",
                        new Growth.Founds())
                .core();

        assertThat(core.maxOrderFrames()).isGreaterThan(1);
        assertThat(core.maxClients())
                .isGreaterThanOrEqualTo(SequencerSettings.ROUNDS_KEPT * Header.MAX_MEMBERS * core.maxOrderFrames());
    }
}
