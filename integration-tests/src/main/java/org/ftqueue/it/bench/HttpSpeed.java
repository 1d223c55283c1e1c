package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.bench.peer.ForeignServers;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.TestCluster;

/**
 * Jobs and pushes over HTTP on one node, in turns with what Node.js applications use otherwise. A turn counts the CPU time of the
 * application, its server and our worker. Jobs are stored before their turn, and have empty handlers.
 */
public final class HttpSpeed {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueRef PUSHES = QueueRef.of(Label.of("pushes"));
    private static final int JOBS_A_PUSH = 1_000;

    private final TestCluster cluster;
    private final FtqClient client;
    private final ProcessHandle node;
    private final int rounds;
    private final int jobs;
    private final int warmUpRounds;
    private final Table costs = new Table("load | a second | CPU us for each, in all processes | in the application");
    private final Table ratios = new Table("CPU time of | to | median of the rounds | range");

    private interface Step {
        void run(int jobs) throws IOException;
    }

    private record Sample(double perSecond, double cpuMicros, double applicationMicros) {}

    /** {@code servers} count with their descendants. Only {@code turn} is measured. */
    private record Contender(
            String name, NodeApplication application, List<ProcessHandle> servers, Step prepare, Step turn) {
        static Contender peer(String name, NodeApplication application, List<ProcessHandle> servers) {
            return new Contender(name, application, servers, application::prepare, application::run);
        }
    }

    private HttpSpeed(TestCluster cluster, FtqClient client, String[] args) {
        this.cluster = cluster;
        this.client = client;
        node = ProcessHandle.of(cluster.pid(cluster.awaitLeader())).orElseThrow();
        rounds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        jobs = args.length > 1 ? Integer.parseInt(args[1]) : 3_000;
        warmUpRounds = args.length > 2 ? Integer.parseInt(args[2]) : 3;
    }

