package org.ftqueue.it.bench;

import static org.ftqueue.it.bench.BacklogTable.number;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.ftqueue.it.bench.peer.NatsBacklog;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.bench.peer.RabbitBacklog;
import org.ftqueue.it.process.Distribution;

/**
 * Backlogs that are far larger than the heap, beside RabbitMQ and NATS. Each backlog has servers of its own, which are deleted
 * before the next ones start. A run that fails says so in the table, and the others go on.
 */
public final class DiskBacklog {
    private static final String NO_PEERS = "--no-peers";

    /** What the files of three nodes, a fourth one and their logs take, for one byte of items. */
    private static final double DISK_FOR_A_BYTE = 5;

    private final BacklogTable table = new BacklogTable();
    private boolean failed;

    private interface Measurement {
        void of(BacklogSystem system, BacklogTable.Column column) throws Exception;
    }

    private DiskBacklog() {}

    /** Runs it with the megabytes in one queue, in a thousand, and of the drain that keeps items, and the seconds for a rate. */
    public static void main(String[] args) throws Exception {
        List<Double> numbers = Parts.numbers(args);
        double one = numbers.isEmpty() ? 10_000 : numbers.get(0);
        double many = numbers.size() > 1 ? numbers.get(1) : 0.3 * one;
        double kept = numbers.size() > 2 ? numbers.get(2) : 0.1 * one;
        double seconds = numbers.size() > 3 ? numbers.get(3) : 8;
        requireDisk(Math.max(one, Math.max(many, kept)));

        Distribution distribution = Distribution.ofSystemProperty();
        DiskBacklog bench = new DiskBacklog();
        systems(distribution, !List.of(args).contains(NO_PEERS)).forEach((name, start) -> {
            bench.run(
                    name,
                    "one queue",
                    start,
                    (system, column) -> new BacklogRun(system, column, one).oneQueue(seconds));
            if (many > 0) {
                bench.run(
                        name,
                        "1,000 queues",
                        start,
                        (system, column) -> new BacklogRun(system, column, many).manyQueues());
            }
            if (kept > 0) {
                bench.run(
                        name,
                        "1 in 100 kept",
                        start,
                        (system, column) -> new BacklogRun(system, column, kept).someKept());
            }
        });
        System.out.print("\n" + bench.table);
        System.exit(bench.failed ? 1 : 0);
    }

    private static void requireDisk(double megabytes) {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        double free = directory.toFile().getUsableSpace() / 1e6;
        if (free < DISK_FOR_A_BYTE * megabytes) {
            System.err.println(number(megabytes, 0) + " MB of items need " + number(DISK_FOR_A_BYTE * megabytes, 0)
                    + " MB in " + directory + ", which has " + number(free, 0));
            System.exit(2);
        }
    }

    private static Map<String, Callable<BacklogSystem>> systems(Distribution distribution, boolean peers) {
        Map<String, Callable<BacklogSystem>> systems = new LinkedHashMap<>();
        systems.put(FtqSystem.NAME, () -> new FtqBacklog(distribution, FtqBacklog.SPEC));
        for (Peer peer : peers ? Peer.installed(Peer.RABBITMQ, Peer.NATS) : List.<Peer>of()) {
            systems.put(peer.toString(), peer == Peer.RABBITMQ ? RabbitBacklog::new : NatsBacklog::new);
        }
        return systems;
    }

    private void run(String name, String what, Callable<BacklogSystem> start, Measurement measurement) {
        BacklogTable.Column column = table.of(name);
        try (BacklogSystem system = start.call()) {
            measurement.of(system, column);
        } catch (Exception e) {
            failed = true;
            column.put(what + ", failure", e.toString().lines().findFirst().orElse(""));
        }
    }
}
