package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.observe.failure.Cause;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.observe.failure.FailureTally;
import org.ftqueue.observe.failure.ReasonSample;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Progress;

/** Lists the failed jobs of one queue or of all, and counts them by cause, with a progress bar. Used once; blocks. */
final class FailureScan {
    /** One listing, which has at most {@code most} items. */
    private record Part(QueueDetails queue, FailureSource source, long most) {}

    private final Invocation shell;
    private final Operations operations;
    private final ItemFilter filter;
    private final Predicate<QueuedItem> wanted;
    private final FailureTally tally = new FailureTally();
    private final Set<FailureSource> sources;
    private final ReasonSample reasons = new ReasonSample();
    private Supplier<OrphanedLetters> orphaned = () -> OrphanedLetters.NONE;
    private long scanned;

    /** Prepares a scan of the jobs of these listings that pass the filter, in the cluster, and are wanted. */
    FailureScan(Invocation shell, Set<FailureSource> sources, ItemFilter filter, Predicate<QueuedItem> wanted) {
        this.sources = sources;
        this.shell = shell;
        this.operations = new Operations(shell);
        this.filter = filter;
        this.wanted = wanted;
    }

    /** Scans a queue, which may be a dead-letter queue. */
    FailureTally of(QueueRef named) {
        QueueDetails queue =
                QueueDescriptions.describe(named, operations::readNow).details();
        orphaned = () -> OrphanedLetters.possiblyOf(queue, operations);
        long ready = queue.summary().size();
        boolean holdsDeadLetters = ready > 0 && QueueDescriptions.isDeadLetterQueue(queue, operations);
        return scan(parts(queue, holdsDeadLetters ? ready : 0), false);
    }

    /** Scans every queue that the caller may read. A dead letter counts for the queue that it failed in. */
    FailureTally ofAllQueues() {
        List<QueueDetails> all = QueueDescriptions.allQueues(operations);
        orphaned = () -> OrphanedLetters.in(all);
        return scan(all.stream().flatMap(queue -> parts(queue, 0).stream()).toList(), true);
    }

    /** Returns the dead letters that the scan may have missed. */
    OrphanedLetters orphaned() {
        return sources.contains(FailureSource.DEAD) ? orphaned.get() : OrphanedLetters.NONE;
    }

    /** Returns the reasons of the jobs that were counted. */
    ReasonSample reasons() {
        return reasons;
    }

    private List<Part> parts(QueueDetails queue, long ready) {
        return Stream.of(
                        new Part(queue, FailureSource.DEAD, queue.dead()),
                        new Part(queue, FailureSource.READY, ready),
                        new Part(queue, FailureSource.RETRYING, queue.delayed()))
                .filter(part -> sources.contains(part.source()))
                .toList();
    }

    private FailureTally scan(List<Part> parts, boolean skipsRefused) {
        try (Progress progress =
                shell.progress("scanned", parts.stream().mapToLong(Part::most).sum())) {
            for (Part part : parts) {
                try {
                    scan(part, progress);
                } catch (Failure failure) {
                    boolean refused =
                            failure.isRejected(Reason.ACCESS_DENIED) || failure.isRejected(Reason.NO_SUCH_QUEUE);
                    if (!skipsRefused || !refused) {
                        throw failure;
                    }
                    shell.output()
                            .remark("ftq: jobs of queue '"
                                    + part.queue().summary().label() + "' are left out: " + failure.getMessage());
                }
            }
        }
        return tally;
    }

    private void scan(Part part, Progress progress) {
        if (part.most() == 0) {
            return;
        }
        var queue = part.queue().summary();
        long end = scanned + part.most();
        new ItemListing(operations::readNow, Long.MAX_VALUE, Cause.BODY_BYTES)
                .list(QueueRef.of(queue.id()), part.source().limit(filter), item -> true, items -> {
                    items.stream().filter(wanted).filter(part.source()::has).forEach(item -> {
                        tally.add(queue.label(), part.source(), item);
                        reasons.add(item);
                    });
                    scanned += items.size();
                    progress.reached(Math.min(scanned, end));
                });
        scanned = end;
    }
}
