package org.ftqueue.shell.command.labs.sequencer.multicast;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryMeterTest {
    private final DeliveryMeter meter = new DeliveryMeter(1, 2);
    private final DeliveryMeter other = new DeliveryMeter(0, 2);

    private static void deliver(DeliveryMeter meter, int sender, int sequence) {
        meter.delivered(Message.of(32, 0, sender, sequence), 0);
    }

    private static void mark(DeliveryMeter meter, int sender) {
        meter.delivered(Message.mark(32, sender), 0);
    }

    @Test
    void theSameOrderHasTheSameHash() {
        for (DeliveryMeter each : new DeliveryMeter[] {meter, other}) {
            deliver(each, 0, 0);
            deliver(each, 1, 0);
            mark(each, 1);
            mark(each, 0);
        }
        assertThat(meter.hashOf(4)).isEqualTo(other.hashOf(4)).isNotZero();
    }

    @Test
    void anotherOrderHasAnotherHash() {
        deliver(meter, 0, 0);
        deliver(meter, 1, 0);
        mark(meter, 0);
        deliver(other, 1, 0);
        deliver(other, 0, 0);
        mark(other, 0);
        assertThat(meter.hashOf(3)).isNotEqualTo(other.hashOf(3));
    }

    @Test
    void theHashOfAStepIsKept() {
        for (int i = 0; i < DeliveryMeter.STEP; i++) {
            deliver(meter, 0, i);
            deliver(other, 0, i);
        }
        for (int i = 0; i < 1_100 * DeliveryMeter.STEP; i++) {
            deliver(meter, 1, i);
        }
        assertThat(meter.hashOf(DeliveryMeter.STEP))
                .isEqualTo(other.hashOf(DeliveryMeter.STEP))
                .isNotEqualTo(meter.hashOf(2L * DeliveryMeter.STEP));
    }

    @Test
    void onlyOwnMessagesThatSayWhenTheyWereSentAreTimed() {
        meter.delivered(Message.of(32, System.nanoTime() - 5_000_000, 1, 0), 0);
        meter.delivered(Message.of(32, System.nanoTime(), 0, 0), 0);
        deliver(meter, 1, 1);
        assertThat(meter.own()).isEqualTo(2);
        assertThat(meter.delivered()).isEqualTo(3);
        assertThat(meter.ownNanos().getTotalCount()).isEqualTo(1);
        assertThat(meter.ownNanos().getMinNonZeroValue()).isGreaterThan(4_900_000);
    }

    @Test
    void allAreThereWhenEachMemberHasSaidSo() throws InterruptedException {
        mark(meter, 0);
        assertThat(meter.awaitMarks(0)).isFalse();
        mark(meter, 1);
        assertThat(meter.awaitMarks(0)).isTrue();
        assertThat(meter.own()).isZero();
    }
}
