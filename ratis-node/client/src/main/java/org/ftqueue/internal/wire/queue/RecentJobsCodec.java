package org.ftqueue.internal.wire.queue;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.api.RecentJobs.Task;
import org.ftqueue.api.RecentJobs.Worker;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The tagged fields with which the description of a queue tells its {@link RecentJobs}. Older clients skip them. */
final class RecentJobsCodec {
    private static final int TIMES = 41;
    private static final int TASKS = 42;
    private static final int WORKERS = 43;

    /** A rate is sent as the number of items in so many seconds. */
    private static final double RATE_SECONDS = 1_000_000;

    private RecentJobsCodec() {}

    static void write(WireWriter out, RecentJobs jobs) {
        if (jobs.equals(RecentJobs.NONE)) {
            return;
        }
        WireWriter times = attempts(percentiles(new WireWriter(128), jobs.waitTime()), jobs.attempts());
        Tags.putNonEmpty(out, TIMES, rate(times, jobs.drainPerSecond()).toByteArray());
        putList(out, TASKS, jobs.tasks(), (row, task) -> attempts(row.text8(task.name()), task.attempts()));
        putList(
                out,
                WORKERS,
                jobs.workers(),
                (row, worker) -> attempts(
                        row.text8(worker.identity()).text8(worker.name()).u64(worker.idleMillis()), worker.attempts()));
    }

    static RecentJobs read(Tags tags) {
        List<Task> tasks = list(tags, TASKS, "tasks", in -> new Task(in.text8("task"), attempts(in)));
        List<Worker> workers = list(
                tags,
                WORKERS,
                "workers",
                in -> new Worker(in.text8("identity"), in.text8("worker"), in.count64("idle time"), attempts(in)));
        return tags.get(TIMES, "times", in -> new RecentJobs(percentiles(in), attempts(in), rate(in), tasks, workers))
                .orElse(RecentJobs.NONE);
    }

    private static <T> void putList(WireWriter out, int tag, List<T> elements, BiConsumer<WireWriter, T> row) {
        if (!elements.isEmpty()) {
            WireWriter rows = new WireWriter(1024).u16(elements.size());
            elements.forEach(element -> row.accept(rows, element));
            Tags.putNonEmpty(out, tag, rows.toByteArray());
        }
    }

    private static <T> List<T> list(Tags tags, int tag, String field, Function<WireReader, T> row) {
        return tags.get(tag, field, in -> in.list(in.u16("rows"), row)).orElse(List.of());
    }

    private static WireWriter attempts(WireWriter out, Attempts attempts) {
        out.u64(attempts.acknowledged()).u64(attempts.failed());
        return percentiles(rate(out, attempts.perSecond()), attempts.runTime());
    }

    private static Attempts attempts(WireReader in) {
        return new Attempts(in.count64("acknowledged"), in.count64("failed"), rate(in), percentiles(in));
    }

    private static WireWriter percentiles(WireWriter out, Percentiles times) {
        out.u64(times.count()).u64(times.p50Millis()).u64(times.p95Millis());
        return out.u64(times.p99Millis()).u64(times.maxMillis());
    }

    private static Percentiles percentiles(WireReader in) {
        return new Percentiles(
                in.count64("count"), in.count64("p50"), in.count64("p95"), in.count64("p99"), in.count64("maximum"));
    }

    private static WireWriter rate(WireWriter out, double perSecond) {
        return out.u64(Math.round(perSecond * RATE_SECONDS));
    }

    private static double rate(WireReader in) {
        return in.count64("rate") / RATE_SECONDS;
    }
}
