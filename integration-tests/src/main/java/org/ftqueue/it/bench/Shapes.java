package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;

/**
 * What pushes cost as the work changes its shape: more clients, larger items, more queues, a deep queue, more nodes. One thing at a
 * time is different from 64 clients that push 16 bytes each into one queue on three nodes.
 */
public final class Shapes {
    private static final Shape BASE = new Shape("64 clients, 16 bytes, 1 queue", 64, 16, 1);
    private static final List<Shape> SHAPES = List.of(
            BASE,
            new Shape("1 client", 1, 16, 1),
            new Shape("8 clients", 8, 16, 1),
            new Shape("512 clients", 512, 16, 1),
            new Shape("items of 1 KiB", 64, 1 << 10, 1),
            new Shape("items of 64 KiB", 64, 64 << 10, 1),
            new Shape("1,000 queues", 64, 16, 1_000));
    private static final Shape DEEP = new Shape("a queue of 10,000,000 items", 64, 16, 1);
    private static final Shape FIVE_NODES = new Shape("5 nodes", 64, 16, 1);
    private static final int DEPTH = 10_000_000;
    private static final int FILL_ITEMS = 1_000;
    private static final int FILL_OUTSTANDING = 32;
    private static final double SETTLE_SECONDS = 15;

    private final double seconds;
    private final double warmUpSeconds;
    private final Map<Shape, Runs> results = new LinkedHashMap<>();

    private record Shape(String name, int clients, int itemBytes, int queues) {}

    private Shapes(double seconds, double warmUpSeconds) {
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    /** @param args repetitions, seconds a measurement, seconds of load before the first */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        Shapes shapes = new Shapes(
                args.length > 1 ? Double.parseDouble(args[1]) : 3, args.length > 2 ? Double.parseDouble(args[2]) : 12);
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            try (FtqSystem cluster = new FtqSystem(Distribution.ofSystemProperty(), ClusterSpec.ofThree())) {
                shapes.warmUp(cluster);
                for (Shape shape : SHAPES) {
                    shapes.measure(cluster, shape);
                }
                fill(cluster);
                shapes.measure(cluster, DEEP);
            }
            try (FtqSystem cluster = new FtqSystem(Distribution.ofSystemProperty(), ClusterSpec.ofFive())) {
                shapes.warmUp(cluster);
                shapes.measure(cluster, FIVE_NODES);
            }
        }
        System.out.print("\n" + shapes.table());
        System.exit(0);
    }

    private void warmUp(FtqSystem cluster) throws InterruptedException {
        try (Target target = cluster.connect(BASE.clients())) {
            ClosedLoop.run(target::push, 16 * BASE.clients(), warmUpSeconds, 0);
        }
    }

    private void measure(FtqSystem cluster, Shape shape) throws InterruptedException {
        List<FtqClient> clients =
                Stream.generate(cluster::client).limit(shape.clients()).toList();
        List<QueueRef> queues = new ArrayList<>();
        for (int i = 0; i < shape.queues(); i++) {
            queues.add(QueueRef.of(clients.get(0).create(Label.of("queue " + i)).join()));
        }
        List<byte[]> items = List.of(new byte[shape.itemBytes()]);
        ClosedLoop.Figures figures = ClosedLoop.run(
                slot -> clients.get(slot).push(queues.get(slot % queues.size()), items), shape.clients(), 1, seconds);
        close(clients);
        results.computeIfAbsent(shape, none -> new Runs()).add(shape.name(), figures);
    }

    private static void close(List<FtqClient> clients) {
        CompletableFuture<?>[] closed =
                clients.stream().map(FtqClient::closeSession).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(closed).join();
        clients.forEach(FtqClient::close);
    }

    private static void fill(FtqSystem cluster) throws InterruptedException {
        try (FtqClient client = cluster.client()) {
            QueueRef queue = QueueRef.of(client.create(Label.of("queue 0")).join());
            List<byte[]> items = Collections.nCopies(FILL_ITEMS, new byte[BASE.itemBytes()]);
            Batches.run(DEPTH / FILL_ITEMS, FILL_OUTSTANDING, i -> client.push(queue, items));
            // The nodes write snapshots of it and throw their logs away, which is not what is measured.
            ClosedLoop.run(slot -> client.push(queue, items.subList(0, 1)), 1, SETTLE_SECONDS, 0);
        }
    }

    private Table table() {
        Table table = new Table("pushes | a second, median (min to max) | p50 ms | p99 ms | of the first");
        double base = results.get(BASE).rate();
        results.forEach(
                (shape, runs) -> table.row("%s | %s | **%.2f**", shape.name(), runs.cells(), runs.rate() / base));
        return table;
    }
}
