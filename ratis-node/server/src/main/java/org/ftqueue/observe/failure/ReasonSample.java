package org.ftqueue.observe.failure;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ftqueue.api.QueuedItem;

/**
 * Counts the whole reasons of the jobs of one cause. A cause is a guess, so a deletion shows how they differ. It keeps at most
 * {@link #MOST_KEPT} reasons. Not thread-safe.
 */
public final class ReasonSample {
    private static final int MOST_KEPT = 1_000;
    private static final int MOST_SHOWN = 5;
    private static final int SHOWN_CHARS = 160;
    private static final int CHARS_BEFORE_DIFFERENCE = 80;

    /** A part of a reason as one line, how many jobs have that reason, and a hash of the whole reason. */
    public record Line(String text, long count, UUID hash) {}

    private final Map<String, Long> counts = new LinkedHashMap<>();

    /** Counts the reason of a job, unless it is new and too many others are kept. */
    public void add(QueuedItem job) {
        String reason = job.failure().map(QueuedItem.Failure::reason).orElse("");
        if (counts.size() < MOST_KEPT || counts.containsKey(reason)) {
            counts.merge(reason, 1L, Long::sum);
        }
    }

    /** Returns the few most frequent reasons. Long ones are cut around the first place at which they differ. */
    public List<Line> mostFrequent() {
        List<Line> top = counts.entrySet().stream()
                .map(each -> new Line(
                        each.getKey().strip().replaceAll("\\s+", " "),
                        each.getValue(),
                        UUID.nameUUIDFromBytes(each.getKey().getBytes(StandardCharsets.UTF_8))))
                .sorted(Comparator.comparingLong(line -> -line.count()))
                .limit(MOST_SHOWN)
                .toList();
        int shared = top.stream()
                .skip(1)
                .mapToInt(line -> Arrays.mismatch(points(top.get(0)), points(line)))
                .min()
                .orElse(0);
        return top.stream()
                .map(line -> new Line(excerpt(points(line), shared), line.count(), line.hash()))
                .toList();
    }

    private static int[] points(Line line) {
        return line.text().codePoints().toArray();
    }

    private static String excerpt(int[] points, int shared) {
        int from = points.length <= SHOWN_CHARS ? 0 : Math.max(0, shared - CHARS_BEFORE_DIFFERENCE);
        int count = Math.min(SHOWN_CHARS, points.length - from);
        return (from > 0 ? "…" : "") + new String(points, from, count) + (from + count < points.length ? "…" : "");
    }
}
