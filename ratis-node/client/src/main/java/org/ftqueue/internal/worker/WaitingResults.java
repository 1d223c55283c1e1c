package org.ftqueue.internal.worker;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.wire.OneLine;
import org.ftqueue.internal.wire.queue.QueueOps;

/**
 * The finished jobs of a worker whose acknowledgements are refused for now, and the failed ones that may still run elsewhere. They take no
 * slot, so this class bounds them: it holds back the queue from which too many have come.
 *
 * <p>A target that is full or forbidden has a line. Later results for that target join the line, and only the first is sent. That keeps
 * their order, and costs one request for each pause. A job holds up nothing at its other targets. It joins no line for its own queue, where
 * its acknowledgement frees space. Confined to the client's thread.
 */
public final class WaitingResults {
    /** For each queue, the most jobs that wait for anything but space. */
    static final int MOST_JOBS = 100;

    /** For each queue, the most bytes of waiting bodies and results. Jobs that run at that moment can add theirs. */
    static final long MOST_BYTES = 16 << 20;

    /** A job that may still run counts with at least so many bytes, which bounds the number of such jobs. */
    private static final long LEAST_BYTES = MOST_BYTES / 1_024;

    private final WorkOptions options;
    private final BiConsumer<String, Boolean> limitReached;
    private final Map<WorkItem, Result> results = new HashMap<>();
    private final Map<QueueRef, Line> lines = new HashMap<>();
    private final Map<QueueRef, Source> sources = new HashMap<>();
    private Optional<QueueRef> commonTarget = Optional.empty();
    private long numbers;

    private static final class Result {
        final long number;
        final QueueRef source;
        final long bytes;
        final Runnable atItsTurn;
        Optional<QueueRef> line = Optional.empty();
        boolean forSpace;
        boolean refused;

        Result(long number, QueueRef source, long bytes, Runnable atItsTurn) {
            this.number = number;
            this.source = source;
            this.bytes = bytes;
            this.atItsTurn = atItsTurn;
        }
    }

    private static final class Line {
        final NavigableSet<Result> members = new TreeSet<>(Comparator.comparingLong(result -> result.number));
        final Set<QueueRef> sources = new HashSet<>();
        Outcome.Rejected refusal;

        /** Its first result has left, and the next was not refused yet. Its sources pause, or a fast worker would never empty it. */
        boolean moving;

        Line(Outcome.Rejected refusal) {
            this.refusal = refusal;
        }
    }

    private static final class Source {
        int jobs;
        int forSpace;
        int others;
        long bytes;
        boolean reported;
        boolean reportedForSpace;

        void add(Result result, int sign) {
            forSpace += result.forSpace ? sign : 0;
            others += result.refused && !result.forSpace ? sign : 0;
            jobs += sign;
            bytes += sign * result.bytes;
        }

        boolean isAtLimit() {
            return others >= MOST_JOBS || bytes >= MOST_BYTES;
        }
    }

    /** Creates them; {@code limitReached} gets the line for the log when a queue is held back, and whether that is for space. */
    WaitingResults(WorkOptions options, BiConsumer<String, Boolean> limitReached) {
        this.options = options;
        this.limitReached = limitReached;
    }

    /** Names the queue to which every job pushes. A missing right there holds back the sources as a full queue does. */
    public void setCommonTarget(QueueRef target) {
        commonTarget = Optional.of(target);
    }

    /** Returns the refusal of an earlier result that this acknowledgement must not overtake. */
    Optional<Outcome.Rejected> refusalAhead(WorkItem item, QueueCommand request) {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        Result own = results.get(item);
        return lineAhead(item, own == null ? Long.MAX_VALUE : own.number, targetsOf(item, request))
                .map(lines::get)
                .map(line -> line.refusal.withoutStep());
    }

    /** A job that frees space for a line waits only behind jobs of its own queue, or two lines could wait for each other. */
    private Optional<QueueRef> lineAhead(WorkItem item, long number, List<QueueRef> targets) {
        boolean awaited = namesOfQueue(item).stream().anyMatch(lines::containsKey);
        QueueRef source = sourceOf(item);
        return targets.stream()
                .filter(target -> lines.containsKey(target)
                        && lines.get(target).members.stream()
                                .takeWhile(earlier -> earlier.number < number)
                                .anyMatch(earlier -> !awaited || earlier.source.equals(source)))
                .findFirst();
    }

    private static List<QueueRef> namesOfQueue(WorkItem item) {
        return List.of(item.queue(), QueueRef.of(item.lease().queueId()));
    }

    /** Notes each refusal after which the job waits. {@code atItsTurn} runs when the results before it have left; it must not call back. */
    void add(WorkItem item, QueueCommand request, Outcome.Rejected refusal, Runnable atItsTurn) {
        Source source = sources.computeIfAbsent(sourceOf(item), queue -> new Source());
        Result result = results.get(item);
        if (result == null) {
            result = new Result(
                    numbers++, sourceOf(item), item.bytes().length + MergedPushes.bytesOf(List.of(request)), atItsTurn);
            results.put(item, result);
        } else {
            source.add(result, -1);
        }
        List<QueueRef> targets = targetsOf(item, request);
        Optional<QueueRef> target = lineAhead(item, result.number, targets)
                .or(() -> refusingTarget(request, refusal).filter(targets::contains));
        if (!target.equals(result.line)) {
            leaveLine(result);
        }
        if (target.isPresent()) {
            joinLine(result, target.get(), refusal);
        }
        result.refused = true;
        result.forSpace = lacksSpace(item, refusal, targets) || (target.isPresent() && target.equals(commonTarget));
        source.add(result, 1);
        if (!result.forSpace && source.isAtLimit() && !source.reported) {
            source.reported = true;
            limitReached.accept(
                    OneLine.of("the worker takes no more jobs from queue " + item.queue() + ", since " + source.others
                            + " of its finished jobs wait for their pushes; remove the cause, or cancel those jobs. The last refusal: "
                            + refusal.hint()),
                    false);
        }
    }