    /** Takes the rounds, the jobs of a turn and the rounds of warm-up. */
    public static void main(String[] args) throws IOException {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        ClusterSpec spec = new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(ClusterSpec.Own.SQS_PORT), 0, 0);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            HttpSpeed speed = new HttpSpeed(cluster, client, args);
            List.of("jobs", "pushes")
                    .forEach(label -> client.create(Label.of(label)).join());
            long workerBytes = speed.compareWorkers();
            speed.comparePushes();
            System.out.printf(
                    Locale.ROOT,
                    "%n%s%n%s%npeak resident memory of the worker: %.0f MB%n",
                    speed.costs,
                    speed.ratios,
                    workerBytes / 1e6);
        }
    }

    /** Returns the peak resident memory of our worker in bytes. */
    private long compareWorkers() throws IOException {
        try (Postgres postgres = new Postgres();
                ForeignServers redis = new ForeignServers("redis");
                ForeignServers worker = new ForeignServers("worker");
                NodeApplication graphile = new NodeApplication("graphile", postgres.port());
                NodeApplication bull = new NodeApplication("bullmq", startRedis(redis));
                NodeApplication route = new NodeApplication("route", startWorker(worker))) {
            ProcessHandle database = ProcessHandle.of(Long.parseLong(
                            Files.readAllLines(postgres.directory().resolve("data/postmaster.pid"))
                                    .get(0)))
                    .orElseThrow();
            List<ProcessHandle> started = worker.running();
            ProcessHandle jvm = started.get(started.size() - 1);
            compare(
                    jobs,
                    List.of(new Contender(
                            "a job by --url to node:http",
                            route,
                            List.of(node, jvm),
                            this::fill,
                            count -> drain(route, count))),
                    List.of(
                            Contender.peer("a job of graphile-worker", graphile, List.of(database)),
                            Contender.peer("a job of BullMQ", bull, redis.running())));
            return ServerProcesses.peakResidentBytes(jvm.pid());
        }
    }

    /** Returns its port. */
    private static int startRedis(ForeignServers redis) throws IOException {
        int port = ForeignServers.freePort();
        List<String> command = new ArrayList<>(
                List.of("redis-server --bind 127.0.0.1 --appendonly yes --appendfsync always".split(" ")));
        command.addAll(List.of(
                "--save",
                "",
                "--port",
                Integer.toString(port),
                "--dir",
                redis.directory().toString()));
        redis.start(Map.of(), command);
        redis.awaitListening(port);
        return port;
    }

    /** Returns the port on which it waits for the route. */
    private int startWorker(ForeignServers worker) throws IOException {
        int port = ForeignServers.freePort();
        List<String> command = new ArrayList<>(
                List.of(cluster.distribution().home().resolve("bin/ftq").toString(), "work", "jobs"));
        command.addAll(List.of("--connect", cluster.addresses().get(0).toString()));
        command.addAll(List.of("--url", "http://127.0.0.1:" + port + "/jobs", "--parallel=" + NodeApplication.AT_ONCE));
        worker.start(NodeApplication.SECRET, command);
        return port;
    }

    private void fill(int count) {
        client.pause(JOBS).join();
        for (int left = count; left > 0; left -= JOBS_A_PUSH) {
            client.push(JOBS, Collections.nCopies(Math.min(left, JOBS_A_PUSH), Item.of(NodeApplication.BODY)))
                    .join();
        }
    }

    private void drain(NodeApplication route, int count) throws IOException {
        long all = client.details(JOBS).join().summary().pushed();
        client.resume(JOBS).join();
        route.run(count);
        Awaitility.await("the last acknowledgements")
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> client.details(JOBS).join(),
                        queue -> queue.summary().popped() == all && queue.dead() == 0);
    }

    private void comparePushes() throws IOException {
        int port = cluster.sqsAddress(cluster.awaitLeader()).port();
        try (NodeApplication http = new NodeApplication("http", port);
                NodeApplication fetch = new NodeApplication("fetch", port);
                NodeApplication sdk = new NodeApplication("sdk", port)) {
            // Half as many, since the SDK is slow.
            compare(
                    (jobs + 1) / 2,
                    List.of(producer("a JSON push by node:http", http), producer("a JSON push by fetch", fetch)),
                    List.of(producer("a send of the AWS SDK", sdk)));
        }
    }

    private Contender producer(String name, NodeApplication application) {
        return new Contender(
                name, application, List.of(node), count -> client.purge(PUSHES).join(), count -> {
                    application.run(count);
                    long stored = client.size(PUSHES).join();
                    if (stored != count) {
                        throw new IllegalStateException(name + " has stored " + stored + " of " + count + " jobs");
                    }
                });
    }

    private void compare(int count, List<Contender> ours, List<Contender> others) throws IOException {
        List<Contender> all = Stream.concat(ours.stream(), others.stream()).toList();
        List<Map<Contender, Sample>> measured = new ArrayList<>();
        for (int round = -warmUpRounds; round < rounds; round++) {
            Map<Contender, Sample> samples = new HashMap<>();
            for (int turn = 0; turn < all.size(); turn++) {
                Contender next = all.get(Math.floorMod(round + turn, all.size()));
                Sample sample = measure(next, count);
                samples.put(next, sample);
                System.out.printf(
                        Locale.ROOT,
                        "%s | %s | %,.0f us%n",
                        round < 0 ? "warm-up" : "round " + (round + 1),
                        next.name(),
                        sample.cpuMicros());
            }
            if (round >= 0) {
                measured.add(samples);
            }
        }
        all.forEach(each -> addCosts(each.name(), samplesOf(each, measured)));
        ours.forEach(one -> others.forEach(other -> addRatio(one, other, measured)));
    }

    private static List<Sample> samplesOf(Contender contender, List<Map<Contender, Sample>> measured) {
        return measured.stream().map(round -> round.get(contender)).toList();
    }

    private void addCosts(String name, List<Sample> samples) {
        costs.row(
                "%s | %s | %s | %.0f",
                name,
                Spread.of(samples, Sample::perSecond),
                Spread.of(samples, Sample::cpuMicros),
                Spread.of(samples, Sample::applicationMicros).median());
    }

    private void addRatio(Contender one, Contender other, List<Map<Contender, Sample>> measured) {
        List<Sample> ours = samplesOf(one, measured);
        List<Sample> theirs = samplesOf(other, measured);
        Spread ratio = Spread.of(IntStream.range(0, rounds)
                .mapToObj(
                        round -> ours.get(round).cpuMicros() / theirs.get(round).cpuMicros())
                .toList());
        ratios.row("%s | %s | %.2f | %.2f to %.2f", one.name(), other.name(), ratio.median(), ratio.min(), ratio.max());
    }

    private static Sample measure(Contender contender, int jobs) throws IOException {
        contender.prepare().run(jobs);
        Map<ProcessHandle, Long> before = cpuNanos(contender);
        long begun = System.nanoTime();
        contender.turn().run(jobs);
        double perSecond = jobs * 1e9 / (System.nanoTime() - begun);
        Map<ProcessHandle, Long> used = cpuNanos(contender);
        used.replaceAll((process, nanos) -> nanos - before.getOrDefault(process, 0L));
        return new Sample(
                perSecond,
                used.values().stream().mapToLong(Long::longValue).sum() / 1e3 / jobs,
                used.getOrDefault(contender.application().process(), 0L) / 1e3 / jobs);
    }

    /** By process, so that one that ends during a turn subtracts nothing. */
    private static Map<ProcessHandle, Long> cpuNanos(Contender contender) {
        Map<ProcessHandle, Long> nanos = new HashMap<>();
        Stream.concat(Stream.of(contender.application().process()), contender.servers().stream())
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .forEach(process ->
                        process.info().totalCpuDuration().ifPresent(time -> nanos.put(process, time.toNanos())));
        return nanos;
    }
}
