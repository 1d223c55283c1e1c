package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.bench.peer.RabbitJobs;
import org.ftqueue.it.process.Distribution;

/** Measures the time until a job starts on a nearly idle cluster. The systems run at once, and take turns with the same {@link Arrivals}. */
public final class OrdinaryDay {
    private static final RoundTrip ZONES = new RoundTrip(2);
    private static final int BACKLOG_ROUNDS = 3;

    /** Jobs a second. */
    private static final List<Integer> RATES = List.of(300, 100, 30);

    private final Predicate<String> workers;
    private final Predicate<String> rates;
    private final int rounds;
    private final double seconds;
    private final double warmUpSeconds;
    private final Table table = new Table(
            "round trip | workers | jobs a second | system | median ms | p99 ms | CPU ms a job | entries a job | cores busy % | FTQueue's median, p99, CPU");
    private final List<String> notes = new ArrayList<>();

    private OrdinaryDay(String[] args) {
        workers = Parts.chosen(args, "--java", "--python");
        rates = Parts.chosen(args, RATES.stream().map(OrdinaryDay::flag).toArray(String[]::new));
        List<Double> numbers = Parts.numbers(args);
        rounds = numbers.isEmpty() ? 4 : numbers.get(0).intValue();
        seconds = numbers.size() > 1 ? numbers.get(1) : 4;
        warmUpSeconds = numbers.size() > 2 ? numbers.get(2) : 240;
    }

    private static String flag(int rate) {
        return "--at-" + rate;
    }

    /** Prints a table. The arguments are rounds, seconds of a turn at the lower rate, seconds of warm-up, and flags. */
    public static void main(String[] args) throws Exception {
        OrdinaryDay day = new OrdinaryDay(args);
        Predicate<String> chosen = Parts.chosen(args, "--near", "--zones");
        boolean rabbit = !List.of(args).contains("--no-peers")
                && !Peer.installed(Peer.RABBITMQ).isEmpty();
        HostTime before = HostTime.now();
        if (chosen.test("--near")) {
            day.run(RoundTrip.NONE, rabbit);
        }
        if (chosen.test("--zones")) {
            day.run(ZONES, rabbit);
        }
        System.out.println("\n" + day.table + "\n" + String.join("\n", day.notes));
        System.out.printf(
                Locale.ROOT,
                "the host withheld %.1f %% of the CPU time%n",
                HostTime.now().percentWithheldSince(before));
        System.exit(0);
    }

    private void run(RoundTrip roundTrip, boolean rabbit) throws Exception {
        boolean linked = roundTrip.equals(ZONES);
        Map<String, JobSystem> systems = new LinkedHashMap<>();
        try {
            // RabbitMQ's start could cause an election.
            if (rabbit) {
                systems.put(Peer.RABBITMQ.toString(), new RabbitJobs(linked));
            }
            Distribution.baseline().ifPresent(other -> systems.put("baseline", new FtqJobs(other, linked)));
            JobSystem ours = new FtqJobs(Distribution.ofSystemProperty(), linked);
            systems.put(FtqSystem.NAME, ours);
            if (linked || workers.test("--java")) {
                compare(systems, roundTrip, false);
            }
            if (linked) {
                compareProducers(systems);
                for (int round = 0; round < BACKLOG_ROUNDS; round++) {
                    notes.add(String.format(
                            Locale.ROOT,
                            "workers that begin on a backlog: p99 is %.1f times the median",
                            BacklogStart.slowness(ours.servers())));
                }
            } else if (workers.test("--python")) {
                // Python's client would move to the leader's advertised address, and so behind a link.
                compare(systems, roundTrip, true);
            }
        } finally {
            systems.values().forEach(JobSystem::close);
        }
    }

