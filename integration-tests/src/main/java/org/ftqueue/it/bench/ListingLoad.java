package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;

/**
 * Measures how much one client that lists or searches a long queue without a pause slows 64 others, which push and pop in turn. Each
 * pair of measurements has one with that client and one without; which is first alternates.
 */
public final class ListingLoad {
    private static final int CLIENTS = 64;
    private static final double SETTLING_SECONDS = 0.5;

    private final LongQueue queue;
    private final FtqTarget others;
    private final double seconds;

    /** The others' pushes and pops, and the pages that the listing client got a second. */
    private record Measured(ClosedLoop.Figures others, double pagesPerSecond) {}

    private ListingLoad(LongQueue queue, FtqTarget others, double seconds) {
        this.queue = queue;
        this.others = others;
        this.seconds = seconds;
    }

    /**
     * Prints a table.
     *
     * @param args pairs, seconds a measurement, seconds of warm-up, items of the queue
     */
    public static void main(String[] args) throws InterruptedException {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 11;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 2;
        double warmUpSeconds = args.length > 2 ? Double.parseDouble(args[2]) : 12;
        int items = args.length > 3 ? Integer.parseInt(args[3]) : 10_000_000;
        try (FtqSystem system = new FtqSystem(Distribution.ofSystemProperty());
                FtqClient lister = system.client();
                FtqTarget others = system.connect(CLIENTS)) {
            LongQueue queue = LongQueue.fill(lister, items);
            ListingLoad warmUp = new ListingLoad(queue, others, warmUpSeconds / 2);
            warmUp.besideListing(ItemFilter.ALL);
            warmUp.besideListing(LongQueue.NO_MATCH);
            ListingLoad load = new ListingLoad(queue, others, seconds);
            Table table = new Table(String.format(
                    Locale.ROOT,
                    "one client, %,d items | its pages a second | rate of the others, median ratio | lowest | highest",
                    items));
            load.compare("lists", ItemFilter.ALL, pairs, table);
            load.compare("searches", LongQueue.NO_MATCH, pairs, table);
            System.out.print(table);
        }
        System.exit(0);
    }

    private void compare(String verb, ItemFilter filter, int pairs, Table table) throws InterruptedException {
        Runs without = new Runs();
        Runs with = new Runs();
        List<Double> ratios = new ArrayList<>();
        List<Double> pages = new ArrayList<>();
        for (int pair = 0; pair < pairs; pair++) {
            if (pair % 2 == 0) {
                without.add("alone", alone());
            }
            Measured beside = besideListing(filter);
            with.add("a client " + verb, beside.others());
            if (pair % 2 == 1) {
                without.add("alone", alone());
            }
            ratios.add(with.rates().get(pair) / without.rates().get(pair));
            pages.add(beside.pagesPerSecond());
        }
        Spread ratio = Spread.of(ratios);
        table.row(
                "%s | %.0f | **%.2f** | %.2f | %.2f",
                verb, Spread.of(pages).median(), ratio.median(), ratio.min(), ratio.max());
    }

    private ClosedLoop.Figures alone() throws InterruptedException {
        return ClosedLoop.run(
                slot -> others.push(slot).thenCompose(pushed -> others.pop(slot)), CLIENTS, SETTLING_SECONDS, seconds);
    }

    private Measured besideListing(ItemFilter filter) throws InterruptedException {
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Double> pagesPerSecond = CompletableFuture.supplyAsync(() -> listUntil(stop, filter));
        ClosedLoop.Figures figures = alone();
        stop.set(true);
        return new Measured(figures, pagesPerSecond.join());
    }

    /** Follows the cursors, begins again at the end, and returns the pages a second. */
    private double listUntil(AtomicBoolean stop, ItemFilter filter) {
        long from = System.nanoTime();
        long pages = 0;
        Optional<ItemPage.Cursor> next = Optional.empty();
        while (!stop.get()) {
            next = queue.page(filter, next).join().next();
            pages++;
        }
        return pages * 1e9 / (double) (System.nanoTime() - from);
    }
}
