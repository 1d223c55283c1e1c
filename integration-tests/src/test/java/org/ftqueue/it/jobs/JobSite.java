package org.ftqueue.it.jobs;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;

/** The node, in this JVM, the database and the interpreter that all cases share. Thread-safe, but no job may run during a restore. */
final class JobSite implements AutoCloseable {
    private final RestorableNode node = new RestorableNode();
    private final AtomicInteger queues = new AtomicInteger();
    private final JobDatabase database;
    private final Interpreter interpreter;
    private volatile FtqClient client = connect();

    JobSite(JobDatabase database, Interpreter interpreter) {
        this.database = database;
        this.interpreter = interpreter;
    }

    private FtqClient connect() {
        return FtqClient.connect(ClientOptions.of(List.of(node.address())));
    }

    /** Returns the operator's client, which no fault strikes. */
    FtqClient client() {
        return client;
    }

    JobDatabase database() {
        return database;
    }

    Interpreter interpreter() {
        return interpreter;
    }

    WorkerLink newLink() {
        return new WorkerLink(node.address());
    }

    /** Creates the queues for one job and its pushes, and returns the label of the first. */
    String newQueue() {
        String label = "job" + queues.incrementAndGet();
        CompletableFuture.allOf(client.create(Label.of(label)), client.create(Label.of(label + "-out")))
                .join();
        client.settings(QueueRef.of(Label.of(label)))
                .keepDone(Duration.ofDays(1))
                .apply()
                .join();
        return label;
    }

    void backUp() {
        node.backUp();
    }

    void restore() {
        client.close();
        node.restore();
        client = connect();
    }

    @Override
    public void close() {
        try (node) {
            client.close();
        }
    }
}
