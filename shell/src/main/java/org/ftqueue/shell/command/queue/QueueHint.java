package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.Replies;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Nearest;
import org.ftqueue.shell.invocation.Operations;

/** Says which queue may have been meant: one with a similar label, or one whose label was taken for its id. */
public final class QueueHint {
    private static final Pattern BY_ID = Pattern.compile("no queue with id (-?[0-9]+)");
    private static final Pattern BY_LABEL = Pattern.compile("no queue with label '([0-9]{1,9})'");

    private static final Pattern BY_ITEM = Pattern.compile("no queue with label '([0-9]+-[0-9]+(\\.[0-9a-f]+)?)'");

    private static final Pattern BY_ANY_LABEL = Pattern.compile("no queue with label '(.+)'");

    private QueueHint() {}

    /** The same failure, and which queue has this number as its label if none has it as its id, or the other way round. */
    public static Failure explained(Failure failure, Invocation shell) {
        if (!(failure.getCause() instanceof RejectedException rejected) || rejected.reason() != Reason.NO_SUCH_QUEUE) {
            return failure;
        }
        try {
            return hint(failure.getMessage(), new Operations(shell))
                    .map(hint -> failure.because(failure.getMessage() + "; " + hint))
                    .orElse(failure);
        } catch (RuntimeException unanswered) {
            return failure;
        }
    }

    private static Optional<String> hint(String message, Operations operations) {
        Matcher byItem = BY_ITEM.matcher(message);
        if (byItem.find()) {
            return Optional.of("if " + byItem.group(1) + " is the id of an item, put the label of its queue before it");
        }
        Matcher byId = BY_ID.matcher(message);
        if (byId.find()) {
            String label = byId.group(1);
            long id = operations.readNow(new Query.Id(Label.of(label))).number();
            return id < 0 ? Optional.empty() : Optional.of("the queue with the label " + label + " has the id " + id);
        }
        Matcher byLabel = BY_LABEL.matcher(message);
        if (byLabel.find()) {
            int id = Integer.parseInt(byLabel.group(1));
            var next = operations.readNow(new Query.ListQueues("*", Math.max(0, id - 1), 1));
            return Replies.page(next.applied()).queues().stream()
                    .filter(queue -> queue.id() == id)
                    .map(queue -> "the queue with the id " + id + " has the label '" + queue.label() + "'")
                    .findFirst();
        }
        Matcher byAnyLabel = BY_ANY_LABEL.matcher(message);
        return byAnyLabel.find() ? Nearest.among(byAnyLabel.group(1), labels(operations)) : Optional.empty();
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
