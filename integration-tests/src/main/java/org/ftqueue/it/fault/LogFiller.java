package org.ftqueue.it.fault;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.TestCluster;

/**
 * Makes log entries large until it is closed, and changes no queue: it pushes to a queue that does not exist, and such a push is
 * logged before it is rejected. Thread-safe.
 */
final class LogFiller implements AutoCloseable {
    /** Two are enough for one to wait while the other is written, so that every entry has one. */
    private static final int IN_FLIGHT = 2;

    private final TestCluster cluster;
    private final FtqClient client;
    private final QueueCommand push;
    private final int itemBytes;
    private final AtomicLong loggedBytes = new AtomicLong();
    private volatile boolean closed;

    /** Starts to push items of this size, and returns at once. */
    LogFiller(TestCluster cluster, int itemBytes) {
        byte[] item = new byte[itemBytes];
        new SplittableRandom(itemBytes).nextBytes(item);
        this.cluster = cluster;
        this.itemBytes = itemBytes;
        this.push = new QueueCommand.Push(QueueRef.of(Label.of("never-created")), List.of(item));
        this.client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
        for (int i = 0; i < IN_FLIGHT; i++) {
            pushNext();
        }
    }

    private void pushNext() {
        if (!closed) {
            var unused = client.submit(push).thenAcceptAsync(answer -> {
                if (answer.outcome() instanceof Outcome.Rejected rejected
                        && rejected.position().isPresent()) {
                    loggedBytes.addAndGet(itemBytes);
                }
                pushNext();
            });
        }
    }

    /** Blocks until this many bytes of items are in the log, however long that takes while the log grows. */
    void awaitLogged(long bytes) {
        while (loggedBytes.get() < bytes) {
            long before = loggedBytes.get();
            Awaitility.await("a log of more than " + before + " bytes")
                    .atMost(Fault.PATIENCE)
                    .until(() -> {
                        cluster.assertNoneDied();
                        return loggedBytes.get() > before;
                    });
        }
    }

    @Override
    public void close() {
        closed = true;
        client.abort();
    }
}
