package org.ftqueue.outbox;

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
import org.ftqueue.client.JobRun;
import org.ftqueue.client.WorkItem;

/** The column {@code jobs} of {@code ftq_once}: a line for each job that has used the row, with its idempotency key and URL-encoded queue. */
record RowJobs(String text) {
    private static final int MAX_JOBS = 100;
    private static final Pattern LINE = Pattern.compile("(([^@]+)@[0-9]+) (.+)");

    /** One line. */
    record Job(String idempotencyKey, ItemId id, Label queue) {}

    static RowJobs of(WorkItem item) {
        String queue = JobRun.of(item).queue().toString();
        return new RowJobs(item.idempotencyKey() + " " + URLEncoder.encode(queue, StandardCharsets.UTF_8));
    }

    /** Returns whether the job with this idempotency key has committed the row's effect. */
    boolean beginsWith(String idempotencyKey) {
        return text.startsWith(idempotencyKey + " ");
    }

    /** Adds one job. Beyond the limit, the first job and the latest ones stay. */
    RowJobs plus(RowJobs one) {
        List<String> lines = new ArrayList<>(
                Stream.concat(text.lines(), one.text.lines()).distinct().toList());
        if (lines.size() > MAX_JOBS) {
            lines.remove(1);
        }
        return new RowJobs(String.join("\n", lines));
    }

    /** Throws {@link IllegalArgumentException} if a line is malformed, or has no queue. */
    List<Job> list() {
        return text.lines().map(RowJobs::job).toList();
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
