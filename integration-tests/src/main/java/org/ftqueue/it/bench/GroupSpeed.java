package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.it.bench.GroupWorkers.Listener;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/**
 * What groups cost 64 workers, and how exactly a rate holds. Each cost is measured in pairs, with and without its cause, and the first of
 * a pair alternates. Exits with code 1 if a group was out of order, or a node failed by itself.
 */
public final class GroupSpeed {
    private static final int ACCOUNTS = 1_000;
    private static final int MOST_ITEMS_OF_A_MEASUREMENT = 5_000;
    private static final int WARM_UP_PAIRS = 4;
    private static final int MOST_PAIRS_WITH_KILLS = 3;
    private static final long WINDOW_MILLIS = 10_000;
    private static final List<Rate> RATES = List.of(Rate.perSecond(100), Rate.perSecond(2_000));

    private final int pairs;
    private final int items;
    private final Table costs =
            new Table("64 workers | items a second with | without | ratio | median of pairs | lowest | highest");
    private final Table rates = new Table(
            "rate, through a leader's death | window, s | limit and burst | most in a window | fewest | longest gap, ms | log entries a second");
    private final List<String> notes = new ArrayList<>();
    private boolean failed;

    private GroupSpeed(int pairs, int keys) {
        this.pairs = pairs;
        this.items = Math.max(1, Math.min(MOST_ITEMS_OF_A_MEASUREMENT, keys / (pairs + WARM_UP_PAIRS)));
    }

    /** Runs it with the pairs, the items behind a blocked key, the keys, the events of an account and the seconds for a rate. */
    public static void main(String[] args) {
        Predicate<String> runs = Parts.chosen(args, "--blocked", "--keys", "--accounts", "--rates");
        int pairs = argument(args, 0, 30);
        int keys = Math.max(argument(args, 2, 1_000_000), pairs + WARM_UP_PAIRS);
        GroupSpeed speed = new GroupSpeed(pairs, keys);
        Distribution distribution = Distribution.ofSystemProperty();
        try (GroupWorkers without = new GroupWorkers(distribution)) {
            if (runs.test("--blocked") || runs.test("--keys")) {
                try (GroupWorkers with = new GroupWorkers(distribution)) {
                    if (runs.test("--blocked")) {
                        speed.behindBlockedKey(with, without, argument(args, 1, 5_000_000));
                    }
                    if (runs.test("--keys")) {
                        speed.withManyKeys(with, without, keys);
                    }
                    speed.failed |= !with.cluster().incidents().isEmpty();
                }
            }
            if (runs.test("--accounts")) {
                speed.whileNodesDie(without, argument(args, 3, 100));
            }
            if (runs.test("--rates")) {
                RATES.forEach(rate -> speed.atRate(without, rate, argument(args, 4, 24)));
            }
            speed.failed |= !without.cluster().incidents().isEmpty();
        } finally {
            System.out.print("\n" + speed.costs + "\n" + speed.rates + "\n");
            speed.notes.forEach(System.out::println);
        }
        System.exit(speed.failed ? 1 : 0);
    }

