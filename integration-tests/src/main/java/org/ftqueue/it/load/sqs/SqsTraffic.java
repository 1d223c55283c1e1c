package org.ftqueue.it.load.sqs;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.check.SqsCheck;
import org.ftqueue.it.load.Incident;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.UserThreads;
import org.jspecify.annotations.Nullable;

/** Messages on a standard and a FIFO queue throughout a run, at level 8. They are judged at the end. For one thread; methods block. */
public final class SqsTraffic implements AutoCloseable {
    private static final int MOST_VIOLATIONS = 10;

    private final List<SqsUser> users;
    private final List<Incident> violations = new ArrayList<>();
    private @Nullable UserThreads threads;
    private int checkedMessages;

    /** Prepares clients of these SQS ports. */
    public SqsTraffic(List<NodeAddress> nodes) {
        users = List.of(new SqsUser("sqs", nodes), new SqsUser("sqs.fifo", nodes));
    }

    /** Creates the queues and starts the clients. No other client may create queues meanwhile. */
    public void start(RecordingClient creator, long seed) throws InterruptedException {
        for (SqsUser user : users) {
            user.createQueue();
            // The queue exists, but the history of the run must account for each queue id.
            creator.create(user.queue());
        }
        threads = new UserThreads(users, seed);
    }

    /** Sets whether the clients pause. */
    public void setIdle(boolean idle) {
        Objects.requireNonNull(threads).setIdle(idle);
    }

    /** Stops the clients, empties the queues and judges the histories. All nodes must run. Does nothing a second time. */
    public void finish(ClientOptions options) throws InterruptedException {
        if (threads == null) {
            return;
        }
        try (UserThreads running = threads) {
            threads = null;
            running.finish();
            users.forEach(this::judge);
        } catch (IllegalStateException e) {
            violations.add(Incident.of("SQS: " + e.getMessage(), e));
        }
        // The other checks would report the remaining messages as items that no client pushed.
        try (FtqClient client = FtqClient.connect(options)) {
            users.forEach(
                    user -> client.purge(QueueRef.of(Label.of(user.queue()))).join());
        }
    }

    private void judge(SqsUser user) {
        checkedMessages += user.sentMessages();
        SqsCheck.violations(user.history()).stream()
                .limit(MOST_VIOLATIONS)
                .forEach(violation -> violations.add(Incident.of("SQS queue " + user.queue() + ": " + violation)));
    }

    /** Returns the violations that {@link #finish} found, one line each. */
    public List<Incident> violations() {
        return List.copyOf(violations);
    }

    /** Returns how many messages {@link #finish} checked. */
    public int checkedMessages() {
        return checkedMessages;
    }

    @Override
    public void close() {
        if (threads != null) {
            threads.close();
        }
    }
}
