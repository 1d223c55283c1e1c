package org.ftqueue.schedule;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a schedule has come; part of the replicated state. One mark would not do: a leader whose clock is years ahead would stop the
 * schedule for years, and a mark that follows the clock back would let due times come twice. Times are milliseconds since 1970.
 *
 * @param cursorMillis the next due time is looked for after it. It follows the leader's clock, also backwards
 * @param done         no due time in these spans is ever run again. In rising order, and apart from each other
 */
public record Progress(long cursorMillis, List<Span> done) {
    /** Most spans. An outage or a jump of the clock begins a new one. */
    public static final int MAX_SPANS = 8;

    /** The times from one to another, both included. */
    public record Span(long fromMillis, long toMillis) {
        public Span {
            if (fromMillis < 0 || toMillis < fromMillis) {
                throw new IllegalArgumentException("no span of time is from " + fromMillis + " to " + toMillis);
            }
        }

        boolean meets(long firstMillis, long lastMillis) {
            return fromMillis <= lastMillis && firstMillis <= toMillis;
        }
    }

    public Progress {
        done = List.copyOf(done);
    }

    /** Returns the progress of a schedule that is added at this time. */
    public static Progress startingAt(long nowMillis) {
        return new Progress(nowMillis, List.of(new Span(nowMillis, nowMillis)));
    }

    /**
     * Returns the progress of a schedule that is resumed at this time. The pause does not count as done, or a resume under a clock that
     * is years ahead would stop the schedule for years. Its end does, so that a later jump of the clock does not lead back into it.
     */
    Progress resumedAt(long nowMillis) {
        return new Progress(nowMillis, with(new Span(nowMillis, nowMillis)));
    }

    /** Returns the first span that has one of these times; null if none has. */
    public @Nullable Span doneWithin(long firstMillis, long lastMillis) {
        for (Span span : done) {
            if (span.meets(firstMillis, lastMillis)) {
                return span;
            }
        }
        return null;
    }

    /** Returns the latest time up to this one that is done; this time itself if none is. */
    public long lastDoneUpTo(long millis) {
        return done.stream()
                .filter(span -> span.fromMillis() <= millis)
                .mapToLong(span -> Math.min(span.toMillis(), millis))
                .max()
                .orElse(millis);
    }

    /** Returns the time from here up to the next due time that is not done; the span ends with that due time. */
    public Span next(DueTimes times, long afterMillis) {
        long from = afterMillis;
        while (true) {
            long due = times.next(from);
            Span span = doneWithin(due, due);
            if (span == null) {
                return new Span(from, due);
            }
            from = span.toMillis();
        }
    }

    /** Returns the progress after a step. */
    public Progress after(Step step) {
        return new Progress(step.cursorMillis(), step.run().map(this::with).orElse(done));
    }

    private List<Span> with(Span added) {
        List<Span> spans = new ArrayList<>();
        long from = added.fromMillis();
        long to = added.toMillis();
        int at = 0;
        for (Span span : done) {
            if (span.meets(added.fromMillis(), added.toMillis())) {
                from = Math.min(from, span.fromMillis());
                to = Math.max(to, span.toMillis());
            } else {
                spans.add(span);
                at += span.toMillis() < added.fromMillis() ? 1 : 0;
            }
        }
        spans.add(at, new Span(from, to));
        if (spans.size() > MAX_SPANS) {
            closeShortestGap(spans, at);
        }
        return spans;
    }

    /** Spares the gaps beside the newest span: if that comes from a wrong clock, the true time is in one of them. */
    private static void closeShortestGap(List<Span> spans, int newest) {
        int shortest = -1;
        for (int gap = 0; gap + 1 < spans.size(); gap++) {
            if (gap != newest && gap + 1 != newest && (shortest < 0 || length(spans, gap) < length(spans, shortest))) {
                shortest = gap;
            }
        }
        Span later = spans.remove(shortest + 1);
        spans.set(shortest, new Span(spans.get(shortest).fromMillis(), later.toMillis()));
    }

    private static long length(List<Span> spans, int gap) {
        return spans.get(gap + 1).fromMillis() - spans.get(gap).toMillis();
    }
}