    private static int argument(String[] args, int index, int otherwise) {
        return Stream.of(args)
                .filter(argument -> !argument.startsWith("--"))
                .skip(index)
                .findFirst()
                .map(Integer::valueOf)
                .orElse(otherwise);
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

    // ---- a blocked key, and many keys

    private void behindBlockedKey(GroupWorkers with, GroupWorkers without, int behind) {
        QueueRef blocked = with.newQueue();
        QueueRef free = without.newQueue();
        PushOptions stuck = PushOptions.NONE.inGroup(Label.of("blocked"));
        with.client().push(blocked, List.of(Item.of(0)), stuck).join();
        with.client()
                .take(List.of(blocked), 1, Duration.ofMillis(Lease.MAX_MILLIS), Duration.ZERO)
                .join();
        long begun = System.nanoTime();
        for (int left = behind; left > 0; left -= QueueCommand.MAX_BATCH) {
            with.client()
                    .push(blocked, Collections.nCopies(Math.min(left, QueueCommand.MAX_BATCH), Item.of(left)), stuck)
                    .join();
        }
        double pushSeconds = (System.nanoTime() - begun) / 1e9;
        with.push(1, i -> push(blocked, i, true, i));
        note(
                "%,d items behind the blocked key were pushed in %.1f s; the first item of another key was done %.2f s after its push.",
                behind, pushSeconds, 1 / with.work(blocked, 1, Listener.NONE));

        compareWhenWarm(
                String.format(Locale.ROOT, "%,d items behind one blocked key", behind),
                () -> onOtherKeys(with, blocked),
                () -> onOtherKeys(without, free));
        with.client().destroy(blocked, false).join();
    }

    private double onOtherKeys(GroupWorkers workers, QueueRef queue) {
        workers.push(items, i -> push(queue, i, true, i % ACCOUNTS));
        return workers.work(queue, items, Listener.NONE);
    }

    private void withManyKeys(GroupWorkers with, GroupWorkers without, int keys) {
        QueueRef grouped = with.newQueue();
        QueueRef plain = without.newQueue();
        note(
                "Pushes a second, 1,000 in a transaction: %,.0f with a key each, %,.0f without groups.",
                with.push(keys, i -> push(grouped, i, true, i)), without.push(keys, i -> push(plain, i, false, i)));
        compareWhenWarm(
                String.format(Locale.ROOT, "%,d different keys", keys),
                () -> with.work(grouped, items, Listener.NONE),
                () -> without.work(plain, items, Listener.NONE));
        without.client().destroy(plain, false).join();
    }

    // ---- accounts, while nodes die

    private void whileNodesDie(GroupWorkers workers, int events) {
        compare(
                "groups for 1,000 accounts, nodes killed",
                Math.min(pairs, MOST_PAIRS_WITH_KILLS),
                () -> onAccounts(workers, events, true),
                () -> onAccounts(workers, events, false));
    }

    private double onAccounts(GroupWorkers workers, int events, boolean grouped) {
        QueueRef queue = workers.newQueue();
        int count = events * ACCOUNTS;
        workers.push(count, i -> push(queue, i, grouped, i % ACCOUNTS));
        Ledger ledger = new Ledger(count);
        AtomicBoolean working = new AtomicBoolean(true);
        CompletableFuture<Integer> kills = CompletableFuture.supplyAsync(() -> {
            int killed = 0;
            while (working.get()) {
                TestCluster cluster = workers.cluster();
                killAndRestart(
                        cluster,
                        killed++ % 2 == 0
                                ? cluster.awaitLeader()
                                : cluster.followers().get(0));
            }
            return killed;
        });
        double perSecond;
        try {
            perSecond = workers.work(queue, count, ledger);
        } finally {
            working.set(false);
        }
        long wrong = ledger.violations();
        failed |= grouped && wrong > 0;
        note(
                "%s groups: %,d events, %d kills; %,d events were lost, or taken before the previous one of their account was acknowledged.",
                grouped ? "With" : "Without", count, kills.join(), wrong);
        return perSecond;
    }

    private static void killAndRestart(TestCluster cluster, NodeId node) {
        cluster.kill(node);
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
    }

    /** Where in the log each event was taken and acknowledged. The events of an account are {@link #ACCOUNTS} apart. */
    private static final class Ledger implements Listener {
        private record Handled(Position taken, Position acknowledged) {}

        private final AtomicReferenceArray<Handled> events;

        Ledger(int count) {
            events = new AtomicReferenceArray<>(count);
        }

        @Override
        public void done(QueuedItem item, Position taken, Position acknowledged) {
            events.set(Item.asInt(item.body()).orElseThrow(), new Handled(taken, acknowledged));
        }

        /** As many items were done as there are events, so an event that came twice leaves another one missing. */
        long violations() {
            return IntStream.range(0, events.length())
                    .filter(i -> {
                        Handled event = events.get(i);
                        Handled previous = i < ACCOUNTS ? null : events.get(i - ACCOUNTS);
                        return event == null
                                || (previous != null && event.taken().compareTo(previous.acknowledged()) < 0);
                    })
                    .count();
        }
    }

    // ---- rates

    private void atRate(GroupWorkers workers, Rate rate, int seconds) {
        TestCluster cluster = workers.cluster();
        QueueRef queue = workers.newQueue();
        int count = rate.count() * seconds;
        workers.push(count, i -> push(queue, i, false, i));
        workers.client().configure(QueueCommand.Configure.pace(queue, rate, 0)).join();

        Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> killed = CompletableFuture.runAsync(
                () -> killAndRestart(cluster, cluster.awaitLeader()),
                CompletableFuture.delayedExecutor(seconds * 500L, TimeUnit.MILLISECONDS));
        double perSecond = workers.work(
                queue,
                count,
                (item, taken, acknowledged) -> deliveries.add(new Delivery(
                        item.holder()
                                .flatMap(QueuedItem.Holder::since)
                                .orElseThrow()
                                .toEpochMilli(),
                        taken.index())));
        killed.join();

        long[] millis = deliveries.stream().mapToLong(Delivery::millis).sorted().toArray();
        long windowMillis = Math.min(WINDOW_MILLIS, seconds * 500L);
        Spread counts = Spread.of(countsInWindows(millis, windowMillis), Integer::doubleValue);
        var indexes = deliveries.stream().mapToLong(Delivery::logIndex).summaryStatistics();
        long longestGap = IntStream.range(1, millis.length)
                .mapToLong(i -> millis[i] - millis[i - 1])
                .max()
                .orElse(0);
        rates.row(
                "%s | %.1f | %,d | %,.0f | %,.0f | %,d | %,.0f",
                rate,
                windowMillis / 1e3,
                rate.count() * windowMillis / 1_000 + rate.burst(),
                counts.max(),
                counts.min(),
                longestGap,
                (indexes.getMax() - indexes.getMin()) * perSecond / count);
    }

    /** @param millis the time of day by the leader's clock, so that a late answer moves no delivery into another window */
    private record Delivery(long millis, long logIndex) {}

    /** Returns the counts of the windows that begin with a delivery or just after one, and end before the last: the extremes are among them. */
    private static List<Integer> countsInWindows(long[] millis, long windowMillis) {
        List<Integer> counts = new ArrayList<>();
        for (int shift = 0; shift <= 1; shift++) {
            int from = 0;
            int to = 0;
            for (int i = 0; millis[i] + shift + windowMillis <= millis[millis.length - 1]; i++) {
                while (millis[from] < millis[i] + shift) {
                    from++;
                }
                while (millis[to] < millis[i] + shift + windowMillis) {
                    to++;
                }
                counts.add(to - from);
            }
        }
        return counts;
    }
}
