package org.ftqueue.it.bench;

import static org.ftqueue.it.bench.BacklogTable.number;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.it.bench.BacklogLoad.Rates;
import org.ftqueue.it.bench.BacklogLoad.Shape;

/** One backlog in a new system, from its fill to the end of its drain. Used once; methods block. */
final class BacklogRun {
    private static final int MANY_QUEUES = 1_000;
    private static final int BATCH = 100;
    private static final long MOST_SINGLE_ITEMS = 200_000;
    private static final int FREED_SECONDS = 60;
    private static final Duration START = Duration.ofMinutes(30);

    private final BacklogSystem system;
    private final BacklogTable.Column column;
    private final long items;
    private long peakBytes;

    BacklogRun(BacklogSystem system, BacklogTable.Column column, double megabytes) {
        this.system = system;
        this.column = column;
        this.items = Math.max(10, (long) (megabytes * 1e6 / BacklogLoad.ITEM_BYTES / BATCH)) * BATCH;
    }

    /**
     * Measures one long queue against the same queue while it is short. Single items are the last to be pushed, and are consumed
     * when half of the backlog is left, since the restart has made the nodes cold.
     *
     * @param seconds for each rate of the short queue, after twice as much warm-up
     */
    void oneQueue(double seconds) throws Exception {
        system.create(1);
        double emptyStart = restart();
        column.put("restart when empty, s", number(emptyStart, 1));
        Rates batches = whileShort(Shape.BATCHES, seconds);
        Rates single = whileShort(Shape.SINGLE, seconds);
        long singleItems = Math.min(MOST_SINGLE_ITEMS, items / 10 / BATCH * BATCH);
        long inBatches = items - singleItems;

        long written = ServerProcesses.writtenBytes();
        rate("fill, " + Shape.BATCHES, inBatches / push(Shape.BATCHES, 1, inBatches), batches.push());
        rate("fill, " + Shape.SINGLE, singleItems / push(Shape.SINGLE, 1, singleItems), single.push());
        column.put("fill, bytes written for one of an item", number(writtenSince(written, items), 2));
        column.put("one queue, MB on a node's disk when full", megabytes(diskBytes()));

        double fullStart = restart();
        column.put(
                "restart when full, s (more than empty)",
                number(fullStart, 1) + " (" + number(fullStart - emptyStart, 1) + ")");
        if (system instanceof FtqBacklog ours) {
            peakBytes = Math.max(peakBytes, new NewNode(ours, column).measure());
        }

        long half = inBatches / 2 / BATCH * BATCH;
        double draining = work(Shape.BATCHES, 1, half, false);
        rate("drain, " + Shape.SINGLE, singleItems / work(Shape.SINGLE, 1, singleItems, false), single.work());
        draining += work(Shape.BATCHES, 1, inBatches - half, false);
        rate("drain, " + Shape.BATCHES, inBatches / draining, batches.work());
        conclude("one queue");
    }

    /** Measures a backlog in a thousand queues, which are filled and drained in turn. */
    void manyQueues() throws Exception {
        String name = "1,000 queues";
        system.create(MANY_QUEUES);
        column.put(name + ", fill in batches, a second", number(items / push(Shape.BATCHES, MANY_QUEUES, items), 0));
        column.put(name + ", MB on a node's disk when full", megabytes(diskBytes()));
        column.put(
                name + ", drain in batches, a second",
                number(items / work(Shape.BATCHES, MANY_QUEUES, items, false), 0));
        conclude(name);
    }

    /** Measures the disk after a drain that leaves one item in a hundred leased or dead. */
    void someKept() throws Exception {
        String name = "1 in 100 kept";
        system.create(1);
        push(Shape.BATCHES, 1, items);
        column.put(name + ", MB on a node's disk when full", megabytes(diskBytes()));
        work(Shape.BATCHES, 1, items, true);
        conclude(name);
    }

    /** Returns the bytes that have reached the disk since, for one byte of these items on each node. */
    static double writtenSince(long before, long items) throws IOException, InterruptedException {
        return (ServerProcesses.writtenBytes() - before) / (3.0 * items * BacklogLoad.ITEM_BYTES);
    }

    private Rates whileShort(Shape shape, double seconds) throws Exception {
        try (BacklogLoad load = new BacklogLoad(system, shape, 1)) {
            load.whileShort(2 * seconds);
            Rates rates = load.whileShort(seconds);
            column.put("short queue, " + shape + ", pushed a second", number(rates.push(), 0));
            column.put("short queue, " + shape + ", consumed a second", number(rates.work(), 0));
            return rates;
        }
    }

    private double push(Shape shape, int queues, long count) throws Exception {
        try (BacklogLoad load = new BacklogLoad(system, shape, queues)) {
            return load.push(count);
        }
    }

    private double work(Shape shape, int queues, long count, boolean keep) throws Exception {
        try (BacklogLoad load = new BacklogLoad(system, shape, queues)) {
            return load.work(count, keep);
        }
    }

    private void rate(String row, double rate, double whileShort) {
        column.put(row + ", a second (of short)", number(rate, 0) + " (" + number(rate / whileShort, 2) + ")");
    }

    /** Returns the seconds from the start of all nodes until an item was pushed and one was consumed. */
    private double restart() throws Exception {
        notePeak();
        system.kill();
        long from = System.nanoTime();
        system.restart();
        Awaitility.await("a client to be served")
                .atMost(START)
                .pollInSameThread()
                .ignoreExceptions()
                .until(() -> {
                    try (BacklogLoad load = new BacklogLoad(system, Shape.ONE, 1)) {
                        load.push(1);
                        load.work(1, false);
                        return true;
                    }
                });
        double seconds = (System.nanoTime() - from) / 1e9;
        // A majority serves before the last node listens, and the next load connects to each.
        Awaitility.await("all nodes to accept clients")
                .atMost(START)
                .pollInSameThread()
                .ignoreExceptions()
                .until(() -> {
                    system.connect(system.directories().size(), 1).close();
                    return true;
                });
        return seconds;
    }

    private void conclude(String name) throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(FREED_SECONDS);
        column.put(name + ", MB on a node's disk a minute after the drain", megabytes(diskBytes()));
        notePeak();
        column.put(name + ", peak resident MB of a node", megabytes(peakBytes));
    }

    private void notePeak() throws IOException {
        for (ProcessHandle process : system.processes()) {
            peakBytes = Math.max(peakBytes, ServerProcesses.peakResidentBytes(process.pid()));
        }
    }

    /** Of the node that has most. */
    private long diskBytes() {
        return system.directories().stream()
                .map(Path::toFile)
                .mapToLong(BacklogRun::length)
                .max()
                .orElse(0);
    }

    /** Files that vanish meanwhile count as empty. */
    private static long length(File file) {
        File[] inside = file.listFiles();
        long bytes = inside == null ? file.length() : 0;
        for (int i = 0; inside != null && i < inside.length; i++) {
            bytes += length(inside[i]);
        }
        return bytes;
    }

    private static String megabytes(long bytes) {
        return number(bytes / 1e6, 0);
    }
}
