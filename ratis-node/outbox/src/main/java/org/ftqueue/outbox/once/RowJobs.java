package org.ftqueue.outbox.once;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;

/**
 * The column {@code jobs} of {@code ftq_once}: a line for each job that has used the row, with its idempotency key and URL-encoded queue.
 * A further line names the cluster of those jobs. It has the form of a job that no cluster has, so earlier releases take it for ended.
 */
record RowJobs(String text) {
    /** Begins the line of a cluster, and is followed by its {@link org.ftqueue.internal.queue.SentReport#setId}. */
    static final String CLUSTER = "2147483647-0@";

    private static final int MAX_JOBS = 100;
    private static final Pattern LINE = Pattern.compile("(([^@]+)@[0-9]+) (.+)");

    /** One line. */
    record Job(String idempotencyKey, ItemId id, Label queue) {}

    /** Returns the lines of one job. Blocks, and throws the client's exceptions, until the cluster has told its id. */
    static RowJobs of(WorkItem item) {
        JobRun run = JobRun.of(item);
        String queue = " " + URLEncoder.encode(run.queue().toString(), StandardCharsets.UTF_8);
        String cluster = run.hasReliableKey()
                ? "\n" + keyOfCluster(run.states().namedReport().setId()) + queue
                : "";
        return new RowJobs(item.idempotencyKey() + queue + cluster);
    }

    static String keyOfCluster(long setId) {
        return CLUSTER + setId;
    }

    /** Returns whether a job of another cluster than this one has used the row. */
    boolean namesOtherClusterThan(long setId) {
        return text.lines().anyMatch(line -> line.startsWith(CLUSTER) && !line.startsWith(keyOfCluster(setId) + " "));
    }

    /** Returns whether the job with this idempotency key has committed the row's effect. */
    boolean beginsWith(String idempotencyKey) {
        return text.startsWith(idempotencyKey + " ");
    }

    /** Adds one job. Beyond the limit, the first job and the latest ones stay. */
    RowJobs plus(RowJobs one) {
        List<String> lines = new ArrayList<>(
                Stream.concat(text.lines(), one.text.lines()).distinct().toList());
        List<String> jobs =
                lines.stream().filter(line -> !line.startsWith(CLUSTER)).toList();
        if (jobs.size() > MAX_JOBS) {
            lines.remove(jobs.get(1));
        }
        return new RowJobs(String.join("\n", lines));
    }

    /** Throws {@link IllegalArgumentException} if a line is malformed, or has no queue. */
    List<Job> list() {
        return text.lines()
                .filter(line -> !line.startsWith(CLUSTER))
                .map(RowJobs::job)
                .toList();
    }

    private static Job job(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("a line lacks its idempotency key or its queue");
        }
        return new Job(
                parts.group(1),
                ItemId.parse(parts.group(2)),
                Label.of(URLDecoder.decode(parts.group(3), StandardCharsets.UTF_8)));
    }
}
