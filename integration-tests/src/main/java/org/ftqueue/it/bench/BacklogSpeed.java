package org.ftqueue.it.bench;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;

/** 64 workers at queues that hold millions of items, ready and delayed, beside a cluster that holds few, in turn. */
public final class BacklogSpeed {
    private static final int WORKERS = 64;
    private static final int MOST_A_SECOND = 20_000;
    private static final int READY = 10_000_000;
    private static final int DELAYED = 1_000_000;

    private BacklogSpeed() {}

    /** @param args pairs, seconds a measurement, seconds of warm-up */
    public static void main(String[] args) throws Exception {
        int pairs = args.length > 0 ? Integer.parseInt(args[0]) : 10;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 3;
        double warmUpSeconds = args.length > 2 ? Double.parseDouble(args[2]) : 12;
        Distribution distribution = Distribution.ofSystemProperty();
        try (FtqSystem few = new FtqSystem(distribution);
                FtqSystem many = new FtqSystem(distribution);
                FtqTarget atFew = few.connect(WORKERS);
                FtqTarget atMany = many.connect(WORKERS)) {
            // Whole batches, so the last round of the queues may be incomplete.
            int forWorkers = (int) (MOST_A_SECOND * (warmUpSeconds + pairs * (1 + seconds)))
                    + atFew.queues().size() * QueueCommand.MAX_BATCH;
            fill(few, atFew.queues(), forWorkers, PushOptions.NONE);
            fill(many, atMany.queues(), forWorkers + READY, PushOptions.NONE);
            fill(many, atMany.queues(), DELAYED, PushOptions.NONE.delayedBy(PushOptions.MAX_MILLIS));
            for (FtqTarget target : List.of(atFew, atMany)) {
                ClosedLoop.run(target::work, WORKERS, warmUpSeconds, 0);
            }
            Runs without = new Runs();
            Runs with = new Runs();
            for (int pair = 0; pair < pairs; pair++) {
                without.add("few items", ClosedLoop.run(atFew::work, WORKERS, 1, seconds));
                with.add("many items", ClosedLoop.run(atMany::work, WORKERS, 1, seconds));
            }
            System.out.printf(
                    Locale.ROOT,
                    "| 64 workers, 10,000,000 items ready and 1,000,000 delayed | %s | **%.2f** of %s with few items |%n",
                    with.cells(),
                    with.rate() / without.rate(),
                    without.cells());
        }
        System.exit(0);
    }

    /** The queues together get so many items. */
    private static void fill(FtqSystem system, List<QueueRef> queues, int items, PushOptions options) {
        List<byte[]> batch = Collections.nCopies(QueueCommand.MAX_BATCH, new byte[16]);
        try (FtqClient client = system.client()) {
            for (int pushed = 0; pushed < items; pushed += QueueCommand.MAX_BATCH) {
                client.push(queues.get(pushed / QueueCommand.MAX_BATCH % queues.size()), batch, options)
                        .join();
            }
        }
    }
}
