package org.ftqueue.edge.http;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;

/**
 * The field {@code seen} of a job, a batch or a queue, which the page sends back with a change. Each parser throws
 * {@link IllegalArgumentException} for another text. Thread-safe.
 */
final class SeenText {
    private static final Pattern JOB = Pattern.compile("(ready|leased|delayed|dead):(.*)");
    private static final Pattern BATCH = Pattern.compile("(open|closed|blocked|finished):([0-9]{1,18})");
    private static final Pattern QUEUE = Pattern.compile("([0-9]{1,10}):([0-9]{1,18})");

    private SeenText() {}

    static String of(QueuedItem job) {
        return job.state().word() + ":" + SeenJob.of(job);
    }

    static String of(BatchInfo batch) {
        return batch.state().word() + ":" + batch.failed();
    }

    static String of(QueueSummary queue) {
        return queue.id() + ":" + queue.pushed();
    }

    static Seen.Job job(String text) {
        Matcher parts = parts(JOB, text);
        return new Seen.Job(
                SeenJob.parse(parts.group(2)), ItemState.valueOf(parts.group(1).toUpperCase(Locale.ROOT)));
    }

    /** Parses jobs with commas between them. */
    static Seen.Jobs jobs(String text) {
        return new Seen.Jobs(Stream.of(text.split(",", -1)).map(SeenText::job).toList());
    }

    static Seen.Batch batch(String text) {
        Matcher parts = parts(BATCH, text);
        return new Seen.Batch(
                BatchInfo.State.valueOf(parts.group(1).toUpperCase(Locale.ROOT)), Long.parseLong(parts.group(2)));
    }

    static Seen.Queue queue(String text) {
        Matcher parts = parts(QUEUE, text);
        return new Seen.Queue(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    private static Matcher parts(Pattern form, String text) {
        Matcher parts = form.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("seen is not the field that a listing has answered; reload the page");
        }
        return parts;
    }
}