    /** Notes that the item has waited for more than a moment, so that back pressure on its queue is worth a line in the log. */
    void hasWaitedLong(WorkItem item) {
        Source source = sources.get(sourceOf(item));
        if (source != null && source.forSpace >= options.parallel() && !source.reportedForSpace) {
            source.reportedForSpace = true;
            limitReached.accept(
                    OneLine.of("the worker takes no more jobs from queue " + item.queue()
                            + " until its waiting results are pushed; free their target, or cancel those jobs"),
                    true);
        }
    }

    /** Notes a failed job that waits because its work may go on in another process. */
    void addStillRunning(WorkItem item) {
        remove(item);
        Source source = sources.computeIfAbsent(sourceOf(item), queue -> new Source());
        Result result = new Result(numbers++, sourceOf(item), Math.max(item.bytes().length, LEAST_BYTES), () -> {});
        results.put(item, result);
        source.add(result, 1);
        if (source.isAtLimit() && !source.reported) {
            source.reported = true;
            limitReached.accept(
                    OneLine.of(
                            "the worker takes no more jobs from queue " + item.queue() + " while " + source.jobs
                                    + " of its jobs wait for their deadlines; see why their requests broke in the application's log"),
                    false);
        }
    }

    /** Forgets the job, if it has waited. */
    void remove(WorkItem item) {
        Result result = results.isEmpty() ? null : results.remove(item);
        if (result != null) {
            leaveLine(result);
            Source source = Objects.requireNonNull(sources.get(sourceOf(item)));
            source.add(result, -1);
            source.reported &= source.others > MOST_JOBS / 2 || source.bytes > MOST_BYTES / 2;
            if (source.jobs == 0) {
                sources.remove(sourceOf(item));
            }
        }
    }

    private void joinLine(Result result, QueueRef target, Outcome.Rejected refusal) {
        Line line = lines.computeIfAbsent(target, absent -> new Line(refusal));
        result.line = Optional.of(target);
        line.members.add(result);
        line.sources.add(result.source);
        if (line.members.first().equals(result)) {
            line.refusal = refusal;
            line.moving = false;
        }
    }

    private void leaveLine(Result result) {
        result.line.ifPresent(target -> {
            Line line = Objects.requireNonNull(lines.get(target));
            boolean wasFirst = line.members.first().equals(result);
            line.members.remove(result);
            if (line.members.isEmpty()) {
                lines.remove(target);
            } else if (wasFirst) {
                line.moving = true;
                line.members.first().atItsTurn.run();
            }
        });
        result.line = Optional.empty();
    }

    /** Returns the queues of the worker from which it may take now, without the paused ones. */
    List<QueueRef> openQueues(List<QueueRef> paused) {
        if (sources.isEmpty() && paused.isEmpty()) {
            return options.queues();
        }
        Set<QueueRef> heldBack = new HashSet<>(paused);
        sources.forEach((queue, source) -> {
            if (source.forSpace >= options.parallel() || source.isAtLimit()) {
                heldBack.add(queue);
            }
        });
        lines.values().stream().filter(line -> line.moving).forEach(line -> heldBack.addAll(line.sources));
        return options.queues().stream()
                .filter(queue -> !heldBack.contains(queue))
                .toList();
    }

    /** Returns the item's queue as the worker's options name it. */
    public QueueRef sourceOf(WorkItem item) {
        QueueRef byId = QueueRef.of(item.lease().queueId());
        return options.queues().contains(byId) ? byId : item.queue();
    }

    /** Returns the queues to which the request pushes, without the item's own. */
    private static List<QueueRef> targetsOf(WorkItem item, QueueCommand request) {
        List<QueueRef> own = namesOfQueue(item);
        return QueueOps.steps(request).stream()
                .flatMap(step -> step instanceof QueueCommand.Push push ? Stream.of(push.queue()) : Stream.empty())
                .filter(target -> !own.contains(target))
                .distinct()
                .toList();
    }

    /** Returns the target that would refuse the pushes of other jobs too. */
    private static Optional<QueueRef> refusingTarget(QueueCommand request, Outcome.Rejected refusal) {
        if (fullQueue(refusal).isEmpty()) {
            return refusal.detail(MissingRight.class)
                    .filter(missing -> missing.right().equals("push"))
                    .map(MissingRight::queue);
        }
        return Answers.refusedTarget(refusal, QueueOps.steps(request));
    }

    private static Optional<QueueRef> fullQueue(Outcome.Rejected refusal) {
        return refusal.detail().orElse(null) instanceof RejectionDetail.QueueFull full
                ? Optional.of(QueueRef.of(Label.of(full.label())))
                : Optional.empty();
    }

    /** Returns whether further jobs of the item's queue would only add to what is full. */
    private static boolean lacksSpace(WorkItem item, Outcome.Rejected refusal, List<QueueRef> targets) {
        return FullGroups.causes(refusal)
                || fullQueue(refusal).filter(full -> !full.equals(item.queue())).isPresent()
                || (refusal.reason() == Reason.NO_SPACE && !targets.isEmpty());
    }
}
