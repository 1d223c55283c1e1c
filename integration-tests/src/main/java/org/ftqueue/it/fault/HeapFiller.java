package org.ftqueue.it.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.it.load.chat.NodeSocket;
import org.ftqueue.it.process.TestCluster;

/** Fills the heaps of a cluster, through one queue, with state that takes more memory than its items. Not thread-safe. */
final class HeapFiller implements AutoCloseable {
    private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);
    private static final Set<Reason> FULL = Set.of(Reason.NO_SPACE, Reason.LIMIT_EXCEEDED);
    private static final int KEYS_AT_ONCE = QueueCommand.Transaction.MAX_OPERATIONS - 1;
    private static final int ITEMS_AT_ONCE = 5_000;
    private static final int MOST_LEASES = QueueCommand.MAX_UNREADY - ITEMS_AT_ONCE;
    private static final int ANSWER_BYTES = 1_000_000;
    private static final byte[] SMALL = Item.of(1);

    private final TestCluster cluster;
    private final ClientOptions options;
    private final FtqClient client;
    private final QueueRef queue;
    private final List<SessionId> abandoned = new ArrayList<>();

    /** What the heaps are filled with. */
    enum Content {
        /** Push keys of an empty queue. */
        KEYS,
        /** Leases of tiny items. */
        LEASES,
        /** Tiny items with a delay and a time to live. Only the heap limits their number. */
        DELAYS,
        /** Answers with a large item, kept for workers that crashed. */
        ANSWERS
    }

    /** @param queue exists and is empty */
    HeapFiller(TestCluster cluster, ClientOptions options, QueueRef queue) {
        this.cluster = cluster;
        this.options = options;
        this.client = FtqClient.connect(options);
        this.queue = queue;
    }

    /**
     * Adds this content until the cluster refuses it. Leases also end when every item is leased, and answers when they add up to
     * twice the heap, since a cluster may make space for them instead.
     */
    void fill(Content content) {
        awaitSpace();
        switch (content) {
            case KEYS -> fillWithKeys();
            case LEASES -> fillWithLeases();
            case DELAYS -> fillWithDelays();
            case ANSWERS -> fillWithAnswers();
        }
    }

    /** Blocks until the cluster accepts a push. */
    void awaitSpace() {
        Awaitility.await("space for a push")
                .atMost(Fault.PATIENCE)
                .until(() -> isAccepted(client, new QueueCommand.Push(queue, List.of(SMALL))));
        client.purge(queue).join();
    }

    private void fillWithKeys() {
        long keys = 0;
        List<QueueCommand> operations = new ArrayList<>();
        do {
            operations.clear();
            while (operations.size() < KEYS_AT_ONCE) {
                String number = Long.toString(keys++);
                Label key = Label.of("k".repeat(Label.MAX_BYTES - number.length()) + number);
                operations.add(new QueueCommand.Push(
                        queue, List.of(SMALL), new PushOptions(0, Optional.of(key), HOUR_MILLIS)));
            }
            operations.add(new QueueCommand.Pop(queue, KEYS_AT_ONCE, false));
        } while (isAccepted(client, new QueueCommand.Transaction(operations)));
    }

    private void fillWithLeases() {
        QueueCommand push = new QueueCommand.Push(queue, Collections.nCopies(ITEMS_AT_ONCE, SMALL));
        int items = 0;
        while (items < MOST_LEASES && isAccepted(client, push)) {
            items += ITEMS_AT_ONCE;
        }
        // The takes must begin while there is space.
        for (int half = items / 2; items > half; items -= ITEMS_AT_ONCE) {
            client.pop(queue, ITEMS_AT_ONCE).join();
        }
        QueueCommand take = new QueueCommand.Take(List.of(queue), ITEMS_AT_ONCE, HOUR_MILLIS);
        while (items > 0 && isAccepted(client, take)) {
            items -= ITEMS_AT_ONCE;
        }
    }

    private void fillWithDelays() {
        QueueCommand push = new QueueCommand.Push(
                queue,
                Collections.nCopies(ITEMS_AT_ONCE, SMALL),
                PushOptions.NONE.delayedBy(HOUR_MILLIS).expiringAfter(HOUR_MILLIS));
        boolean accepted = true;
        while (accepted) {
            accepted = isAccepted(client, push);
        }
    }

    private void fillWithAnswers() {
        client.setOptions(queue, new QueueOptions(0, Optional.empty())).join();
        client.push(queue, List.of(new byte[ANSWER_BYTES])).join();
        long mostAnswers = 2L * (cluster.spec().heapMebibytes() << 20) / ANSWER_BYTES;
        boolean accepted = true;
        while (accepted && abandoned.size() < mostAnswers) {
            try (FtqClient worker = FtqClient.connect(options)) {
                Optional<SessionId> session = worker.session()
                        .thenApply(Optional::of)
                        .exceptionally(refused -> Optional.empty())
                        .join();
                session.ifPresent(abandoned::add);
                accepted = session.isPresent() && isAccepted(worker, new QueueCommand.Take(List.of(queue), 1, 1));
            }
        }
    }

    /** Returns false if the cluster is full. A lease that has not expired yet leaves the queue empty, which is no refusal. */
    private boolean isAccepted(FtqClient sender, QueueCommand command) {
        Outcome outcome = sender.submit(command).join().outcome();
        cluster.assertNoneDied();
        if (outcome instanceof Outcome.Rejected rejected && FULL.contains(rejected.reason())) {
            return false;
        } else if (outcome instanceof Outcome.Applied
                || (outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.QUEUE_EMPTY)) {
            return true;
        }
        throw new IllegalStateException("the cluster neither accepts nor refuses more: " + outcome);
    }

    /** Removes the items, leased or not, and closes the abandoned sessions. Keys stay until the queue is destroyed. */
    void drain() {
        client.purge(queue).join();
        for (SessionId session : abandoned) {
            Awaitility.await("session " + session + " to be closed")
                    .atMost(Fault.PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(() -> close(session));
        }
        abandoned.clear();
    }

    /** Returns whether the request reached the log; the session may have been closed before. */
    private boolean close(SessionId session) throws InterruptedException {
        try (NodeSocket socket = new NodeSocket(cluster.address(cluster.awaitLeader()), frame -> {}, () -> {})) {
            Outcome outcome = socket.ask(correlation -> new ClientFrame.Submit(correlation, Envelope.close(session)));
            return outcome instanceof Outcome.Applied
                    || (outcome instanceof Outcome.Rejected rejected
                            && rejected.position().isPresent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        client.abort();
    }
}
