package org.ftqueue.it.bench;

import static org.ftqueue.it.bench.BacklogTable.number;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.BacklogLoad.Rates;
import org.ftqueue.it.bench.BacklogLoad.Shape;

/**
 * Compares two new clusters in turn, so that a machine whose speed changes slows both alike. A ratio is that of the mean times for an
 * item, since a median would hide snapshots and other rare work. Used once; methods block.
 */
final class BacklogPairs {
    private static final int PAIRS = 16;
    private static final int WARM_UP_PAIRS = 4;

    /** The least time for one measurement of a short queue. */
    private static final double SECONDS = 0.8;

    /** Items of one measurement of a backlog. */
    private static final int ITEMS = 32_000;

    /** Of disk for the backlog, on each node. */
    static final double MEGABYTES = (WARM_UP_PAIRS + PAIRS) * ITEMS * BacklogLoad.ITEM_BYTES / 1e6;

    private final BacklogSystem ours;
    private final BacklogSystem other;
    private final BacklogTable.Column column;

    private record Sample(double perSecond, long items) {}

    BacklogPairs(BacklogSystem ours, BacklogSystem other, BacklogTable.Column column) throws Exception {
        this.ours = ours;
        this.other = other;
        this.column = column;
        ours.create(1);
        other.create(1);
    }

    /** Compares short queues in both clusters, by the items that are pushed and consumed a second. */
    void shortQueues() throws Exception {
        for (Shape shape : List.of(Shape.BATCHES, Shape.SINGLE)) {
            try (BacklogLoad mine = new BacklogLoad(ours, shape, 1);
                    BacklogLoad theirs = new BacklogLoad(other, shape, 1)) {
                compare("short queue against the baseline, " + shape, () -> cycles(mine), () -> cycles(theirs));
            }
        }
    }

    private Sample cycles(BacklogLoad load) throws Exception {
        Rates rates = load.whileShort(SECONDS);
        return new Sample(1 / (1 / rates.push() + 1 / rates.work()), rates.items());
    }

    /** Compares fill and drain of a backlog in our cluster with a short queue in the other, in batches. */
    void backlog() throws Exception {
        try (BacklogLoad mine = new BacklogLoad(ours, Shape.BATCHES, 1);
                BacklogLoad theirs = new BacklogLoad(other, Shape.BATCHES, 1)) {
            compare("fill against a short queue", () -> new Sample(ITEMS / mine.push(ITEMS), ITEMS), () -> {
                Rates rates = theirs.whileShort(SECONDS);
                return new Sample(rates.push(), rates.items());
            });
            compare("drain against a short queue", () -> new Sample(ITEMS / mine.work(ITEMS, false), ITEMS), () -> {
                Rates rates = theirs.whileShort(SECONDS);
                return new Sample(rates.work(), rates.items());
            });
        }
    }

    private void compare(String what, Callable<Sample> mine, Callable<Sample> theirs) throws Exception {
        for (int pair = 0; pair < WARM_UP_PAIRS; pair++) {
            mine.call();
            theirs.call();
        }
        Side first = new Side();
        Side second = new Side();
        for (int pair = 0; pair < PAIRS; pair++) {
            first.measure(mine);
            second.measure(theirs);
        }
        Spread ratios = Spread.of(IntStream.range(0, PAIRS)
                .mapToObj(pair -> first.rates.get(pair) / second.rates.get(pair))
                .toList());
        double rate = Spread.overall(first.rates);
        double otherRate = Spread.overall(second.rates);
        column.put(what + ", a second (other)", number(rate, 0) + " (" + number(otherRate, 0) + ")");
        column.put(
                what + ", ratio (lowest, highest)",
                number(rate / otherRate, 2) + " (" + number(ratios.min(), 2) + ", " + number(ratios.max(), 2) + ")");
        column.put(
                what + ", bytes written for one of an item (other)",
                number(first.written / PAIRS, 2) + " (" + number(second.written / PAIRS, 2) + ")");
    }

    private static final class Side {
        private final List<Double> rates = new ArrayList<>();
        private double written;

        void measure(Callable<Sample> measurement) throws Exception {
            long before = ServerProcesses.writtenBytes();
            Sample sample = measurement.call();
            written += BacklogRun.writtenSince(before, sample.items());
            rates.add(sample.perSecond());
        }
    }
}
