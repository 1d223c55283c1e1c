package org.ftqueue.shell.command.definitions.file;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.queue.VisibilityTimeout;
import org.ftqueue.wire.queue.ImportKeys;
import org.ftqueue.wire.queue.SettingTable;
import org.ftqueue.wire.queue.SettingValues;

/**
 * The values of the settings that a file omits. A dead-letter queue has those with which the cluster creates one, so that its items
 * never move on. They follow from the file alone, and so are the same on each cluster. Immutable.
 */
public final class QueueDefaults {
    /** The values of a queue that {@code ftq queue create} has made. */
    public static final SettingValues OF_NEW_QUEUE =
            SettingValues.DEFAULT.with(VisibilityTimeout.ROW, VisibilityTimeout.DEFAULT.millis());

    private final Set<String> named = new HashSet<>();

    /** Makes the defaults for a file with these queues. */
    public QueueDefaults(Map<Label, SettingValues> queues) {
        queues.forEach((label, values) -> values.value(SettingTable.DEAD_LETTERS, String.class)
                .filter(target -> !target.equals(label.toString()))
                .ifPresent(named::add));
    }

    /** Returns a value for each key. */
    public SettingValues of(Label queue) {
        return isForDeadLetters(queue)
                ? OF_NEW_QUEUE.with(SettingTable.MAX_DELIVERIES, 0L).with(SettingTable.DEAD_LETTERS, queue.toString())
                : OF_NEW_QUEUE;
    }

    /** Returns whether the cluster or an import creates such a queue on demand, so that a file need not name it. */
    public boolean isImplied(Label queue, SettingValues values) {
        return (isForDeadLetters(queue) || queue.toString().endsWith(ImportKeys.SUFFIX))
                && values.differingFrom(of(queue)).byName().isEmpty();
    }

    private boolean isForDeadLetters(Label queue) {
        return queue.toString().endsWith(".dead") || named.contains(queue.toString());
    }
}
