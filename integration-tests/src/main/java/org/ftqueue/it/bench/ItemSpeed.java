package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Distribution;

/**
 * Items of the size that programs have, beside other systems, and what each writes to its disks for them. Every measurement has servers
 * of its own: what the one before left would be written with it.
 */
public final class ItemSpeed {
    private static final int NODES = 3;
    private static final int CLIENTS = 64;
    private static final int KIBIBYTE = 1 << 10;
    private static final double WARM_UP_SECONDS = 4;

    private static final List<Load> LOADS = List.of(
            new Load("1 KiB", KIBIBYTE, 1, false),
            new Load("16 KiB", 16 * KIBIBYTE, 1, false),
            new Load("256 KiB", 256 * KIBIBYTE, 1, false),
            new Load("100 of 1 KiB at once", KIBIBYTE, 100, false),
            new Load("1 KiB, taken and acknowledged", KIBIBYTE, 1, true),
            new Load("16 KiB, taken and acknowledged", 16 * KIBIBYTE, 1, true));

    private final double seconds;

    /** By load, then by system. */
    private final Map<String, Map<String, Runs>> rates = new LinkedHashMap<>();

    private final Map<String, Map<String, List<Double>>> written = new LinkedHashMap<>();

    /** @param worked whether items that are there are taken and acknowledged, one by one, instead of pushed */
    private record Load(String name, int itemBytes, int count, boolean worked) {}

    private ItemSpeed(double seconds) {
        this.seconds = seconds;
    }

    /** @param args repetitions, seconds a measurement */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        ItemSpeed speed = new ItemSpeed(args.length > 1 ? Double.parseDouble(args[1]) : 3);
        Map<String, Callable<MeasuredSystem>> systems = systems(Distribution.ofSystemProperty());
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            for (Load load : LOADS) {
                for (String name : systems.keySet()) {
                    try (MeasuredSystem running = systems.get(name).call()) {
                        speed.measure(name, running, load);
                    }
                }
            }
        }
        System.out.print("\n" + speed.table());
        System.exit(0);
    }

    private static Map<String, Callable<MeasuredSystem>> systems(Distribution distribution) {
        Map<String, Callable<MeasuredSystem>> systems = new LinkedHashMap<>();
        systems.put(FtqSystem.NAME, () -> new FtqSystem(distribution));
        systems.put(
                FtqSystem.NAME + " over TLS",
                () -> new FtqSystem(distribution, ClusterSpec.ofThree().with(Own.CERTIFICATE)));
        for (Peer peer : Peer.installed(Peer.ZOOKEEPER, Peer.ETCD, Peer.RABBITMQ, Peer.NATS)) {
            systems.put(peer.toString(), () -> peer.start(distribution));
        }
        return systems;
    }

    private void measure(String name, MeasuredSystem system, Load load) throws Exception {
        byte[] item = new byte[load.itemBytes()];
        new Random(1).nextBytes(item);
        try (Target target = system.connect(CLIENTS)) {
            if (load.worked() && !(target instanceof Target.Workers)) {
                return;
            }
            Target.OfItems items = (Target.OfItems) target;
            IntFunction<CompletableFuture<?>> push = slot -> items.push(slot, item, load.count());
            ClosedLoop.run(push, CLIENTS, WARM_UP_SECONDS, 0);
            if (load.worked()) {
                // Items for all that follows, and no more than a small heap has room for.
                ClosedLoop.run(push, CLIENTS, WARM_UP_SECONDS + seconds, 0);
                Target.Workers workers = (Target.Workers) target;
                count(name, load, ClosedLoop.run(workers::work, CLIENTS, 1, seconds));
                return;
            }
            LongAdder pushed = new LongAdder();
            long before = ServerProcesses.writtenBytes();
            count(name, load, ClosedLoop.run(slot -> push.apply(slot).thenRun(pushed::increment), CLIENTS, 0, seconds));
            double ofItems = (double) pushed.sum() * load.count() * load.itemBytes() * NODES;
            written.computeIfAbsent(load.name(), none -> new LinkedHashMap<>())
                    .computeIfAbsent(name, none -> new ArrayList<>())
                    .add((ServerProcesses.writtenBytes() - before) / ofItems);
        }
    }

    private void count(String name, Load load, ClosedLoop.Figures figures) {
        rates.computeIfAbsent(load.name(), none -> new LinkedHashMap<>())
                .computeIfAbsent(name, none -> new Runs())
                .add(load.name() + " | " + name, figures);
    }

    private Table table() {
        Table table = new Table("items | system | a second, median (min to max) | p50 ms | p99 ms | FTQueue is"
                + " | bytes written for one of an item");
        rates.forEach((load, systems) -> systems.forEach((system, runs) -> table.row(
                "%s | %s | %s | **%.2f** of it | %s",
                load,
                system,
                runs.cells(),
                systems.get(FtqSystem.NAME).rate() / runs.rate(),
                writtenBy(load, system))));
        return table;
    }

    private String writtenBy(String load, String system) {
        List<Double> ratios = written.getOrDefault(load, Map.of()).get(system);
        return ratios == null
                ? ""
                : String.format(Locale.ROOT, "%.2f", Spread.of(ratios).median());
    }
}
