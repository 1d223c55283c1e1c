package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Distribution;

/**
 * Compares FTQueue with other systems when the nodes are a round trip apart. Clients reach the leader without a delay. Each system is
 * started and warmed up once for each repetition, and the round trip changes while it runs. If a system fails, the others go on.
 */
public final class NetworkSpeed {
    private static final String ROUND_TRIPS = "--round-trips=";
    private static final int CLIENTS = 64;
    private static final double SETTLING_SECONDS = 0.5;

    /** For loads with megabytes in flight, under which one operation can take half a second. */
    private static final double LONG_SETTLING_SECONDS = 1;

    private static final Workload ONE = pushes(1, 1);
    private static final Workload MANY = pushes(1, CLIENTS);

    /** Takes the items that the load before it has pushed. */
    private static final Workload WORK = new Workload(
            "take and acknowledge 1 KiB, 64 workers",
            CLIENTS,
            CLIENTS,
            target -> target instanceof Target.Workers workers ? Optional.of(workers::work) : Optional.empty());

    /** Systems without leases have only the push and pop. */
    private static final List<Workload> SMALL = List.of(ONE, MANY, Workload.PUSH_AND_POP, pushes(1, 4096), WORK);

    /** 4,096 of these would be 1 GiB, the whole heap of a Java server. */
    private static final List<Workload> LARGE = List.of(pushes(256, 1), pushes(256, CLIENTS));

    private final List<RoundTrip> roundTrips;
    private final double seconds;
    private final double warmUpSeconds;
    private final Map<Row, Runs> results = new LinkedHashMap<>();

    /** The measured round trips in milliseconds, by the row of one client. */
    private final Map<Row, List<Double>> probes = new LinkedHashMap<>();

    private final List<String> problems = new ArrayList<>();

    private record Row(RoundTrip roundTrip, Workload load, String system) {
        @Override
        public String toString() {
            return roundTrip + " | " + load.name() + " | " + system;
        }
    }

    private NetworkSpeed(List<RoundTrip> roundTrips, double seconds, double warmUpSeconds) {
        this.roundTrips = roundTrips;
        this.seconds = seconds;
        this.warmUpSeconds = warmUpSeconds;
    }

    /**
     * Prints two tables, and exits with code 1 if a figure cannot be trusted.
     *
     * @param args repetitions, seconds a measurement, seconds of warm-up; {@code --round-trips=MS,MS}, {@code --no-peers}
     */
    public static void main(String[] args) {
        List<Double> numbers = Parts.numbers(args);
        int repetitions = numbers.isEmpty() ? 3 : numbers.get(0).intValue();
        NetworkSpeed speed = new NetworkSpeed(
                roundTrips(args), numbers.size() > 1 ? numbers.get(1) : 2, numbers.size() > 2 ? numbers.get(2) : 10);
        Map<String, Callable<LinkedSystem>> systems = systems(!List.of(args).contains("--no-peers"));
        for (int repetition = 1; repetition <= repetitions; repetition++) {
            systems.forEach(speed::run);
        }
        List<String> names = List.copyOf(systems.keySet());
        System.out.print("\n" + speed.rates(names) + "\n" + speed.latencies(names));
        speed.problems.forEach(System.out::println);
        System.exit(speed.problems.isEmpty() ? 0 : 1);
    }

    private static List<RoundTrip> roundTrips(String[] args) {
        String list = Stream.of(args)
                .filter(argument -> argument.startsWith(ROUND_TRIPS))
                .map(argument -> argument.substring(ROUND_TRIPS.length()))
                .findFirst()
                .orElse("1,10");
        return Stream.of(list.split(",", -1))
                .map(millis -> new RoundTrip(Double.parseDouble(millis)))
                .distinct()
                .toList();
    }

    private static Map<String, Callable<LinkedSystem>> systems(boolean peers) {
        Distribution distribution = Distribution.ofSystemProperty();
        ClusterSpec linked = ClusterSpec.ofThree().with(Own.LINKS);
        Map<String, Callable<LinkedSystem>> systems = new LinkedHashMap<>();
        systems.put(FtqSystem.NAME, () -> new FtqSystem(distribution, linked));
        Distribution.baseline().ifPresent(baseline -> systems.put("baseline", () -> new FtqSystem(baseline, linked)));
        for (Peer peer : peers ? Peer.installed(Peer.ZOOKEEPER, Peer.ETCD, Peer.RABBITMQ) : List.<Peer>of()) {
            systems.put(peer.toString(), () -> peer.startLinked(distribution));
        }
        return systems;
    }

