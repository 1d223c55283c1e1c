package org.ftqueue.shell.command.queue;

import java.util.Comparator;
import java.util.List;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Visible;

/**
 * The dead letters that a {@link FailureScan} misses, because they are {@linkplain QueueDetails#orphaned orphaned}. No item is read.
 *
 * @param holders the queues that have them, the one with most first
 */
record OrphanedLetters(List<QueueDetails> holders) {
    static final OrphanedLetters NONE = new OrphanedLetters(List.of());

    private static final int MOST_NAMED = 10;

    /** Returns those in these queues. */
    static OrphanedLetters in(List<QueueDetails> queues) {
        return new OrphanedLetters(queues.stream()
                .filter(queue -> queue.orphaned() > 0)
                .sorted(Comparator.comparingLong(QueueDetails::orphaned).reversed())
                .toList());
    }

    /** Returns those that may have failed in this queue: none if it has never had a dead letter. Blocks. */
    static OrphanedLetters possiblyOf(QueueDetails origin, Operations operations) {
        return origin.outcomes().deadLettered() == 0
                ? NONE
                : in(QueueDescriptions.allQueues(operations).stream()
                        .filter(queue ->
                                queue.summary().id() != origin.summary().id())
                        .toList());
    }

    long count() {
        return holders.stream().mapToLong(QueueDetails::orphaned).sum();
    }

    /** Names their queues, each with the remedy. */
    void warn(Output output) {
        holders.stream().limit(MOST_NAMED).forEach(holder -> output.remark(Visible.line(warning(holder))));
        if (holders.size() > MOST_NAMED) {
            output.remark("ftq: these are the largest " + MOST_NAMED + " of " + holders.size() + " such queues");
        }
    }

    private static String warning(QueueDetails holder) {
        String label = holder.summary().label().toString();
        return "ftq: not counted here: queue '" + label + "' holds "
                + PartialWork.counted(holder.orphaned(), "dead letter")
                + " of queues that no longer use it; to list, retry or delete by cause: ftq "
                + ShellWord.line(List.of("queue", "failures", label));
    }
}
