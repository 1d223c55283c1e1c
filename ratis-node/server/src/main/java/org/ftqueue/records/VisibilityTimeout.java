package org.ftqueue.records;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies;
import org.ftqueue.internal.wire.queue.OptionRow;

/**
 * The lease of an SQS receive that names none. It is stored among the queue's SQS attributes, so it has its own requests.
 *
 * @param seconds as the attribute is stored; empty for the default
 */
public record VisibilityTimeout(String seconds) {
    private static final SqsAttribute ATTRIBUTE = SqsAttribute.VISIBILITY_TIMEOUT;

    /** That of a new queue. */
    public static final VisibilityTimeout DEFAULT = new VisibilityTimeout("");

    /** Its row beside those of the {@link SettingTable}. It has no tag. */
    public static final OptionRow ROW = new OptionRow(
            0,
            Level.THIRD,
            "visibilityTimeoutMillis",
            "visibility",
            OptionRow.Kind.MILLIS,
            SqsCommands.MAX_VISIBILITY_SECONDS * 1_000L,
            List.of(new OptionRow.Flag("--visibility-timeout", VisibilityTimeout.HELP)));

    public static final String HELP =
            "Lease for SQS programs that name none in a receive, up to 12h (default for a new queue: 30s).";

    /** Returns that of a described queue. */
    public static VisibilityTimeout of(SqsReplies.Description queue) {
        return new VisibilityTimeout(queue.definition().attributes().getOrDefault(ATTRIBUTE.title(), ""));
    }

    /** Returns the timeout of so many milliseconds, which must be whole seconds. The default is not stored. */
    public static VisibilityTimeout ofMillis(long millis) {
        return millis == DEFAULT.millis() ? DEFAULT : new VisibilityTimeout(Long.toString(millis / 1_000));
    }

    /** Returns its length, also if it is the default. */
    public long millis() {
        return Long.parseLong(seconds.isEmpty() ? ATTRIBUTE.in(Map.of()) : seconds) * 1_000;
    }

    /** Returns the command that sets it and nothing else. */
    public QueueCommand commandFor(Label queue) {
        return new SqsCommands.SqsSetQueue(
                queue, "", false, Map.of(ATTRIBUTE.title(), seconds), Optional.empty(), Map.of(), List.of());
    }
}
