package org.ftqueue.it.jobs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;

/** The node, in this JVM, the database and the interpreter that all cases share. Thread-safe, but no job may run during a restore. */
final class JobSite implements AutoCloseable {
    private final TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1));
    private final NodeId node = cluster.awaitLeader();
    private final String backup = cluster.directory().resolve("backup.ftqb").toString();
    private final InProcessFtq ftq =
            new InProcessFtq(UserEnvironment.at(cluster.directory().resolve("home")));
    private final AtomicInteger queues = new AtomicInteger();
    private final JobDatabase database;
    private final Interpreter interpreter;
    private volatile FtqClient client = connect();

    JobSite(JobDatabase database, Interpreter interpreter) {
        this.database = database;
        this.interpreter = interpreter;
    }

    private FtqClient connect() {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()));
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
        return new WorkerLink(cluster.address(node));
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
        ftq.done("--connect", NodeAddress.join(cluster.addresses()), "backup", "create", backup);
    }

    void restore() {
        client.close();
        cluster.terminate(node);
        FileTree.delete(cluster.dataOf(node));
        ftq.done("backup", "restore", backup, "--id=" + node, "--config=" + cluster.file());
        cluster.restart(node);
        cluster.awaitLeader();
        client = connect();
    }

    @Override
    public void close() {
        try (cluster) {
            client.close();
        }
    }
}
