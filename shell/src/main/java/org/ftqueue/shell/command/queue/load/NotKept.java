package org.ftqueue.shell.command.queue.load;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.records.Job;
import org.ftqueue.records.JobPast;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.PartialWork;

/** Counts the records of which an import would drop something, so that it can refuse before the first push. For one thread. */
final class NotKept {
    private enum Loss {
        DEAD("exported as dead, and would repeat all effects (--retry repairs dead letters)"),
        CANCELLED("cancelled, and would be ready again"),
        RUN("delivered before, and would repeat all effects, also those of 'once' (a backup moves such jobs)"),
        CHECKPOINTS("found with checkpoints, and would start from the beginning (--retry and backups keep them)"),
        BATCH("found with a batch, and would be no member (--batch NAME adds the jobs to one)"),
        EXPIRY("found with expiresAt and no ttl, and would never expire ('ftq queue export' writes a ttl)"),
        QUEUE("found with another queue than the first record, and would go to the same one");

        private final String text;

        Loss(String text) {
            this.text = text;
        }
    }

    private final Optional<String> batch;
    private final Map<Loss, Long> counts = new EnumMap<>(Loss.class);
    private Optional<String> firstQueue = Optional.empty();
    private long firstLine;

    /** Prepares to count for an import into this batch. */
    NotKept(Optional<Label> batch) {
        this.batch = batch.map(Label::toString);
    }

    void add(Job job) {
        JobPast past = job.past();
        count(job, Loss.DEAD, past.isDead());
        count(job, Loss.CANCELLED, past.isCancelled());
        count(job, Loss.RUN, past.hasRun() && !past.isDead() && !past.isCancelled());
        count(job, Loss.CHECKPOINTS, past.hasCheckpoints());
        count(job, Loss.BATCH, past.batch().isPresent() && batch.isEmpty());
        count(job, Loss.EXPIRY, past.expires() && job.options().ttlMillis() == 0);
        if (past.queue().isPresent() && !past.isDead()) {
            firstQueue = firstQueue.or(past::queue);
            count(job, Loss.QUEUE, !past.queue().equals(firstQueue));
        }
    }

    private void count(Job job, Loss loss, boolean applies) {
        if (applies) {
            firstLine = counts.isEmpty() ? job.line() : firstLine;
            counts.merge(loss, 1L, Long::sum);
        }
    }

    /** Throws a {@link Failure} with the count of each kind of loss, if there is any. */
    void refuse(String source) {
        if (!counts.isEmpty()) {
            throw Failure.usage(counts.entrySet().stream()
                    .map(loss -> PartialWork.counted(loss.getValue(), "record") + " " + loss.getKey().text)
                    .collect(Collectors.joining(
                            "; ",
                            source + ", from line " + firstLine + ": ",
                            "; to push them as new jobs, add --as-new")));
        }
    }
}
