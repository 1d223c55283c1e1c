package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.internal.env.DaemonThreads;

/** Clients, each with a thread, that push or consume a given number of items of 1 KiB, in all queues in turn. Methods block. */
final class BacklogLoad implements AutoCloseable {
    static final int ITEM_BYTES = 1_024;

    /** Items that a short queue has at most; a heap of 256 MiB keeps them. */
    private static final int BURST = 8_000;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final BacklogSystem.Clients clients;
    private final Shape shape;
    private final int queues;
    private final ExecutorService threads;
    private final byte[] item = new byte[ITEM_BYTES];

    /** How many clients there are, and how many items each request has. */
    enum Shape {
        BATCHES("8 clients, 100 at once", 8, 100),
        SINGLE("64 clients, one at a time", 64, 1),
        ONE("one client", 1, 1);

        private final String title;
        private final int clients;
        private final int batch;

        Shape(String title, int clients, int batch) {
            this.title = title;
            this.clients = clients;
            this.batch = batch;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** Items a second. */
    record Rates(double push, double work, long items) {}

    private interface Request {
        void run(int connection, int queue) throws Exception;
    }

    BacklogLoad(BacklogSystem system, Shape shape, int queues) throws Exception {
        this.clients = system.connect(shape.clients, queues);
        this.shape = shape;
        this.queues = queues;
        this.threads = Executors.newFixedThreadPool(shape.clients, DaemonThreads.named("load"));
        new Random(1).nextBytes(item);
    }

    /** Pushes so many items, a multiple of the batch; returns the seconds. */
    double push(long items) throws Exception {
        return run(items, (connection, queue) -> clients.push(connection, queue, item, shape.batch));
    }

    /** Consumes so many items, a multiple of the batch; returns the seconds. See {@link BacklogSystem.Clients#work}. */
    double work(long items, boolean keep) throws Exception {
        double seconds = run(items, (connection, queue) -> {
            long end = System.nanoTime() + PATIENCE.toNanos();
            int left = shape.batch;
            while (left > 0) {
                if (System.nanoTime() - end > 0) {
                    throw new IllegalStateException(
                            "queue " + queue + " does not give the items that it has acknowledged");
                }
                left -= clients.work(connection, queue, left, keep);
            }
        });
        clients.endWork();
        return seconds;
    }

    /** Fills an empty queue a little and drains it, again and again for so many seconds. */
    Rates whileShort(double seconds) throws Exception {
        double pushing = 0;
        double working = 0;
        long items = 0;
        while (pushing + working < seconds) {
            pushing += push(BURST);
            working += work(BURST, false);
            items += BURST;
        }
        return new Rates(items / pushing, items / working, items);
    }

    private double run(long items, Request request) throws Exception {
        long requests = items / shape.batch;
        AtomicLong next = new AtomicLong();
        List<Future<Boolean>> running = new ArrayList<>();
        long from = System.nanoTime();
        for (int i = 0; i < shape.clients; i++) {
            int connection = i;
            running.add(threads.submit(() -> {
                try {
                    for (long turn = next.getAndIncrement(); turn < requests; turn = next.getAndIncrement()) {
                        request.run(connection, (int) (turn % queues));
                    }
                    return true;
                } finally {
                    // After a failure the others end, too.
                    next.set(requests);
                }
            }));
        }
        for (Future<Boolean> client : running) {
            client.get();
        }
        return (System.nanoTime() - from) / 1e9;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.close();
    }
}