    private void compare(Map<String, JobSystem> systems, RoundTrip roundTrip, boolean python) throws Exception {
        Map<String, Arrivals> loads = new LinkedHashMap<>();
        try {
            for (Map.Entry<String, JobSystem> each : systems.entrySet()) {
                Arrivals load = new Arrivals(each.getValue(), python);
                loads.put(each.getKey(), load);
                // Python's requests come in other combinations than Java's, for which the nodes compile again.
                boolean cold = each.getValue() instanceof FtqJobs;
                double share = load.warmUp(cold ? warmUpSeconds : 0);
                if (cold) {
                    notes.add(String.format(
                            Locale.ROOT,
                            "%s at %s: after the warm-up with %s, compilers took %.0f %% of the nodes' CPU time",
                            each.getKey(),
                            roundTrip,
                            python ? "Python" : "Java",
                            100 * share));
                }
                if (roundTrip.equals(ZONES)) {
                    roundTrip.applyTo(each.getValue().servers().links());
                }
            }
            String row = roundTrip + (python ? " | Python | " : " | Java | ");
            for (int rate : RATES) {
                double turnSeconds = rate < 100 ? seconds : seconds / 2;
                if (rates.test(flag(rate))) {
                    report(row + rate, inTurns(loads, (load, round) -> load.turn(rate, turnSeconds, round)));
                }
            }
        } finally {
            loads.values().forEach(Arrivals::close);
        }
    }

    private void compareProducers(Map<String, JobSystem> systems) throws Exception {
        Map<String, Function<byte[], CompletableFuture<?>>> producers = new LinkedHashMap<>();
        for (Map.Entry<String, JobSystem> each : systems.entrySet()) {
            producers.put(each.getKey(), each.getValue().producer("alone"));
        }
        byte[] item = new byte[1024];
        Map<String, List<Double>> rates = inTurns(
                producers,
                (push, round) -> ClosedLoop.run(slot -> push.apply(item), 1, 0.2, seconds / 2)
                        .operationsPerSecond());
        double ours = Spread.of(rates.getOrDefault(FtqSystem.NAME, List.of())).median();
        rates.forEach((name, its) -> notes.add(String.format(
                Locale.ROOT,
                "one producer at %s, %s: %s a second; FTQueue has %.2f of that",
                ZONES,
                name,
                Spread.of(its),
                ours / Spread.of(its).median())));
    }

    private interface Measurement<S, R> {
        R of(S subject, int round) throws Exception;
    }

    private <S, R> Map<String, List<R>> inTurns(Map<String, S> subjects, Measurement<S, R> measurement)
            throws Exception {
        Map<String, List<R>> results = new LinkedHashMap<>();
        List<Map.Entry<String, S>> order = new ArrayList<>(subjects.entrySet());
        for (int round = 0; round < rounds; round++) {
            Collections.reverse(order);
            for (Map.Entry<String, S> next : order) {
                results.computeIfAbsent(next.getKey(), none -> new ArrayList<>())
                        .add(measurement.of(next.getValue(), round));
            }
        }
        return results;
    }

    /** Quantiles over the jobs of all turns, and medians of the turns' costs. */
    private record Figures(double median, double p99, double cpuMillis, double entries, double percentBusy) {
        static Figures of(List<Arrivals.Turn> turns) {
            List<Double> waits = turns.stream()
                    .flatMap(turn -> turn.waits().stream())
                    .sorted()
                    .toList();
            return new Figures(
                    waits.get(waits.size() / 2),
                    waits.get(waits.size() * 99 / 100),
                    Spread.of(turns, Arrivals.Turn::cpuMillis).median(),
                    Spread.of(turns, Arrivals.Turn::entries).median(),
                    Spread.of(turns, Arrivals.Turn::percentBusy).median());
        }
    }

    private void report(String row, Map<String, List<Arrivals.Turn>> results) {
        Figures ours = Figures.of(results.getOrDefault(FtqSystem.NAME, List.of()));
        results.forEach((name, turns) -> {
            Figures its = Figures.of(turns);
            String entries = Double.isNaN(its.entries()) ? "" : String.format(Locale.ROOT, "%.2f", its.entries());
            table.row(
                    "%s | %s | %.2f | %.1f | %.2f | %s | %.0f | %.2f, %.2f, %.2f",
                    row,
                    name,
                    its.median(),
                    its.p99(),
                    its.cpuMillis(),
                    entries,
                    its.percentBusy(),
                    ours.median() / its.median(),
                    ours.p99() / its.p99(),
                    ours.cpuMillis() / its.cpuMillis());
        });
        System.out.println("measured: " + row);
    }
}
