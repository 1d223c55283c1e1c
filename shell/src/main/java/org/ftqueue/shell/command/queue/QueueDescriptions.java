package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.invocation.Operations;

/** Reads queues with their settings. All methods block. */
public final class QueueDescriptions {
    private QueueDescriptions() {}

    /** A queue with its settings. */
    record Described(QueueDetails details, Operations.Done done) {}

    /** Reads one queue; {@code read} runs a query. */
    static Described describe(QueueRef queue, Function<Query, Operations.Done> read) {
        Operations.Done done = read.apply(new Query.Describe(queue));
        return new Described(ManagementOps.DESCRIBE.decodeReply(done.applied().reply()), done);
    }

    /** Dead letters are ready items of the queue that has them, and unless they are orphaned, only the options of other queues tell of them. */
    static boolean isDeadLetterQueue(QueueDetails queue, Operations operations) {
        Label label = queue.summary().label();
        return label.toString().endsWith(".dead")
                || queue.orphaned() > 0
                || allQueues(operations).stream()
                        .anyMatch(other -> other.options().deadLetters().equals(Optional.of(label)));
    }

    /** Reads every queue that the caller may list. */
    public static List<QueueDetails> allQueues(Operations operations) {
        return matching(operations, "*");
    }

    /** Reads those of them whose labels match this glob. */
    public static List<QueueDetails> matching(Operations operations, String glob) {
        List<QueueDetails> all = new ArrayList<>();
        QueuePages.describe(glob, query -> operations.readNow(query).applied(), all::add);
        return all;
    }
}
