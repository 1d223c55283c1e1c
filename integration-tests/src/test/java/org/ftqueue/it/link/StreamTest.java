package org.ftqueue.it.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class StreamTest {
    @Test
    void whatNobodyWillTakeGivesItsMemoryBack() {
        EmbeddedChannel from = new EmbeddedChannel();
        EmbeddedChannel to = new EmbeddedChannel();
        from.pipeline().addLast(new Stream(new Link(1, 2), () -> Condition.CUT, () -> 0, from, to));
        ByteBuf held = Unpooled.copyInt(1);
        from.writeInbound(held);
        assertThat(held.refCnt()).isOne();
        to.close();
        assertThat(held.refCnt()).isZero();
        ByteBuf late = Unpooled.copyInt(2);
        from.writeInbound(late);
        assertThat(late.refCnt()).isZero();
    }
}
