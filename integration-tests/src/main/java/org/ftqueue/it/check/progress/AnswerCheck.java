package org.ftqueue.it.check.progress;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Event;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.OrderCheck;
import org.ftqueue.it.check.Result;

/**
 * While the same majority stays healthy, each request gets its answer and pushes are acknowledged, whatever the other nodes do. The
 * first rule finds a single client that is stuck, and the second a cluster that only refuses.
 */
public final class AnswerCheck {
    private AnswerCheck() {}

    /** A time throughout which this majority was observed to be healthy. */
    private record Span(List<Integer> majority, long from, long to) {
        long overlap(long begin, long end) {
            return Math.min(to, end) - Math.max(from, begin);
        }

        Delay delay(long begin, long end, String what) {
            String nodes = majority.stream().map(number -> "n" + number).collect(Collectors.joining(", "));
            return new Delay(Math.max(from, begin), overlap(begin, end), what + " while " + nodes + " were healthy");
        }
    }

    /**
     * Returns the longest delay under each rule, for each time in which a majority was healthy. It is empty if none ever was.
     *
     * @param observations in order of time, and only of times at which the clients kept pushing
     */
    public static List<Delay> delays(List<Observation> observations, History history) {
        long[] pushes = history.events().stream()
                .filter(AnswerCheck::isAcknowledgedPush)
                .mapToLong(AnswerCheck::end)
                .sorted()
                .toArray();
        List<Delay> delays = new ArrayList<>();
        for (Span span : spans(observations)) {
            delays.add(longestWithoutPush(span, pushes));
            history.events().stream()
                    .filter(event -> span.overlap(event.invoked(), end(event)) > 0)
                    .max(Comparator.comparingLong(event -> span.overlap(event.invoked(), end(event))))
                    .map(event -> span.delay(
                            event.invoked(), end(event), "c" + event.client() + "#" + event.id() + " had no answer"))
                    .ifPresent(delays::add);
        }
        return delays;
    }

    private static boolean isAcknowledgedPush(Event event) {
        return event.operation() instanceof Operation.Push
                && event.isAnswered()
                && !(event.answer().result() instanceof Result.Rejected);
    }

    /** An outcome is recorded as unknown only after the client's deadline, or after the last observation. */
    private static long end(Event event) {
        if (event.ending() instanceof Ending.Refused refused) {
            return refused.returned();
        }
        return event.isAnswered() ? event.answer().returned() : event.invoked() + OrderCheck.DEADLINE.toNanos();
    }

    private static Delay longestWithoutPush(Span span, long[] pushes) {
        long[] times = LongStream.concat(
                        LongStream.of(span.from, span.to),
                        Arrays.stream(pushes).filter(at -> span.from < at && at < span.to))
                .sorted()
                .toArray();
        int longest = IntStream.range(1, times.length)
                .boxed()
                .max(Comparator.comparingLong(i -> times[i] - times[i - 1]))
                .orElseThrow();
        return span.delay(times[longest - 1], times[longest], "no push was acknowledged");
    }

    private static List<Span> spans(List<Observation> observations) {
        List<Span> spans = new ArrayList<>();
        Map<List<Integer>, Span> open = new LinkedHashMap<>();
        for (int i = 0; i < observations.size(); i++) {
            Observation now = observations.get(i);
            boolean continued = i > 0 && now.closelyFollows(observations.get(i - 1));
            Map<List<Integer>, Span> next = new LinkedHashMap<>();
            for (List<Integer> majority : now.healthyMajorities()) {
                Span before = continued ? open.remove(majority) : null;
                next.put(majority, new Span(majority, before == null ? now.at() : before.from, now.at()));
            }
            spans.addAll(open.values());
            open = next;
        }
        spans.addAll(open.values());
        return spans;
    }
}
