package org.ftqueue.it.load.work;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;

/** Numbered jobs in one queue, handled in batches. It keeps a bit for each job and no history, so there can be millions. Thread-safe. */
public final class BulkJobs {
    /** As long as the reasons that {@code ftq work} keeps. */
    private static final int REASON_BYTES = 900;

    private static final Duration LEASE = Duration.ofMinutes(30);

    private final FtqClient client;
    private final QueueRef queue;
    private final int bodyBytes;
    private final BitSet finished = new BitSet();
    private int repeated;

    /** Creates the queue, for bodies of this length: 4 bytes or more. Blocks. */
    public BulkJobs(FtqClient client, String label, int bodyBytes) {
        this.client = client;
        this.queue = QueueRef.of(client.create(Label.of(label)).join());
        this.bodyBytes = bodyBytes;
    }

    public QueueRef queue() {
        return queue;
    }

    /** Returns the command that pushes so many jobs, numbered from {@code first}. */
    public QueueCommand.Push push(int first, int count, PushOptions options) {
        return new QueueCommand.Push(
                queue,
                IntStream.range(first, first + count)
                        .mapToObj(job ->
                                ByteBuffer.allocate(bodyBytes).putInt(job).array())
                        .toList(),
                options);
    }

    /** Returns the command that fails an attempt with a reason that no other job has. */
    public static QueueCommand fail(TakenItem job, long backoffMillis) {
        String reason = job.item().id() + ": connection refused ";
        return new QueueCommand.GiveBack(
                job.lease(),
                QueueCommand.GiveBack.How.RELEASE,
                backoffMillis,
                reason + "x".repeat(REASON_BYTES - reason.length()));
    }

    /** Counts a job as finished, and returns its acknowledgement. */
    public synchronized QueueCommand finish(TakenItem job) {
        int number = ByteBuffer.wrap(job.item().body()).getInt();
        repeated += finished.get(number) ? 1 : 0;
        finished.set(number);
        return new QueueCommand.Acknowledge(job.lease());
    }

    /** Returns whether exactly so many jobs have finished, and none of them twice. */
    public synchronized boolean finishedOnce(int count) {
        return repeated == 0 && finished.cardinality() == count;
    }

    /** Leases up to so many jobs; none if the queue has none within the timeout. Blocks, and throws if the take is refused. */
    public List<TakenItem> take(int count, Duration timeout) {
        try {
            return client.takeItems(List.of(queue), count, LEASE, timeout, "bulk")
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refusal && refusal.reason() == Reason.QUEUE_EMPTY) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * Takes so many deliveries, and settles each take in one transaction. Blocks, and throws if a request is refused.
     *
     * @param timeout the longest wait for a job
     * @return the number of takes
     */
    public int work(int deliveries, int batch, Duration timeout, Function<TakenItem, QueueCommand> settlement) {
        int takes = 0;
        for (int left = deliveries; left > 0; takes++) {
            List<TakenItem> jobs = take(Math.min(batch, left), timeout);
            if (jobs.isEmpty()) {
                throw new IllegalStateException(
                        "no job came within " + timeout.toSeconds() + " s, with " + left + " to come",
                        new TimeoutException());
            }
            client.transaction(jobs.stream().map(settlement).toList()).join();
            left -= jobs.size();
        }
        return takes;
    }
}
