package org.ftqueue.it.bench;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.bench.peer.Dbos;
import org.ftqueue.it.load.work.BulkJobs;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Measures the steps of long jobs: their rate beside DBOS, their bytes and their heap, and what they cost other jobs. */
public final class StepSpeed {
    private static final String QUEUE = "steps";
    private static final String VALUE = '"' + "x".repeat(98) + '"';
    private static final int AT_ONCE = 64;
    private static final int STEPS = 50;
    private static final int MANY_STEPS = 500;
    private static final int BODY_BYTES = 32;
    private static final int BATCH = 250;

    /** Bodies in the heap come and go up to this size, which would hide what stays for each job. */
    private static final int ITEM_MEMORY_KIBIBYTES = 1_024;

    private final OutageRun run;
    private final int pairs;

    private interface Part {
        void measure(StepSpeed speed) throws Exception;
    }

    /** One system under one load. Each call is a turn, and returns its steps a second. */
    private static final class Turns implements DoubleSupplier {
        private final int jobs;
        private final IntConsumer work;
        private final List<Double> cpuMicros = new ArrayList<>();

        Turns(int jobs, IntConsumer work) {
            this.jobs = jobs;
            this.work = work;
        }

        @Override
        public double getAsDouble() {
            long cpuNanos = ServerProcesses.allCpuNanos();
            long begun = System.nanoTime();
            work.accept(jobs);
            double seconds = OutageRun.secondsSince(begun);
            cpuMicros.add((double) (ServerProcesses.allCpuNanos() - cpuNanos) / 1e3 / jobs / STEPS);
            return jobs * STEPS / seconds;
        }

        long steps() {
            return (long) cpuMicros.size() * jobs * STEPS;
        }
    }

    /** For one step and one node. */
    private record Cost(double logBytes, double diskBytes, double cpuMicros) {}

    private StepSpeed(OutageRun run, int pairs) {
        this.run = run;
        this.pairs = pairs;
    }

