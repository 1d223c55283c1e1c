package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Operations;

/** The items of some queues by state, for messages: a queue with delayed or leased items must not be called empty. */
public record ItemCounts(long ready, long leased, long delayed) {

    /** Counts on the connected node. Returns empty if the cluster does not tell. */
    static Optional<ItemCounts> of(List<QueueRef> queues, Operations operations) {
        return of(queues, operations::glance);
    }

    /** The same, with this way to read. */
    static Optional<ItemCounts> of(List<QueueRef> queues, Function<Query, Operations.Done> read) {
        try {
            List<QueueDetails> all = queues.stream()
                    .distinct()
                    .flatMap(queue -> details(queue, read).stream())
                    .toList();
            return all.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ItemCounts(
                            all.stream()
                                    .mapToLong(queue -> queue.summary().size())
                                    .sum(),
                            all.stream().mapToLong(QueueDetails::leased).sum(),
                            all.stream().mapToLong(QueueDetails::delayed).sum()));
        } catch (Failure unanswered) {
            return Optional.empty();
        }
    }

    /** Counts the items of one group of a fair queue. Returns empty if the cluster does not tell. */
    public static Optional<ItemCounts> ofGroup(QueueRef queue, Label group, Operations operations) {
        try {
            if (details(queue, operations::glance).isEmpty()) {
                return Optional.empty();
            }
            var page = operations.readNow(new Query.ListGroups(queue, 1, Optional.of(group)));
            return Optional.of(GroupOps.LIST_GROUPS.decodeReply(page.applied().reply()).groups().stream()
                    .findFirst()
                    .map(info -> new ItemCounts(info.ready(), info.leased(), info.delayed()))
                    .orElse(new ItemCounts(0, 0, 0)));
        } catch (Failure unanswered) {
            return Optional.empty();
        }
    }

    /** Returns whether there is no item in any state. */
    public boolean isEmpty() {
        return total() == 0;
    }

    long total() {
        return ready + leased + delayed;
    }

    /** Uses a listing, since a request for details would be logged as denied for a client that may only take items. */
    private static Optional<QueueDetails> details(QueueRef queue, Function<Query, Operations.Done> read) {
        int id = queue instanceof QueueRef.ByLabel named
                ? (int) read.apply(new Query.Id(named.label())).number()
                : ((QueueRef.ById) queue).id();
        if (id < 1) {
            return Optional.empty();
        }
        var page = read.apply(new Query.ListDetails(new Query.ListQueues("*", id - 1, 1)));
        return Replies.detailsPage(page.applied()).queues().stream()
                .filter(listed -> listed.summary().id() == id)
                .findFirst();
    }

    /** Runs a request for ready items. If it finds none, its failure counts the items that are not ready. */
    static <T> T explaining(List<QueueRef> queues, Operations operations, Supplier<T> request) {
        try {
            return request.get();
        } catch (Failure failure) {
            if (!failure.isRejected(Reason.QUEUE_EMPTY)) {
                throw failure;
            }
            String noneReady = String.valueOf(failure.getMessage())
                    .replaceFirst("' is empty(?= \\(\\w+\\)$)", "' has no item that is ready");
            throw of(queues, operations)
                    .flatMap(ItemCounts::notReady)
                    .map(counts -> failure.because(noneReady + "; " + counts))
                    .orElse(failure);
        }
    }

    /** Returns a text such as "1 leased, 2 delayed"; empty if all items are ready. */
    Optional<String> notReady() {
        List<String> parts = new ArrayList<>();
        if (leased > 0) {
            parts.add(leased + " leased");
        }
        if (delayed > 0) {
            parts.add(delayed + " delayed");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }

    /** Returns a text such as "0 ready, 2 delayed". */
    String all() {
        return ready + " ready" + notReady().map(others -> ", " + others).orElse("");
    }
}
