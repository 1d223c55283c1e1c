package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;

/** Measures how long a client waits for a page of 100 items from the head, the middle and the end of a long queue, in turn. */
public final class PageTimes {
    private static final int WARM_UP_ROUNDS = 20;

    /** A node paces listings that follow each other at once; {@link ListingLoad} measures that. */
    private static final int PAUSE_MILLIS = 50;

    private PageTimes() {}

    /**
     * Prints a table.
     *
     * @param args pages from each place, items of the queue
     */
    public static void main(String[] args) throws InterruptedException {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 100;
        int items = args.length > 1 ? Integer.parseInt(args[1]) : 10_000_000;
        try (FtqSystem system = new FtqSystem(Distribution.ofSystemProperty());
                FtqClient client = system.client()) {
            LongQueue queue = LongQueue.fill(client, items);
            int last = items - LongQueue.PAGE;
            List<Place> places = List.of(new Place("head", 0), new Place("middle", last / 2), new Place("end", last));
            measure(queue, places, WARM_UP_ROUNDS);
            Table table = new Table(String.format(
                    Locale.ROOT, "%d of %,d items, from the | median ms | worst ms", LongQueue.PAGE, items));
            measure(queue, places, rounds).forEach((place, millis) -> {
                Spread spread = Spread.of(millis);
                table.row("%s | %.1f | %.1f", place.name(), spread.median(), spread.max());
            });
            System.out.print(table);
        }
        System.exit(0);
    }

    private record Place(String name, long number) {}

    private static Map<Place, List<Double>> measure(LongQueue queue, List<Place> places, int rounds)
            throws InterruptedException {
        Map<Place, List<Double>> millis = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Place place : places) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                millis.computeIfAbsent(place, unused -> new ArrayList<>()).add(pageMillis(queue, place.number()));
            }
        }
        return millis;
    }

    private static double pageMillis(LongQueue queue, long number) {
        long from = System.nanoTime();
        ItemPage page = queue.page(ItemFilter.ALL, queue.at(number)).join();
        double millis = (System.nanoTime() - from) / 1e6;
        if (page.items().size() != LongQueue.PAGE || page.items().get(0).id().number() != number) {
            throw new IllegalStateException("the page at item " + number + " is short, or begins with another item");
        }
        return millis;
    }
}
