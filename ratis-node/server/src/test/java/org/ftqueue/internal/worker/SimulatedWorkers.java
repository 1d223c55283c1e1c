package org.ftqueue.internal.worker;

import java.util.List;
import java.util.Set;

/**
 * The real workers of one language, on an {@link UnreliableCluster}. They report to a {@link WorkerHistory}. Confined to the test's thread.
 *
 * <p>The body of a job is its script: statements with {@code "; "} between them. A run begins after the last stored checkpoint.
 *
 * <pre>
 * job NAME               does nothing, like any statement of one word that is not listed here
 * sleep MILLIS           ends early at an interrupt
 * deaf MILLIS            ignores interrupts
 * push QUEUE TEXT...     one push with these items
 * bulk QUEUE             pushes an item so large that its request needs a turn at the node
 * send QUEUE             the same as a request of its own on the worker's client, without waiting for the answer
 * once QUEUE TEXT        commits an effect that pushes the text
 * join QUEUE BATCH       pushes a member of the batch
 * open QUEUE BATCH       opens a batch that ends with a push to the queue
 * close BATCH
 * checkpoint
 * fail                   an ordinary failure
 * reject                 a permanent failure
 * first STATEMENT        only in the first delivery
 * </pre>
 */
interface SimulatedWorkers extends AutoCloseable {
    /** The timeout of each handler. */
    int TIMEOUT_MILLIS = 10_000;

    /** The size of the item of {@code bulk} and {@code send}. */
    int BULK_BYTES = 40_000;

    /** Makes the workers of one run. The seed chooses the jitter of their backoff. */
    interface Language {
        SimulatedWorkers join(UnreliableCluster cluster, WorkerHistory history, long seed);
    }

    /** The options of one worker. {@code graceMillis} is how long its handlers may take after {@link #stop}. */
    record Settings(
            List<String> queues,
            int slots,
            int leaseMillis,
            int backoffMillis,
            int graceMillis,
            boolean sameGroup,
            boolean untilEmpty) {}

    /** Starts a worker with a client of its own, which stays open after the worker's end. Each worker needs a new number. */
    default void start(int worker, Settings settings) {
        start(worker, worker, settings);
    }

    /** The same in the process with this number, which other workers can share. */
    void start(int worker, int process, Settings settings);

    /** Lets nothing more of this worker reach the cluster. It may still report. */
    void kill(int worker);

    /** Begins the grace period of a worker. */
    void stop(int worker);

    /** Returns the ends that may follow {@code failed} or {@code returned}, if the cluster does not confirm those. */
    Set<String> corrections();

    @Override
    void close();
}
