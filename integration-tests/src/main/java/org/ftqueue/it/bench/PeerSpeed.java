package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.process.Distribution;

/**
 * Measures FTQueue beside the other systems that are installed. All run at once and take short turns, so that a machine whose speed
 * changes slows all alike. The order is reversed in every other round, since a system may still write when the next one has its turn.
 */
public final class PeerSpeed {
    private static final double TURN_SECONDS = 1;

    private final Map<String, MeasuredSystem> systems = new LinkedHashMap<>();
    private final Table table = new Table(
            "load | system | a second, median (min to max) | p50 ms | p99 ms | FTQueue's ratio, median (min to max)");
    private final boolean asService;
    private long failures;

    private PeerSpeed(boolean asService) {
        this.asService = asService;
    }

    /**
     * Prints a table, and exits with code 1 if an operation failed.
     *
     * @param args rounds for each load, rounds of warm-up for each load, flags
     */
    public static void main(String[] args) throws Exception {
        List<Double> numbers = Parts.numbers(args);
        int rounds = !numbers.isEmpty() ? numbers.get(0).intValue() : 5;
        int warmUpRounds = numbers.size() > 1 ? numbers.get(1).intValue() : 2;
        Predicate<String> runs = Parts.chosen(args, "--small", "--large", "--workers");
        Distribution distribution = Distribution.ofSystemProperty();
        PeerSpeed speed = new PeerSpeed(List.of(args).contains("--service"));
        Peer[] peers = speed.asService
                ? new Peer[] {Peer.RABBITMQ}
                : new Peer[] {Peer.RABBITMQ, Peer.KAFKA, Peer.NATS, Peer.ZOOKEEPER, Peer.ETCD};
        try {
            speed.systems.put(FtqSystem.NAME, new FtqSystem(distribution));
            Distribution.baseline().ifPresent(other -> speed.systems.put("baseline", new FtqSystem(other)));
            for (Peer peer : List.of(args).contains("--no-peers") ? List.<Peer>of() : Peer.installed(peers)) {
                speed.systems.put(peer.toString(), peer.start(distribution));
            }
            for (ItemLoad load : ItemLoad.ALL) {
                if (runs.test(load.part())) {
                    speed.report(load, speed.measure(load, warmUpRounds, rounds));
                }
            }
        } finally {
            System.out.print("\n" + speed.table);
            speed.systems.values().forEach(MeasuredSystem::close);
        }
        System.exit(speed.failures > 0 ? 1 : 0);
    }

    private Map<String, Runs> measure(ItemLoad load, int warmUpRounds, int rounds) throws Exception {
        List<Map.Entry<String, LoadTurns>> order = new ArrayList<>();
        Map<String, Runs> results = new LinkedHashMap<>();
        try {
            for (Map.Entry<String, MeasuredSystem> system : systems.entrySet()) {
                LoadTurns turns = new LoadTurns(system.getValue().connect(load.connections()), load);
                order.add(Map.entry(system.getKey(), turns));
                if (asService && system.getValue() instanceof FtqSystem ours) {
                    WarmUp.untilCompilersRest(load.name() + " | " + system.getKey(), turns, TURN_SECONDS, ours.pids());
                }
            }
            for (int round = -warmUpRounds; round < rounds; round++) {
                for (int place = 0; place < order.size(); place++) {
                    Map.Entry<String, LoadTurns> next = order.get(round % 2 == 0 ? place : order.size() - 1 - place);
                    if (next.getValue().isPossible()) {
                        ClosedLoop.Figures figures = next.getValue().run(TURN_SECONDS);
                        if (round >= 0) {
                            results.computeIfAbsent(next.getKey(), none -> new Runs())
                                    .add(load.name() + " | " + next.getKey(), figures);
                        }
                    }
                }
            }
        } finally {
            order.forEach(each -> each.getValue().close());
        }
        return results;
    }

    private void report(ItemLoad load, Map<String, Runs> results) {
        List<Double> ours = Objects.requireNonNull(results.get(FtqSystem.NAME)).rates();
        results.forEach((name, runs) -> {
            Spread ratio = Spread.of(IntStream.range(0, ours.size())
                    .mapToObj(round -> ours.get(round) / runs.rates().get(round))
                    .toList());
            table.row(
                    "%s | %s | %s | **%.2f** (%.2f to %.2f)",
                    load.name(), name, runs.cells(), ratio.median(), ratio.min(), ratio.max());
            failures += runs.failures();
        });
    }
}
