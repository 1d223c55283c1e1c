package org.ftqueue.shell.command.definitions.file;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.records.SettingWords;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.wire.ImportKeys;

/**
 * The values of the settings that a file omits. A dead-letter queue has those with which the cluster creates one, so that its items
 * never move on. They follow from the file alone, and so are the same on each cluster. Immutable.
 */
public final class QueueDefaults {
    /** The values of a queue that {@code ftq queue create} has made. */
    public static final SettingValues OF_NEW_QUEUE =
            SettingValues.DEFAULT.with(VisibilityTimeout.ROW, VisibilityTimeout.DEFAULT.millis());

    private static final OptionRow FAIR = Objects.requireNonNull(SettingWords.ROWS.get("fair"));

    private final Set<String> named = new HashSet<>();

    /** The dead-letter queues of fair queues. */
    private final Set<String> fair = new HashSet<>();

    /** Makes the defaults for a file with these queues. */
    public QueueDefaults(Map<Label, SettingValues> queues) {
        queues.forEach((label, values) -> values.value(SettingTable.DEAD_LETTERS, String.class)
                .filter(target -> !target.equals(label.toString()))
                .ifPresent(named::add));
        queues.forEach((label, values) -> {
            String given = of(label).with(values).text(SettingTable.DEAD_LETTERS);
            String target = given.isEmpty() ? label + ".dead" : given;
            if (isFair(values) && !target.equals(label.toString()) && !target.endsWith(".fifo")) {
                fair.add(target);
            }
        });
    }

    /** Returns a value for each key. */
    public SettingValues of(Label queue) {
        return isForDeadLetters(queue)
                ? OF_NEW_QUEUE
                        .with(SettingTable.MAX_DELIVERIES, 0L)
                        .with(SettingTable.DEAD_LETTERS, queue.toString())
                        .with(FAIR, fair.contains(queue.toString()))
                : OF_NEW_QUEUE;
    }

    /** Returns whether the cluster or an import creates such a queue on demand, so that a file need not name it. */
    public boolean isImplied(Label queue, SettingValues values) {
        return (isForDeadLetters(queue) || queue.toString().endsWith(ImportKeys.SUFFIX))
                && values.differingFrom(of(queue)).byName().isEmpty();
    }

    /** Returns those of a queue's values that a file must give. Other defaults follow from fairness, so that is always among them. */
    public SettingValues needed(Label queue, SettingValues all) {
        SettingValues needed = all.differingFrom(of(queue));
        if (lacksDeadLetters(queue, needed)) {
            needed = needed.with(SettingTable.DEAD_LETTERS, queue.toString());
        }
        return isFair(all) ? needed.with(FAIR, true) : needed;
    }

    /** Returns whether the given limit of deliveries would end no job, since the queue is by default its own dead-letter queue. */
    boolean lacksDeadLetters(Label queue, SettingValues given) {
        return isForDeadLetters(queue)
                && given.numberOrZero(SettingTable.MAX_DELIVERIES) > 0
                && !given.has(SettingTable.DEAD_LETTERS);
    }

    private static boolean isFair(SettingValues values) {
        return values.value(FAIR, Boolean.class).orElse(false);
    }

    private boolean isForDeadLetters(Label queue) {
        return queue.toString().endsWith(".dead") || named.contains(queue.toString());
    }
}
