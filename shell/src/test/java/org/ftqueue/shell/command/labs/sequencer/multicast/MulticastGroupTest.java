package org.ftqueue.shell.command.labs.sequencer.multicast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MulticastGroupTest {
    private static final MulticastPlan SHORT = new MulticastPlan(2, 0, 1400, false, 32, 0, 0, 1);

    /** Delivers no messages but the marks of all members, as soon as its own is sent. */
    private static TotalOrder marksOnly(MulticastPlan plan, int first, TotalOrder.Listener listener) {
        return message -> {
            if (Message.isMark(Message.id(message, 0))) {
                for (int i = 0; i < plan.members(); i++) {
                    listener.delivered(Message.mark(plan.messageBytes(), (first + i) % plan.members()), 0);
                }
            }
        };
    }

    /** Every member sees the same. */
    static final class SameOrder {
        public static void main(String[] words) throws Exception {
            MemberProgram.run(List.of(words), (plan, place, listener) -> marksOnly(plan, 0, listener));
        }
    }

    /** Every member sees itself first. */
    static final class OwnOrder {
        public static void main(String[] words) throws Exception {
            MemberProgram.run(List.of(words), (plan, place, listener) -> marksOnly(plan, place.self(), listener));
        }
    }

    static final class EndsAtOnce {
        public static void main(String[] words) {
            System.out.println("there is no bread");
        }
    }

    @Test
    void membersThatSeeTheSameOrderGiveFigures() throws Exception {
        assertThat(MulticastGroup.run(SHORT, SameOrder.class))
                .returns(SHORT, MulticastRun::plan)
                .returns(true, MulticastRun::drained);
    }

    @Test
    void membersThatSeeDifferentOrdersGiveNone() {
        assertThatThrownBy(() -> MulticastGroup.run(SHORT, OwnOrder.class))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("their first 6 messages in different orders");
    }

    @Test
    void aMemberThatEndsIsQuoted() {
        assertThatThrownBy(() -> MulticastGroup.run(SHORT, EndsAtOnce.class))
                .isInstanceOf(IOException.class)
                .hasMessage("member 0 ended: there is no bread");
    }

    @Test
    void aGroupOfTheSequencerDeliversAndDrains() throws Exception {
        MulticastRun run = MulticastGroup.run(new MulticastPlan(2, 0.05, 8000, false, 32, 0, 1, 1));
        assertThat(run.deliveredPerSecond()).isPositive();
        assertThat(run.p99Micros()).isPositive();
        assertThat(run.drained()).isTrue();
    }
}
