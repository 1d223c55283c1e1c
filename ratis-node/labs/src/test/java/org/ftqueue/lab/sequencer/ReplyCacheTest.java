package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.internal.wire.datagram.FrameId;
import org.junit.jupiter.api.Test;

class ReplyCacheTest {
    private final ReplyCache cache = new ReplyCache(100, 3, 4);

    private void put(long client, long sequence, int bytes) {
        cache.put(new FrameId(client, sequence), 1_000 + sequence, new byte[bytes]);
    }

    private ReplyCache.Reply get(long client, long sequence) {
        return cache.get(new FrameId(client, sequence)).orElse(null);
    }

    @Test
    void aReplyIsThereUntilItIsAcknowledged() {
        put(1, 1, 10);
        put(1, 2, 10);
        put(1, 3, 10);
        assertThat(get(1, 2).number()).isEqualTo(1_002);
        assertThat(get(1, 2).answer())
                .hasValueSatisfying(answer -> assertThat(answer).hasSize(10));
        cache.acknowledged(1, 2);
        assertThat(get(1, 2)).isNull();
        assertThat(get(1, 3)).isNotNull();
        assertThat(cache.bytes()).isEqualTo(10);
    }

    @Test
    void acknowledgingWhatNeverWasDoesNothing() {
        put(1, 1, 10);
        cache.acknowledged(2, Long.MAX_VALUE);
        cache.acknowledged(1, 0);
        assertThat(cache.bytes()).isEqualTo(10);
        cache.acknowledged(1, Long.MAX_VALUE);
        assertThat(cache.size()).isZero();
    }

    @Test
    void overTheBudgetTheOldestBecomesAMark() {
        put(1, 1, 60);
        put(2, 1, 30);
        put(2, 2, 30);
        assertThat(get(1, 1)).isNotNull();
        assertThat(get(1, 1).answer()).isEmpty();
        assertThat(get(2, 1).answer()).isPresent();
        assertThat(cache.bytes()).isEqualTo(60);
        cache.acknowledged(1, 1);
        assertThat(get(1, 1)).isNull();
    }

    @Test
    void aReplyLongerThanTheBudgetIsAMarkAtOnce() {
        put(1, 1, 101);
        assertThat(get(1, 1).answer()).isEmpty();
        assertThat(cache.bytes()).isZero();
    }

    @Test
    void neitherMarksNorClientsGrowForEver() {
        for (int sequence = 1; sequence <= 1_000; sequence++) {
            put(1, sequence, 50);
        }
        assertThat(cache.size()).isEqualTo(2 + 4);
        assertThat(get(1, 994)).isNull();
        assertThat(get(1, 995).answer()).isEmpty();
        assertThat(get(1, 999).answer()).isPresent();
        for (int client = 10; client < 1_000; client++) {
            put(client, 1, 1);
        }
        assertThat(cache.size()).isEqualTo(3);
        assertThat(cache.bytes()).isEqualTo(3);
        assertThat(get(999, 1)).isNotNull();
    }
}
