package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.ftqueue.Tier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

class ReplyWindowTest {
    private static final Position AT = new Position(1, 0);

    /** A sorted map is the model. Now and then the window goes on as its copy, and what it was must stay as it was. */
    @Test
    void itHoldsWhatWasRememberedAndNotForgotten() {
        for (long run = 0; run < 300; run++) {
            Random random = new Random(Tier.seedOr(1) + run);
            long first = random.nextInt(3) * (long) Integer.MAX_VALUE;
            ReplyWindow window = new ReplyWindow(first);
            TreeMap<Long, Outcome> model = new TreeMap<>();
            ReplyWindow frozen = window.copy();
            TreeMap<Long, Outcome> frozenModel = new TreeMap<>();
            for (int step = 0; step < 500; step++) {
                int dice = random.nextInt(100);
                if (dice < 60) {
                    Outcome outcome = dice < 50
                            ? new Outcome.Applied(AT, new byte[random.nextInt(100)])
                            : Outcome.rejected(AT, Reason.QUEUE_EMPTY, "x".repeat(random.nextInt(100)));
                    model.put(window.next(), outcome);
                    window.remember(-window.next(), outcome);
                } else if (dice < 97) {
                    long through = window.forgottenThrough() - 2 + random.nextInt(10);
                    window.forget(through);
                    model.headMap(through, true).clear();
                } else {
                    frozen = window;
                    frozenModel = new TreeMap<>(model);
                    window = window.copy();
                }
                assertHolds(window, model);
            }
            assertHolds(frozen, frozenModel);
        }
    }

    private static void assertHolds(ReplyWindow window, TreeMap<Long, Outcome> model) {
        assertThat(window.size()).isEqualTo(model.size());
        assertThat(window.holds(window.next())).isFalse();
        assertThat(window.holds(window.forgottenThrough())).isFalse();
        long bytes = 0;
        for (long number = window.forgottenThrough() + 1; number < window.next(); number++) {
            assertThat(window.holds(number)).isTrue();
            assertThat(window.outcome(number)).isSameAs(model.get(number));
            assertThat(window.fingerprint(number)).isEqualTo(-number);
            bytes += window.outcome(number) instanceof Outcome.Applied applied
                    ? applied.reply().length
                    : ((Outcome.Rejected) window.outcome(number)).hint().length();
        }
        assertThat(window.bytes()).isEqualTo(bytes);
    }
}
