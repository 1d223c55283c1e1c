package org.ftqueue.shell.command.queue.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;

/**
 * Cuts records into steps of one transaction each. A step depends only on the records from its start on, and must do so in the same way
 * in later versions: a repeated import finds the steps of an earlier one by their sizes. For one thread.
 */
final class Steps {
    /** Leaves space for the operations of an {@link ImportKey}. */
    private static final int MAX_PUSHES = QueueCommand.Transaction.MAX_OPERATIONS - 10;

    private final Spool spool;
    private final int maxBytes;
    private final List<Spool.Entry> ahead = new ArrayList<>();

    /** @param maxBytes of the records of one step; a larger record goes alone */
    Steps(Spool spool, int maxBytes) {
        this.spool = spool;
        this.maxBytes = maxBytes;
    }

    /** Returns how many of the next records one transaction carries; 0 at the end. */
    int largest() {
        long bytes = 0;
        int pushes = 0;
        int count = 0;
        for (; count < QueueCommand.MAX_BATCH && (count < ahead.size() || spool.hasNext()); count++) {
            if (count == ahead.size()) {
                ahead.add(spool.next());
            }
            bytes += ahead.get(count).bytes();
            pushes += joinsPrevious(count) ? 0 : 1;
            if (count > 0 && (bytes > maxBytes || pushes > MAX_PUSHES)) {
                break;
            }
        }
        return count;
    }

    /** Returns the pushes of so many next records, at most {@link #largest}. Neighbours with equal options share one. */
    List<Push> pushes(int count) {
        List<Push> pushes = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= count; to++) {
            if (to == count || !joinsPrevious(to)) {
                Push first = ahead.get(from).push();
                pushes.add(
                        to - from == 1
                                ? first
                                : new Push(
                                        first.queue(),
                                        ahead.subList(from, to).stream()
                                                .map(entry ->
                                                        entry.push().items().get(0))
                                                .toList(),
                                        first.options()));
                from = to;
            }
        }
        return pushes;
    }

    private boolean joinsPrevious(int index) {
        if (index == 0) {
            return false;
        }
        PushOptions options = ahead.get(index).push().options();
        PushOptions previous = ahead.get(index - 1).push().options();
        return options.unique().isEmpty() && options.group().equals(previous.group()) && options.equals(previous);
    }

    /** Drops so many records, which are stored. */
    void advance(int count) {
        ahead.subList(0, count).clear();
    }

    /** Returns the line of the next record, if it has been read. */
    Optional<Long> line() {
        return ahead.stream().findFirst().map(Spool.Entry::line);
    }
}
