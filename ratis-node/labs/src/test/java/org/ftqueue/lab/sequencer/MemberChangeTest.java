package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.junit.jupiter.api.Test;

/** The bytes that a sequencer group orders, in place of requests, when its members change. */
class MemberChangeTest {
    private static final long FIRST = 0xA0A0A0A0A0A0A0A0L;

    @Test
    void aChangeOfMembersIsAsDocumented() {
        MemberChange joins = new MemberChange(1, 4, FIRST, new ReplyAddress(0, 0xFFFF7F000001L, 9_003));
        assertThat(HexFormat.of().formatHex(joins.encode()))
                .isEqualTo("ffff" + "0000000000000001" + "04" + "a0a0a0a0a0a0a0a0" + "00000000000000000000ffff7f000001"
                        + "232b");
        assertThat(MemberChange.decode(joins.encode())).isEqualTo(joins);
        byte[] ofNobody = joins.encode();
        ofNobody[10] = 0;
        assertThat(MemberChange.decode(ofNobody)).isNull();
    }
}