    /** Prints a table. The arguments are the number of pairs, a percentage of the full size, and the flags of parts. */
    public static void main(String[] args) throws Exception {
        List<Double> numbers = Parts.numbers(args);
        int pairs = numbers.isEmpty() ? 8 : numbers.get(0).intValue();
        double scale = numbers.size() > 1 ? numbers.get(1) / 100 : 1;
        Predicate<String> chosen = Parts.chosen(args, "--rate", "--bytes", "--heap", "--plain");
        Table table = new Table("what | measured");
        if (chosen.test("--rate")) {
            onCluster(ClusterSpec.ofThree(), pairs, scale, table, StepSpeed::besideDbos);
        }
        if (chosen.test("--bytes")) {
            onCluster(ClusterSpec.ofThree(), pairs, scale, table, StepSpeed::bytes);
        }
        if (chosen.test("--heap")) {
            ClusterSpec one = new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(), 0, 0);
            onCluster(one.withItemMemory(ITEM_MEMORY_KIBIBYTES), pairs, scale, table, StepSpeed::heap);
        }
        if (chosen.test("--plain") && Distribution.baseline().isEmpty()) {
            table.row("jobs without checkpoints | not measured; set FTQ_BENCH_OPTS=-Dftq.baseline=DIR");
        } else if (chosen.test("--plain")) {
            onCluster(ClusterSpec.ofThree(), pairs, scale, table, StepSpeed::besideBaseline);
        }
        System.out.print("\n" + table);
        System.exit(0);
    }

    private static void onCluster(ClusterSpec spec, int pairs, double scale, Table table, Part part) throws Exception {
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient client = OutcomeSpeed.connect(cluster)) {
            client.create(Label.of(QUEUE)).join();
            part.measure(new StepSpeed(new OutageRun(cluster, client, new NodeMeter(cluster), scale, table), pairs));
            cluster.assertNoneDied();
        }
    }

    /** Pushes jobs and runs them in a Java worker. Throws unless each step has run once. */
    private void work(int jobs, int atOnce, int steps) {
        run.client()
                .push(QueueRef.of(Label.of(QUEUE)), Collections.nCopies(jobs, new byte[BODY_BYTES]))
                .join();
        LongAdder stored = new LongAdder();
        WorkHandler handler = item -> {
            for (int step = 0; step < steps; step++) {
                item.step("s" + step, () -> VALUE);
                stored.increment();
            }
        };
        run.client()
                .work(WorkOptions.of(QUEUE).withParallel(atOnce).withCount(jobs), handler)
                .ended()
                .join();
        requireSteps((long) jobs * steps, stored.sum());
    }

    private static void requireSteps(long expected, long stored) {
        if (stored != expected) {
            throw new IllegalStateException(stored + " steps were stored, and " + expected + " were expected");
        }
    }

    private void besideDbos() throws IOException, SQLException {
        try (Dbos dbos = new Dbos()) {
            dbos.run(1, 1, 0, VALUE);
            long expected = 0;
            for (int atOnce : List.of(AT_ONCE, 1)) {
                // Turns of a similar length.
                Turns ours = new Turns(atOnce * run.scaled(8), jobs -> work(jobs, atOnce, STEPS));
                Turns theirs =
                        new Turns(atOnce == 1 ? run.scaled(8) : atOnce, jobs -> dbos.run(jobs, atOnce, STEPS, VALUE));
                run.row("steps beside DBOS, jobs at once: %d | %s", atOnce, Pairs.compare(pairs, ours, theirs));
                run.row(
                        "CPU time for such a step, in all processes | %,.0f microseconds; DBOS %,.0f",
                        Spread.of(ours.cpuMicros).median(),
                        Spread.of(theirs.cpuMicros).median());
                expected += theirs.steps();
            }
            requireSteps(expected, dbos.storedSteps());
        }
    }

    private void bytes() throws IOException, InterruptedException {
        work(AT_ONCE * run.scaled(10), AT_ONCE, STEPS);
        List<Cost> few = new ArrayList<>();
        List<Cost> many = new ArrayList<>();
        for (int pair = 0; pair < (pairs + 1) / 2; pair++) {
            few.add(cost(STEPS));
            many.add(cost(MANY_STEPS));
        }
        BiConsumer<String, ToDoubleFunction<Cost>> row = (what, figure) -> {
            double ofFew = few.stream().collect(Collectors.averagingDouble(figure));
            double ofMany = many.stream().collect(Collectors.averagingDouble(figure));
            run.row(
                    "%s for a step and node, in jobs of %d and of %d steps | %,.0f and %,.0f: **%.2f**",
                    what, STEPS, MANY_STEPS, ofFew, ofMany, ofMany / ofFew);
        };
        row.accept("bytes of log entries", Cost::logBytes);
        row.accept("bytes written to the machine's disks", Cost::diskBytes);
        row.accept("CPU microseconds", Cost::cpuMicros);
    }

    /** Runs the same number of steps for any length of job. */
    private Cost cost(int stepsOfJob) throws IOException, InterruptedException {
        int steps = AT_ONCE * MANY_STEPS;
        int nodes = run.cluster().nodes().size();
        NodeId leader = run.cluster().awaitLeader();
        DoubleSupplier logBytes = () -> run.meter().metric(leader, "ftqueue_raft_entry_bytes_sum");
        double logBefore = logBytes.getAsDouble();
        long diskBefore = ServerProcesses.writtenBytes();
        double cpuBefore = run.meter().cpuMicros();
        work(steps / stepsOfJob, AT_ONCE, stepsOfJob);
        double cpuMicros = run.meter().cpuMicros() - cpuBefore;
        return new Cost(
                (logBytes.getAsDouble() - logBefore) / steps,
                (double) (ServerProcesses.writtenBytes() - diskBefore) / steps / nodes,
                cpuMicros / steps / nodes);
    }

    /** The first third fills the caches. */
    private void heap() throws IOException {
        int third = BATCH * run.scaled(400);
        BulkJobs jobs = new BulkJobs(run.client(), "retries", BODY_BYTES);
        long pid = run.cluster().pid(run.cluster().awaitLeader());
        DoubleSupplier counted = () -> run.meter().metric(run.cluster().awaitLeader(), "ftqueue_state_bytes");
        failAfterCheckpoint(jobs, third);
        long before = NodeMeter.liveHeapBytes(pid);
        double countedBefore = counted.getAsDouble();
        failAfterCheckpoint(jobs, 2 * third);
        run.row(
                "heap for each of %,d further retries that wait with 1 KB of checkpoints | %.0f bytes with the cache of the log, %.0f in the state",
                2 * third,
                (double) (NodeMeter.liveHeapBytes(pid) - before) / (2 * third),
                (counted.getAsDouble() - countedBefore) / (2 * third));
        long delayed = run.client().details(jobs.queue()).join().delayed();
        if (delayed != 3L * third) {
            throw new IllegalStateException(delayed + " of " + 3L * third + " retries wait");
        }
    }

    private void failAfterCheckpoint(BulkJobs jobs, int count) {
        String value = '"' + "x".repeat(998) + '"';
        for (int failed = 0; failed < count; failed += BATCH) {
            run.push(jobs, BATCH, PushOptions.NONE);
            List<QueueCommand> saves = new ArrayList<>();
            List<QueueCommand> releases = new ArrayList<>();
            while (saves.size() < BATCH) {
                for (TakenItem job : jobs.take(BATCH, OutageRun.TIMEOUT)) {
                    long backoffMillis = ThreadLocalRandom.current().nextLong(3_600_000, 7_200_000);
                    saves.add(JobCommand.Checkpoint.of(job.lease(), "state", value));
                    releases.add(new QueueCommand.Release(job.lease(), backoffMillis));
                }
            }
            run.client().transaction(saves).join();
            run.client().transaction(releases).join();
        }
    }

    /** The difference is small, so it takes more pairs. */
    private void besideBaseline() throws IOException, InterruptedException {
        new OutcomeSpeed(run, 3 * pairs).besideBaseline(Distribution.baseline().orElseThrow());
    }
}
