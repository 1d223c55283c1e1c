package org.ftqueue.shell.command.queue.load;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.records.Job;
import org.ftqueue.records.JobPast;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Output;

/** Counts the records of which an import would drop something, and warns before the first push. For one thread. */
final class NotKept {
    private static final String NEW_JOB =
            "each becomes a new job with a new idempotency key, so its effects are repeated, also those of 'once'";

    private enum Loss {
        DEAD("exported as dead; " + NEW_JOB + "; --retry repairs the dead letters themselves"),
        CANCELLED("cancelled; each becomes a ready job again"),
        RUN("delivered before; " + NEW_JOB + "; use --retry for dead letters, and a backup to move a cluster"),
        CHECKPOINTS(
                "found with checkpoints, which an import drops; such a job starts from the beginning; --retry and backups keep them"),
        BATCH("found with a batch, which will not wait for the new jobs; --batch NAME makes them members"),
        EXPIRY("found with expiresAt and no ttl; such a job will not expire; 'ftq queue export' writes a ttl"),
        QUEUE("found with another queue, which is ignored; all jobs go to the queue of this command");

        private final String warning;

        Loss(String warning) {
            this.warning = warning;
        }
    }

    private final Optional<String> queue;
    private final Optional<String> batch;
    private final Map<Loss, Long> counts = new EnumMap<>(Loss.class);

    /** Prepares to count for an import into this queue and batch. */
    NotKept(Label queue, Optional<Label> batch) {
        this.queue = Optional.of(queue.toString());
        this.batch = batch.map(Label::toString);
    }

    void add(Job job) {
        JobPast past = job.past();
        count(Loss.DEAD, past.isDead());
        count(Loss.CANCELLED, past.isCancelled());
        count(Loss.RUN, past.hasRun() && !past.isDead() && !past.isCancelled());
        count(Loss.CHECKPOINTS, past.hasCheckpoints());
        count(Loss.BATCH, past.batch().isPresent() && !past.batch().equals(batch));
        count(Loss.EXPIRY, past.expires() && job.options().ttlMillis() == 0);
        count(
                Loss.QUEUE,
                past.queue().isPresent() && !past.isDead() && !past.queue().equals(queue));
    }

    private void count(Loss loss, boolean applies) {
        if (applies) {
            counts.merge(loss, 1L, Long::sum);
        }
    }

    /** Prints a line for each kind of loss. */
    void warn(Output output) {
        counts.forEach(
                (loss, count) -> output.remark("ftq: " + PartialWork.counted(count, "record") + " " + loss.warning));
    }

    /** Returns whether the import may repeat the work of a job. */
    boolean repeatsWork() {
        return counts.containsKey(Loss.DEAD) || counts.containsKey(Loss.RUN);
    }
}
