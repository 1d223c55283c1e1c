package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionDetail.GroupFull;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.wire.OneLine;

/**
 * Tells results that exceed the limit of their queue or group from results that wait for free space. The limit is that of the refusal's
 * detail, since a worker may lack the right to ask for it. Thread-safe.
 */
final class OversizedResults {

    private OversizedResults() {}

    /** Returns whether the pushes of this acknowledgement would be refused even if their queue were empty; false if that is unknown. */
    static boolean neverFit(QueueCommand acknowledgement, Outcome.Rejected refusal) {
        RejectionDetail detail = refusal.detail().orElse(null);
        if (detail instanceof QueueFull full) {
            long all = pushesTo(full.label(), acknowledgement, refusal)
                    .mapToLong(
                            push -> full.inBytes() ? bytes(push) : push.items().size())
                    .sum();
            return Math.max(all, full.added()) > full.limit();
        } else if (detail instanceof GroupFull full) {
            long all = pushesTo(full.label(), acknowledgement, refusal)
                    .filter(push -> same(
                            full.group(),
                            push.options().group().map(Label::toString).orElse("")))
                    .mapToLong(push -> push.items().size())
                    .sum();
            return Math.max(all, full.added()) > full.limit();
        }
        return false;
    }

    private static Stream<Push> pushesTo(String label, QueueCommand acknowledgement, Outcome.Rejected refusal) {
        List<QueueCommand> operations =
                acknowledgement instanceof Transaction transaction ? transaction.operations() : List.of();
        Optional<QueueRef> refused = Answers.refusedTarget(refusal, operations);
        return operations.stream()
                .filter(Push.class::isInstance)
                .map(Push.class::cast)
                .filter(push -> push.queue() instanceof QueueRef.ByLabel queue
                        ? same(label, queue.label().toString())
                        : refused.equals(Optional.of(push.queue())));
    }

    /** A follower derives the detail from a hint in which the leader has replaced control characters. */
    private static boolean same(String ofDetail, String name) {
        return OneLine.of(ofDetail).equals(OneLine.of(name));
    }

    private static long bytes(Push push) {
        List<byte[]> items = push.items();
        return items.stream().mapToLong(item -> item.length).sum()
                + (long) items.size() * push.options().attributes().storedBytes();
    }
}
