package org.ftqueue.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.api.SentReport;

/**
 * An acknowledgement or a checkpoint, which goes as one request if it can. If it is too large or has to wait, the pushes of its calls of
 * once go ahead of it, in their order, up to the first call that is refused. The cluster stores the pushes of a call once, so those parts can
 * be repeated. Python's {@code _split.py} is the same. For one thread at a time.
 */
final class SplitRequest {
    private final WorkItem item;
    private final Function<List<QueueCommand>, QueueCommand> whole;

    /** Each call with its {@link SendOnce}, and each other command alone. */
    private final List<List<QueueCommand>> groups = new ArrayList<>();

    private final Set<Long> sentElsewhere = new HashSet<>();

    /** The calls that {@link #current} has; empty if it is the whole request. */
    private List<List<QueueCommand>> ahead = List.of();

    /** The calls that follow them, unless one is refused. */
    private List<List<QueueCommand>> following = List.of();

    private QueueCommand current;

    /** {@code whole} builds the request. Throws {@link IllegalArgumentException} if that is too large even without its calls. */
    SplitRequest(WorkItem item, List<QueueCommand> commands, Function<List<QueueCommand>, QueueCommand> whole) {
        this.item = item;
        this.whole = whole;
        int from = 0;
        while (from < commands.size()) {
            int to = from + 1 + (commands.get(from) instanceof SendOnce guard ? guard.steps() : 0);
            groups.add(commands.subList(from, to));
            from = to;
        }
        this.current = asMuchAsFits();
    }

    /** Takes a request that fits. */
    static SplitRequest of(WorkItem item, QueueCommand request) {
        return request instanceof QueueCommand.Transaction all
                ? new SplitRequest(item, all.operations(), QueueCommand.Transaction::new)
                : new SplitRequest(item, List.of(), none -> request);
    }

    /** Returns the request to send next, which stays the same until another method changes it. */
    QueueCommand current() {
        return current;
    }

    /** Returns whether {@link #current} has only calls, and not yet the acknowledgement or checkpoint. */
    boolean isPart() {
        return !ahead.isEmpty();
    }

    /** Returns the bytes of all that is left to send. */
    long bytes() {
        return MergedPushes.bytesOf(isPart() ? joined(groups.stream()) : List.of(current));
    }

    /** Goes on after a part that the cluster has stored. Parts double, so that many calls need few requests. */
    void partStored() {
        ahead.forEach(groups::remove);
        current = following.isEmpty() ? asMuchAsFits() : part(following, 2 * ahead.size());
    }

    /** Returns whether a smaller request takes the place of the refused one. */
    boolean splitAt(Outcome.Rejected refusal) {
        Reason reason = refusal.reason();
        // At other refusals the run ends, and LastPushes sends its calls.
        if (ahead.size() == 1
                || (reason != Reason.ACCESS_DENIED && reason != Reason.LIMIT_EXCEEDED && reason != Reason.NO_SPACE)) {
            return false;
        }
        List<List<QueueCommand>> results = groups.stream()
                .filter(group -> !(group.get(0) instanceof JobCommand.Checkpoint))
                .toList();
        // Space comes by itself, so that wait is no reason to overtake the run's plain pushes.
        boolean overtakes = (reason == Reason.ACCESS_DENIED && !deniesOnlyPlainPushes(refusal))
                || OversizedResults.neverFit(current, refusal);
        List<List<QueueCommand>> calls = isPart()
                ? Stream.concat(ahead.stream(), following.stream()).toList()
                : overtakes
                        ? calls()
                        : results.stream().takeWhile(SplitRequest::isCall).toList();
        if (calls.isEmpty() || results.size() == 1) {
            return false;
        }
        current = part(calls, 1);
        return true;
    }

    private boolean deniesOnlyPlainPushes(Outcome.Rejected refusal) {
        QueueRef queue =
                refusal.detail(MissingRight.class).map(MissingRight::queue).orElse(null);
        List<List<QueueCommand>> denied = groups.stream()
                .filter(group -> group.stream()
                        .anyMatch(step -> step instanceof QueueCommand.Push push
                                && push.queue().equals(queue)))
                .toList();
        return !denied.isEmpty() && denied.stream().noneMatch(SplitRequest::isCall);
    }

    /** Returns the serials of the first calls, as many as one query takes. */
    List<Long> serials() {
        return calls().stream()
                .limit(QueueCommand.Transaction.MAX_OPERATIONS)
                .map(SplitRequest::serialOf)
                .toList();
    }

    /** Notes the answer for these {@link #serials}: an operator may have sent or dropped a call. */
    void note(List<Long> serials, SentReport report) {
        IntStream.range(0, serials.size())
                .filter(report.sent()::get)
                .mapToObj(serials::get)
                .forEach(sentElsewhere::add);
    }

    /** Begins the attempt after a pause. It is whole again, since the acknowledgement itself may free the space for a call. */
    void rejoin() {
        if (groups.removeIf(group -> isCall(group) && sentElsewhere.contains(serialOf(group))) || isPart()) {
            current = asMuchAsFits();
        }
    }

    private QueueCommand asMuchAsFits() {
        ahead = List.of();
        following = List.of();
        if (groups.isEmpty()) {
            return whole.apply(List.of());
        }
        List<List<QueueCommand>> calls = calls();
        if (calls.isEmpty()) {
            return whole.apply(joined(groups.stream()));
        }
        try {
            return sendable(groups.stream());
        } catch (IllegalArgumentException tooLarge) {
            sendable(groups.stream().filter(group -> !isCall(group)));
            return part(calls.subList(0, Math.max(1, MergedPushes.countFitting(calls))), calls.size());
        }
    }

    private QueueCommand sendable(Stream<List<QueueCommand>> parts) {
        QueueCommand request = whole.apply(joined(parts));
        MergedPushes.requireSendable(request);
        return request;
    }

    private QueueCommand part(List<List<QueueCommand>> calls, int most) {
        ahead = calls.subList(
                0, Math.max(1, MergedPushes.countFitting(calls.subList(0, Math.min(most, calls.size())))));
        following = calls.subList(ahead.size(), calls.size());
        // It stores nothing, but checks the lease, and lets the job add members to its closed batch.
        QueueCommand underLease = new JobCommand.Checkpoint(item.lease(), SentSerials.NAME, "[]").dropped();
        return TraceContext.passOn(
                item.attributes(),
                new QueueCommand.Transaction(joined(Stream.concat(Stream.of(List.of(underLease)), ahead.stream()))));
    }

    private List<List<QueueCommand>> calls() {
        return groups.stream().filter(SplitRequest::isCall).toList();
    }

    private static List<QueueCommand> joined(Stream<List<QueueCommand>> parts) {
        return parts.flatMap(List::stream).toList();
    }

    private static boolean isCall(List<QueueCommand> group) {
        return group.get(0) instanceof SendOnce;
    }

    private static long serialOf(List<QueueCommand> call) {
        return ((SendOnce) call.get(0)).serial();
    }
}
