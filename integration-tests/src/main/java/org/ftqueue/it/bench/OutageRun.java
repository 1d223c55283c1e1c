package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.function.BiFunction;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.load.work.BulkJobs;
import org.ftqueue.it.process.TestCluster;

/**
 * What {@link FailingJobs} works with.
 *
 * @param scale 1 for the full size
 */
record OutageRun(TestCluster cluster, FtqClient client, NodeMeter meter, double scale, Table table) {
    /** Of each request, and of each wait for a job. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int AT_ONCE = 4;

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Returns a count of the full size at this scale; at least 1. */
    int scaled(int full) {
        return (int) Math.max(1, Math.round(full * scale));
    }

    /** Adds a row to the table, and prints it at once. */
    @SuppressWarnings("AnnotateFormatMethod")
    void row(String format, Object... values) {
        table.row(format, values);
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    /** Pushes small jobs with equal options. Blocks. */
    void push(BulkJobs jobs, int count, PushOptions options) {
        inBatches(count, QueueCommand.MAX_BATCH, (from, to) -> jobs.push(from, to - from, options));
    }

    /** Executes a command for each range of the numbers below {@code count}. Blocks, and throws if one is refused. */
    void inBatches(int count, int batch, BiFunction<Integer, Integer, QueueCommand> ofRange) {
        Batches.run(
                (count + batch - 1) / batch,
                AT_ONCE,
                step -> client.submit(ofRange.apply(step * batch, Math.min(count, (step + 1) * batch)))
                        .thenAccept(FtqTarget::requireApplied));
    }

    /** Throws unless so many jobs have finished once each, and their queue is empty. */
    void requireFinished(BulkJobs jobs, int count) {
        QueueDetails left = client.details(jobs.queue()).join();
        if (!jobs.finishedOnce(count) || left.summary().size() + left.delayed() + left.leased() + left.dead() > 0) {
            throw new IllegalStateException("not each of " + count + " jobs finished once: " + left);
        }
    }
}
