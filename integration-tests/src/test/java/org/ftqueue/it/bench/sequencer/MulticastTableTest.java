package org.ftqueue.it.bench.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastPlan;
import org.ftqueue.shell.command.labs.sequencer.multicast.MulticastRun;
import org.junit.jupiter.api.Test;

class MulticastTableTest {
    private static Series series(MulticastSystem system, int members, double loss, double... rates) {
        MulticastPlan plan = new MulticastPlan(members, loss, 60_000, false, 32, 1, 1, 1);
        Series series = new Series(system, plan);
        for (double rate : rates) {
            series.runs().add(new MulticastRun(plan, rate, rate / members, 1_000, 2_500, rate > 1));
        }
        return series;
    }

    @Test
    void aRateIsTheMedianBesideThatOfTheOtherSystemAndBesideItsOwnWithoutLoss() {
        List<Series> all = List.of(
                series(MulticastSystem.FTQUEUE, 3, 0, 1000, 3000, 2000),
                series(MulticastSystem.JGROUPS, 3, 0, 500),
                series(MulticastSystem.FTQUEUE, 3, 0.01, 1500),
                series(MulticastSystem.JGROUPS, 3, 0.01, 1));
        assertThat(MulticastTable.ofLosses(all).lines())
                .containsExactly(
                        "| loss | system | delivered/s at each member, median (min to max) | FTQueue is"
                                + " | of its rate without loss | p50 ms | p99 ms |",
                        "|---|---|---|---|---|---|---|",
                        "| 0 % | FTQueue | 2,000 (1,000 to 3,000) | **4.0** of it | 1.000 | 1.00 | 2.50 |",
                        "| 0 % | JGroups | 500 (500 to 500) |  | 1.000 | 1.00 | 2.50 |",
                        "| 1 % | FTQueue | 1,500 (1,500 to 1,500) | **1500.0** of it | 0.750 | 1.00 | 2.50 |",
                        "| 1 % | JGroups | 1 (1 to 1); 1 not drained |  | 0.002 | 1.00 | 2.50 |");
        assertThat(MulticastTable.ofShapes(List.of(series(MulticastSystem.FTQUEUE, 5, 0, 500)), all)
                        .lines()
                        .skip(2))
                .containsExactly(
                        "| 5 members, datagrams of 60,000 bytes, loss 0 % | FTQueue | 500 (500 to 500) |  | 0.250 | 1.00"
                                + " | 2.50 |");
    }
}
