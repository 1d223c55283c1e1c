package org.ftqueue.shell.command.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "queue",
        description = {
            "Measure throughput and latency under load, on a separate benchmark queue.",
            "Each client has one connection and one session, and keeps --outstanding operations in flight",
            "(closed loop)."
        },
        footer = {
            "",
            "Examples:",
            "  ftq bench queue",
            "  ftq bench queue --clients 64 --outstanding 64 --operation push -o json"
        })
public final class BenchQueue extends ShellCommand {
    /** More than a small machine pops in a second by single operations. */
    private static final long PREFILL_PER_SECOND = 60_000;

    private static final long PREFILL_MAX = 2_000_000;

    private static final Table<BenchRun> TABLE = new Table<BenchRun>()
            .column(Column.everywhere("operation"), BenchRun::workload)
            .column(Column.everywhere("clients"), run -> run.plan().clients())
            .column(Column.everywhere("outstanding"), run -> run.plan().outstanding())
            .column(Column.notPlain("itemBytes"), run -> run.plan().itemBytes())
            .column(Column.notPlain("seconds"), run -> new Cell.Real(run.seconds(), 2))
            .column(Column.notPlain("operations"), BenchRun::operations)
            .column(
                    Column.everywhere("operationsPerSecond").titled("ops/s"),
                    run -> new Cell.Real(run.operationsPerSecond(), 0))
            .column(Column.everywhere("p50Micros").titled("p50 µs"), run -> run.micros(50))
            .column(Column.onlyData("p90Micros"), run -> run.micros(90))
            .column(Column.everywhere("p99Micros").titled("p99 µs"), run -> run.micros(99))
            .column(Column.onlyData("p999Micros"), run -> run.micros(99.9))
            .column(
                    Column.notPlain("maxMicros").titled("max µs"),
                    run -> run.latencyMicros().getMaxValue())
            .column(Column.everywhere("errors"), BenchRun::errors)
            .column(Column.onlyData("mainError"), BenchRun::mainError);

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "64",
            description = "Number of client connections (default: 64).")
    private int clients;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            defaultValue = "1",
            description = "Operations in flight per client, 1 to 256 (default: 1).")
    private int outstanding;

    @Option(
            names = "--seconds",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "10",
            description = "Measurement time in seconds (default: 10).")
    private int seconds;

    @Option(
            names = "--warmup",
            converter = InUnit.Seconds.class,
            paramLabel = "N",
            defaultValue = "3",
            description = "Warm-up time in seconds (default: 3).")
    private int warmup;

    @Option(
            names = "--operation",
            paramLabel = "WHAT",
            defaultValue = "push",
            description = "Operation to measure: push, pop, pairs (alternating push and pop) or all (default: push).")
    private String operation;

    @Option(
            names = "--size",
            converter = InUnit.Bytes.class,
            paramLabel = "BYTES",
            defaultValue = "16",
            description = "Item size in bytes (default: 16).")
    private int size;

    @Option(
            names = "--prefill",
            paramLabel = "N",
            description = "Number of items to push before pops are measured (default: 60000 for each second"
                    + " of warm-up and measurement, at most 2000000).")
    private Long prefill;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        BenchPlan plan =
                Invocation.checked(() -> new BenchPlan(clients, outstanding, warmup, seconds, size, prefillItems()));
        List<Workload> workloads = Invocation.checked(() -> Workload.parse(operation));
        List<BenchRun> runs = new ArrayList<>();
        long millis = TimeUnit.SECONDS.toMillis((long) seconds + warmup);
        try (Bench bench = new Bench(plan, shell.cluster().nodes(), shell.deadline())) {
            for (Workload workload : workloads) {
                try (Progress progress = shell.progress(workload.toString(), millis)) {
                    runs.add(bench.run(workload, progress::reached));
                }
            }
        }
        shell.print(TABLE.of("runs", runs));
        runs.stream()
                .filter(BenchRun::ranDry)
                .findFirst()
                .ifPresent(run -> shell.output()
                        .remark("the queue was empty before the time was up; --prefill " + 4 * plan.prefillItems()
                                + " would last longer"));
        return ExitCode.APPLIED;
    }

    private long prefillItems() {
        return prefill != null
                ? prefill
                : Math.min(PREFILL_MAX, PREFILL_PER_SECOND * Math.max(1L, (long) seconds + warmup));
    }
}