    private static Workload pushes(int kibibytes, int inFlight) {
        byte[] item = new byte[kibibytes << 10];
        new Random(1).nextBytes(item);
        return new Workload(
                "push " + kibibytes + " KiB, " + BacklogTable.number(inFlight, 0) + " in flight",
                Math.min(inFlight, CLIENTS),
                inFlight,
                target -> Optional.of(slot -> ((Target.OfItems) target).push(slot, item)));
    }

    private void run(String name, Callable<LinkedSystem> start) {
        try (LinkedSystem system = start.call()) {
            try (Target.Purgeable target = system.connectTo(system.leader(), CLIENTS)) {
                for (Workload load : SMALL) {
                    measure(target, load, warmUpSeconds / SMALL.size(), 0);
                }
            }
            // Large items come last, because the disks stay busy after them.
            for (List<Workload> loads : List.of(SMALL, LARGE)) {
                for (RoundTrip roundTrip : roundTrips) {
                    measure(name, system, roundTrip, loads);
                }
            }
        } catch (Exception e) {
            report(name + " failed: " + e);
        }
    }

    private void measure(String name, LinkedSystem system, RoundTrip roundTrip, List<Workload> loads) throws Exception {
        int leader = system.leader();
        try (Target.Purgeable target = system.connectTo(leader, CLIENTS)) {
            roundTrip.applyTo(system.links());
            if (loads.contains(ONE)) {
                probes.computeIfAbsent(new Row(roundTrip, ONE, name), none -> new ArrayList<>())
                        .add(RoundTrip.measure(system.links()));
            }
            for (Workload load : loads) {
                boolean heavy = load.outstanding() > CLIENTS || LARGE.contains(load);
                measure(target, load, heavy ? LONG_SETTLING_SECONDS : SETTLING_SECONDS, seconds)
                        .ifPresent(figures -> count(new Row(roundTrip, load, name), figures));
            }
            // Some clients open and close their sessions one after the other.
            RoundTrip.NONE.applyTo(system.links());
        }
        if (system.leader() != leader) {
            report(name + " changed its leader at " + roundTrip + ", so its clients used a follower for a while");
        }
    }

    /** Returns nothing if the system has no such operation. */
    private static Optional<ClosedLoop.Figures> measure(
            Target.Purgeable target, Workload load, double settlingSeconds, double seconds) throws Exception {
        Optional<IntFunction<CompletableFuture<?>>> operation = load.operation().apply(target);
        if (operation.isEmpty()) {
            return Optional.empty();
        }
        if (!load.equals(WORK)) {
            target.purge();
        }
        return Optional.of(ClosedLoop.run(operation.get(), load.outstanding(), settlingSeconds, seconds));
    }

    private void count(Row row, ClosedLoop.Figures figures) {
        results.computeIfAbsent(row, none -> new Runs()).add(row.toString(), figures);
        if (figures.failures() > 0) {
            report(row + ": " + figures.failures() + " operations failed");
        }
    }

    /** Prints a problem now, and again below the tables. */
    private void report(String problem) {
        System.out.println(problem);
        problems.add(problem);
    }

    private Table rates(List<String> systems) {
        Table table =
                new Table("round trip | load | system | a second, median (min to max) | p50 ms | p99 ms | FTQueue is");
        for (RoundTrip roundTrip : roundTrips) {
            for (Workload load : Stream.concat(SMALL.stream(), LARGE.stream()).toList()) {
                Runs ours = results.get(new Row(roundTrip, load, FtqSystem.NAME));
                for (String system : systems) {
                    Row row = new Row(roundTrip, load, system);
                    Runs runs = results.get(row);
                    if (runs != null) {
                        table.row("%s | %s | %s", row, runs.cells(), ours == null ? "" : runs.beside(ours));
                    }
                }
            }
        }
        return table;
    }

    private Table latencies(List<String> systems) {
        Table table = new Table(
                "round trip | system | measured round trip, ms | p50 ms, 1 client | p50 ms, 64 clients | 64 against 1");
        for (RoundTrip roundTrip : roundTrips) {
            for (String system : systems) {
                Row row = new Row(roundTrip, ONE, system);
                Runs one = results.get(row);
                Runs many = results.get(new Row(roundTrip, MANY, system));
                if (one != null && many != null) {
                    table.row(
                            "%s | %s | %.2f | %.2f | %.2f | **%.2f**",
                            roundTrip,
                            system,
                            Spread.of(probes.getOrDefault(row, List.of())).median(),
                            one.p50Micros() / 1e3,
                            many.p50Micros() / 1e3,
                            many.p50Micros() / one.p50Micros());
                }
            }
        }
        return table;
    }
}
