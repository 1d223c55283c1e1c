package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.process.Distribution;

/**
 * What a group for each job costs 64 workers. The cost is measured in pairs, with and without groups, and the first of a pair alternates.
 * Exits with code 1 if a node failed.
 */
public final class GroupSpeed {
    private static final int MOST_ITEMS_OF_A_MEASUREMENT = 5_000;
    private static final int WARM_UP_PAIRS = 4;

    private final int pairs;
    private final int items;
    private final Table costs =
            new Table("64 workers | items a second with | without | ratio | median of pairs | lowest | highest");
    private final List<String> notes = new ArrayList<>();

    private GroupSpeed(int pairs, int keys) {
        this.pairs = pairs;
        this.items = Math.max(1, Math.min(MOST_ITEMS_OF_A_MEASUREMENT, keys / (pairs + WARM_UP_PAIRS)));
    }

    /** Runs it with the pairs and the keys. */
    public static void main(String[] args) {
        List<Double> numbers = Parts.numbers(args);
        int pairs = numbers.isEmpty() ? 30 : numbers.get(0).intValue();
        int keys = Math.max(numbers.size() > 1 ? numbers.get(1).intValue() : 1_000_000, pairs + WARM_UP_PAIRS);
        GroupSpeed speed = new GroupSpeed(pairs, keys);
        Distribution distribution = Distribution.ofSystemProperty();
        boolean failed;
        try (GroupWorkers without = new GroupWorkers(distribution);
                GroupWorkers with = new GroupWorkers(distribution)) {
            speed.withManyKeys(with, without, keys);
            failed = !with.cluster().incidents().isEmpty()
                    || !without.cluster().incidents().isEmpty();
        } finally {
            System.out.print("\n" + speed.costs + "\n");
            speed.notes.forEach(System.out::println);
        }
        System.exit(failed ? 1 : 0);
    }

    private static QueueCommand push(QueueRef queue, int value, boolean grouped, int key) {
        return new QueueCommand.Push(
                queue,
                List.of(Item.of(value)),
                grouped ? PushOptions.NONE.inGroup(Label.of("key-" + key)) : PushOptions.NONE);
    }

    /** Measures both sides in turn, and adds their row. */
    private void compare(String what, int count, DoubleSupplier with, DoubleSupplier without) {
        List<Double> ofWith = new ArrayList<>();
        List<Double> ofWithout = new ArrayList<>();
        for (int pair = 0; pair < count; pair++) {
            if (pair % 2 == 0) {
                ofWith.add(with.getAsDouble());
                ofWithout.add(without.getAsDouble());
            } else {
                ofWithout.add(without.getAsDouble());
                ofWith.add(with.getAsDouble());
            }
            System.out.printf(
                    Locale.ROOT,
                    "%d | %s | %.0f/s with | %.0f/s without%n",
                    pair + 1,
                    what,
                    ofWith.get(pair),
                    ofWithout.get(pair));
        }
        Spread ratios = Spread.of(IntStream.range(0, count)
                .mapToObj(i -> ofWith.get(i) / ofWithout.get(i))
                .toList());
        double rateWith = Spread.overall(ofWith);
        double rateWithout = Spread.overall(ofWithout);
        costs.row(
                "%s | %,.0f | %,.0f | %.2f | %.2f | %.2f | %.2f",
                what, rateWith, rateWithout, rateWith / rateWithout, ratios.median(), ratios.min(), ratios.max());
    }

    private void compareWhenWarm(String what, DoubleSupplier with, DoubleSupplier without) {
        for (int pair = 0; pair < WARM_UP_PAIRS; pair++) {
            System.out.printf(
                    Locale.ROOT,
                    "warm-up | %s | %.0f/s with | %.0f/s without%n",
                    what,
                    with.getAsDouble(),
                    without.getAsDouble());
        }
        compare(what, pairs, with, without);
    }

    private void note(String format, Object... values) {
        notes.add(String.format(Locale.ROOT, format, values));
    }

    private void withManyKeys(GroupWorkers with, GroupWorkers without, int keys) {
        QueueRef grouped = with.newQueue();
        QueueRef plain = without.newQueue();
        note(
                "Pushes a second, 1,000 in a transaction: %,.0f with a key each, %,.0f without groups.",
                with.push(keys, i -> push(grouped, i, true, i)), without.push(keys, i -> push(plain, i, false, i)));
        compareWhenWarm(
                String.format(Locale.ROOT, "%,d different keys", keys),
                () -> with.work(grouped, items),
                () -> without.work(plain, items));
        without.client().destroy(plain, false).join();
    }
}
