package org.ftqueue.it.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.bench.peer.ElasticMq;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** The SQS port of three nodes beside one ElasticMQ with the same JVM options, in turn; and the memory that waiting long polls take. */
public final class SqsSpeed {
    private static final int CLIENTS = 64;
    private static final int POLLS_AT_A_TIME = 500;
    private static final int SETTLE_SECONDS = 5;
    private static final double RESTING_SHARE = 0.05;

    /** By load, and then by system. */
    private final Map<String, Map<String, List<Sample>>> samples = new LinkedHashMap<>();

    private record Contender(String name, Supplier<List<NodeAddress>> ports, List<ProcessHandle> servers) {}

    private record Sample(double messagesPerSecond, double serverCpuMicros, double clientCpuMicros) {}

    private SqsSpeed() {}

    /** Takes the repetitions, the seconds of sends in each, the most rounds of warm-up and the number of long polls. */
    public static void main(String[] args) throws Exception {
        int repetitions = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 1.5;
        int warmUpRounds = args.length > 2 ? Integer.parseInt(args[2]) : 40;
        int polls = args.length > 3 ? Integer.parseInt(args[3]) : 10_000;
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        Distribution distribution = Distribution.ofSystemProperty();
        try (TestCluster cluster =
                        TestCluster.start(distribution, ClusterSpec.ofThree().with(ClusterSpec.Own.SQS_PORT));
                ElasticMq elasticMq = new ElasticMq(distribution.nodeJvmOptions())) {
            cluster.heal();
            // First, because a heap that has grown under load would hide the polls from the resident memory.
            measurePolls(cluster, polls);
            List<ProcessHandle> nodes = cluster.nodes().stream()
                    .map(node -> ProcessHandle.of(cluster.pid(node)).orElseThrow())
                    .toList();
            List<Contender> systems = List.of(
                    new Contender("FTQueue, leader", () -> List.of(cluster.sqsAddress(cluster.awaitLeader())), nodes),
                    new Contender(
                            "FTQueue, all nodes",
                            () -> cluster.nodes().stream()
                                    .map(cluster::sqsAddress)
                                    .toList(),
                            nodes),
                    new Contender("ElasticMQ", () -> List.of(elasticMq.address()), elasticMq.processes()));
            System.out.println("warm-up");
            warmUp(systems.subList(0, 2), warmUpRounds, seconds);
            warmUp(systems.subList(2, 3), 2 * warmUpRounds, seconds);
            System.out.println("measurement");
            SqsSpeed speed = new SqsSpeed();
            speed.run(systems, repetitions, seconds);
            speed.print();
        }
    }

    /** Runs the loads on systems with the same servers until their compilers rest, and prints the compilers' last share. */
    private static void warmUp(List<Contender> systems, int mostRounds, double seconds) throws IOException {
        List<Long> pids =
                systems.get(0).servers().stream().map(ProcessHandle::pid).toList();
        double share = 1;
        int rounds = 0;
        for (; rounds < mostRounds && share > RESTING_SHARE; rounds++) {
            CompilerTime before = CompilerTime.of(pids);
            new SqsSpeed().run(systems, 1, seconds);
            share = CompilerTime.of(pids).shareSince(before);
        }
        System.out.printf(
                Locale.ROOT,
                "%s: after %d rounds, the compilers take %.1f %% of the CPU time%n",
                systems.get(0).name(),
                rounds,
                100 * share);
    }

    private void run(List<Contender> systems, int rounds, double seconds) {
        for (int round = 0; round < rounds; round++) {
            for (int batch : List.of(1, 10)) {
                systems.forEach(system -> fillAndEmpty(system, batch, seconds));
            }
        }
    }

    private void fillAndEmpty(Contender system, int batch, double seconds) {
        try (SqsLoad load = new SqsLoad(system.ports().get(), CLIENTS)) {
            long sent = measure("send " + batch, system, () -> load.send(batch, seconds));
            long received = measure("receive and delete " + batch, system, () -> load.receiveAndDelete(batch));
            if (sent != received) {
                throw new IllegalStateException(
                        system.name() + " took " + sent + " messages and delivered " + received);
            }
        }
    }

    private long measure(String load, Contender system, LongSupplier work) {
        List<ProcessHandle> self = List.of(ProcessHandle.current());
        double serverMicros = cpuMicros(system.servers());
        double clientMicros = cpuMicros(self);
        long begun = System.nanoTime();
        long messages = work.getAsLong();
        Sample sample = new Sample(
                messages * 1e9 / (System.nanoTime() - begun),
                (cpuMicros(system.servers()) - serverMicros) / messages,
                (cpuMicros(self) - clientMicros) / messages);
        samples.computeIfAbsent(load, key -> new LinkedHashMap<>())
                .computeIfAbsent(system.name(), key -> new ArrayList<>())
                .add(sample);
        System.out.printf(Locale.ROOT, "%s | %s | %,.0f/s%n", load, system.name(), sample.messagesPerSecond());
        return messages;
    }

    private static double cpuMicros(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos() / 1e3)
                .sum();
    }

    private void print() {
        Table table = new Table("load | system | messages/s | server CPU, us/message | client CPU, us/message");
        samples.forEach((load, systems) -> systems.forEach((system, runs) -> table.row(
                "%s | %s | %s | %.0f | %.0f",
                load,
                system,
                Spread.of(runs, Sample::messagesPerSecond),
                Spread.of(runs, Sample::serverCpuMicros).median(),
                Spread.of(runs, Sample::clientCpuMicros).median())));
        System.out.print(table);
    }

    private static void measurePolls(TestCluster cluster, int count) throws IOException, InterruptedException {
        NodeId leader = cluster.awaitLeader();
        List<NodeAddress> port = List.of(cluster.sqsAddress(leader));
        try (SqsLoad warmUp = new SqsLoad(port, CLIENTS)) {
            warmUp.send(1, 1);
            warmUp.receiveAndDelete(1);
        }
        long pid = cluster.pid(leader);
        long heap = NodeMeter.liveHeapBytes(pid);
        long resident = ServerProcesses.residentBytes(pid);
        List<SqsLoad> loads = new ArrayList<>();
        List<CompletableFuture<String>> polls = new ArrayList<>();
        while (polls.size() < count) {
            SqsLoad load = new SqsLoad(port, Math.min(POLLS_AT_A_TIME, count - polls.size()));
            loads.add(load);
            polls.addAll(load.poll());
        }
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        System.out.printf(
                Locale.ROOT,
                "%.0f MB more live heap and %.0f MB more resident memory of the leader while %,d long polls wait%n",
                (NodeMeter.liveHeapBytes(pid) - heap) / 1e6,
                (ServerProcesses.residentBytes(pid) - resident) / 1e6,
                polls.stream().filter(poll -> !poll.isDone()).count());
        polls.forEach(poll -> poll.orTimeout(1, TimeUnit.MINUTES).join());
        loads.forEach(SqsLoad::close);
    }
}
