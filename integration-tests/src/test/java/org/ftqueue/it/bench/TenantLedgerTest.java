package org.ftqueue.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.api.Position;
import org.ftqueue.api.Rate;
import org.junit.jupiter.api.Test;

class TenantLedgerTest {
    private static final Rate RATE = Rate.perSecond(1);

    private final TenantLedger ledger = new TenantLedger(4);

    private void add(int job, int tenant, long taken, long acknowledged, long millis) {
        ledger.add(
                job, tenant, new TenantLedger.Delivery(new Position(taken, 0), new Position(acknowledged, 0), millis));
    }

    @Test
    void aCorrectRunPasses() {
        add(0, 0, 1, 2, 0);
        add(1, 1, 1, 9, 0);
        add(2, 0, 3, 4, 1_000);
        add(3, 0, 5, 6, 2_000);

        assertThat(ledger.notOnce()).isZero();
        assertThat(ledger.mostLeased()).isOne();
        assertThat(ledger.largestBurst(0, RATE)).isLessThanOrEqualTo(RATE.burst());
    }

    @Test
    void aLostJobARepeatedJobASecondLeaseAndAnEarlyDeliveryAreFound() {
        add(0, 0, 1, 2, 0);
        add(1, 0, 3, 6, 9_000);
        add(2, 0, 5, 7, 9_900);
        add(2, 0, 8, 9, 20_000);

        assertThat(ledger.notOnce()).isEqualTo(2);
        assertThat(ledger.mostLeased()).isEqualTo(2);
        assertThat(ledger.largestBurst(0, RATE)).isGreaterThan(RATE.burst());
    }
}
