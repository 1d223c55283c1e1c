package org.ftqueue.it.fault;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.load.StandingBacklog;
import org.ftqueue.it.process.TestCluster;

/** Tells how far the consumer of a {@link StandingBacklog} is. Methods block. */
final class BacklogHead implements AutoCloseable {
    /** For one more item, in a cluster whose nodes all run. */
    private static final Duration STEP = Duration.ofSeconds(30);

    private final FtqClient client;
    private final String label;

    BacklogHead(TestCluster cluster, String label) {
        this.label = label;
        this.client = FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(STEP));
    }

    /**
     * Returns the number of the first item.
     *
     * @throws ViolationException if the queue does not show one
     */
    long number() {
        return after(-1);
    }

    /**
     * Waits until the first item has at least this number.
     *
     * @throws ViolationException if the consumer stops before
     */
    void awaitAtLeast(long goal) {
        long now = number();
        while (now < goal) {
            now = after(now);
        }
    }

    private long after(long before) {
        try {
            return Awaitility.await()
                    .atMost(STEP)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(CompletionException.class)
                    .until(
                            () -> NumberedItems.numberOf(
                                    client.top(QueueRef.of(Label.of(label))).join()),
                            now -> now > before);
        } catch (ConditionTimeoutException e) {
            throw new ViolationException("the backlog in '" + label + "' does not get past item " + before, e);
        }
    }

    @Override
    public void close() {
        client.abort();
    }
}
