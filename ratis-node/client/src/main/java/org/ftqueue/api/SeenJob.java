package org.ftqueue.api;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A failed job as a listing has shown it. A {@link JobCommand.Repair} changes the job only while this is still true of it. Times are in
 * milliseconds since 1970, and 0 if the cluster has none.
 *
 * @param pushedAtMillis with the id, it makes the job's idempotency key
 * @param failedAtMillis the time of its last failure
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public record SeenJob(ItemId id, long pushedAtMillis, long failedAtMillis) {
    private static final Pattern FORM = Pattern.compile("([^@]+)@([0-9]{1,18})/([0-9]{1,18})");

    /** Returns what a listing or a status shows of a job. */
    public static SeenJob of(QueuedItem job) {
        return new SeenJob(
                job.id(),
                job.pushedAt().map(Instant::toEpochMilli).orElse(0L),
                job.failure()
                        .flatMap(QueuedItem.Failure::at)
                        .map(Instant::toEpochMilli)
                        .orElse(0L));
    }

    /**
     * Parses the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it has another form
     */
    public static SeenJob parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("a failed job is named like 3-1042@1800000000000/1800000060000");
        }
        return new SeenJob(
                ItemId.parse(parts.group(1)), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    /** Returns the idempotency key, a slash, and the time of the failure. */
    @Override
    public String toString() {
        return id + "@" + pushedAtMillis + "/" + failedAtMillis;
    }
}
