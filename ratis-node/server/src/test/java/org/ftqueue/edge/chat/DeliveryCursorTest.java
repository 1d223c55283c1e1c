package org.ftqueue.edge.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeSet;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;

class DeliveryCursorTest {
    private static final int RUNS = 5_000;

    @Test
    void whatWaitedIsShownOnDemandAndWhatCameLaterAtOnce() {
        DeliveryCursor cursor = new DeliveryCursor(2);
        assertThat(cursor.pushed(5)).isFalse();
        assertThat(cursor.keptThrough()).isEqualTo(6);
        assertThat(cursor.pushed(7)).isTrue();
        assertThat(cursor.shownThrough()).isZero();
        assertThat(cursor.asked(5)).isTrue();
        assertThat(cursor.shownThrough()).isEqualTo(5);
        assertThat(cursor.asked(6)).isTrue();
        assertThat(cursor.asked(7)).isFalse();
        assertThat(cursor.shownThrough()).isEqualTo(7);
    }

    /** However demands and pushes mix, nothing is shown twice, and nothing is acknowledged that was not shown. */
    @Test
    void nothingIsShownTwiceAndNothingUnseenIsAcknowledged() {
        long seed = Tier.seed();
        Random random = new Random(seed);
        for (int run = 0; run < RUNS; run++) {
            int waiting = random.nextInt(4);
            int first = 1 + random.nextInt(5);
            int last = first + waiting + random.nextInt(4) - 1;
            DeliveryCursor cursor = new DeliveryCursor(waiting);
            TreeSet<Long> shown = new TreeSet<>();
            long pushNext = first;
            for (int step = 0; step < 10; step++) {
                if (random.nextBoolean() && pushNext <= last) {
                    show(shown, pushNext, cursor.pushed(pushNext), seed);
                    pushNext = Math.max(pushNext, cursor.keptThrough()) + 1;
                } else if (last >= first) {
                    long until = first + random.nextInt(last - first + 1);
                    for (long id = Math.max(first, cursor.shownThrough() + 1); id <= until; id++) {
                        show(shown, id, cursor.asked(id), seed);
                    }
                }
                for (long id = first; id <= cursor.shownThrough(); id++) {
                    assertThat(shown).as("seed %d", seed).contains(id);
                }
            }
            for (long id = Math.max(first, cursor.shownThrough() + 1); id <= last; id++) {
                show(shown, id, cursor.asked(id), seed);
            }
            assertThat(cursor.shownThrough()).as("seed %d", seed).isEqualTo(last >= first ? last : 0);
        }
    }

    private static void show(TreeSet<Long> shown, long id, boolean unseen, long seed) {
        if (unseen) {
            assertThat(shown.add(id)).as("seed %d, message %d", seed, id).isTrue();
        }
    }
}
