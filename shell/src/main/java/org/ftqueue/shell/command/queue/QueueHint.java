package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.MissingQueue;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Nearest;
import org.ftqueue.shell.invocation.Operations;

/** Says which queue may have been meant: one with a similar label, or one whose label was taken for its id. */
public final class QueueHint {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern ITEM_ID = Pattern.compile("[0-9]++-[0-9]++(\\.[0-9a-f]++)?");

    private QueueHint() {}

    /** The same failure, and which queue has this number as its label if none has it as its id, or the other way round. */
    public static Failure explained(Failure failure, Invocation shell) {
        try {
            return failure.detail(MissingQueue.class)
                    .flatMap(missing -> hint(missing.queue(), new Operations(shell)))
                    .map(hint -> failure.because(failure.getMessage() + "; " + hint))
                    .orElse(failure);
        } catch (RuntimeException unanswered) {
            return failure;
        }
    }

    private static Optional<String> hint(QueueRef missing, Operations operations) {
        if (missing instanceof QueueRef.ById byId) {
            long id = operations.readNow(new Query.Id(Label.of(byId.id()))).number();
            return id < 0
                    ? Optional.empty()
                    : Optional.of("the queue with the label " + byId.id() + " has the id " + id);
        }
        String label = ((QueueRef.ByLabel) missing).label().toString();
        if (ITEM_ID.matcher(label).matches()) {
            return Optional.of("if " + label + " is the id of an item, put the label of its queue before it");
        }
        if (NUMBER.matcher(label).matches()) {
            int id = Integer.parseInt(label);
            var next = operations.readNow(new Query.ListQueues("*", Math.max(0, id - 1), 1));
            return Replies.page(next.applied()).queues().stream()
                    .filter(queue -> queue.id() == id)
                    .map(queue -> "the queue with the id " + id + " has the label '" + queue.label() + "'")
                    .findFirst();
        }
        return Nearest.among(label, labels(operations));
    }

    /** Only the first page, so that a mistake stays cheap on a cluster with many queues. */
    private static List<String> labels(Operations operations) {
        return Replies.page(operations
                        .glance(new Query.ListQueues("*", 0, Query.MAX_PAGE))
                        .applied())
                .queues()
                .stream()
                .map(queue -> queue.label().toString())
                .toList();
    }
}
