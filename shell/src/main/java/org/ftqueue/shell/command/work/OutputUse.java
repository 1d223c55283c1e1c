package org.ftqueue.shell.command.work;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;

/**
 * What becomes of the standard output of a program.
 *
 * @param to        the queue that it is pushed to; empty if it is shown
 * @param sameBatch whether the pushed items join the batch of the program's item
 * @param kept      whether it is also the result of that item
 */
record OutputUse(Optional<QueueRef> to, Results.Cut cut, boolean sameBatch, boolean kept) {
    /** Returns the buffer for one run. */
    Results newResults() {
        return kept
                ? new Results(QueueCommand.AcknowledgeWith.MAX_RESULT_BYTES, "--keep-output can store")
                : new Results();
    }

    /** Returns where a run writes: to its buffer, to the worker's own output, or to both. */
    Printed target(Results results, Printed shown) {
        if (to.isPresent()) {
            return results;
        }
        return kept ? new Both(results, shown) : shown;
    }

    /** Adds the output of a successful run to the acknowledgement of its item; throws if it is too large. */
    void addTo(WorkItem item, Results results) throws ProgramFailure {
        if (kept) {
            JobRun.of(item).keepJob();
            results.whole(cut == Results.Cut.RAW).ifPresent(item::result);
        }
        push(item, to.isPresent() ? results.items(cut) : List.of());
    }

    /** Adds the output so far to the item's next checkpoint, since a later run will not print it again. */
    void addSoFar(WorkItem item, Results results) {
        push(item, to.isPresent() ? results.takeItems(cut, kept) : List.of());
    }

    private void push(WorkItem item, List<byte[]> items) {
        if (!items.isEmpty()) {
            Optional<Label> batch = sameBatch ? item.batch() : Optional.empty();
            item.push(new QueueCommand.Push(
                    to.orElseThrow(),
                    items,
                    batch.map(PushOptions.NONE::inBatch).orElse(PushOptions.NONE)));
        }
    }

    private record Both(Printed first, Printed second) implements Printed {
        @Override
        public void add(byte[] bytes, int count) throws ProgramFailure {
            first.add(bytes, count);
            second.add(bytes, count);
        }

        @Override
        public void end() {
            first.end();
            second.end();
        }
    }
}
