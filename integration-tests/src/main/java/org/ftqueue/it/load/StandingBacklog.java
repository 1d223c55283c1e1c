package org.ftqueue.it.load;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.jspecify.annotations.Nullable;

/**
 * A queue that is longer than the memory for items. A thread consumes at its head and pushes at its end, so chunks are written and
 * read throughout a run. Every item is checked. For one thread, beside its own.
 */
public final class StandingBacklog implements AutoCloseable {
    private static final String PLAIN = "standing";
    private static final String FAIR = "standing-fair";

    /** The labels of the queues of {@link #plain} and {@link #fair}. */
    public static final List<String> LABELS = List.of(PLAIN, FAIR);

    private static final int TENANTS = 3;
    private static final Size FAIR_SIZE = new Size(30_000, 200, 80);

    /** Longer than any fault keeps a cluster from answering. */
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    /** How long the queue may stay stalled while all nodes run. */
    private static final Duration STALL = Duration.ofSeconds(20);

    private static final int HEAPS = 10;

    private final ClientOptions options;
    private final FtqClient client;
    private final Size size;
    private final NumberedItems items;
    private final Consumer<NumberedItems> setUp;
    private final Thread thread = new Thread(this::turnOver, "standing-backlog");
    private volatile boolean idle;
    private volatile boolean ending;
    private volatile @Nullable Incident failure;
    private boolean finished;

    /**
     * The length of a backlog, and the pace at which it moves.
     *
     * @param pauseMillis after each item
     */
    public record Size(long bytes, int itemBytes, int pauseMillis) {
        /** Enough for some hundred small chunks. */
        public static final Size SMALL = new Size(100_000, 200, 20);

        /** Returns ten times this heap. Items are large: with the small chunks of a fault run, the heap has a reference for each. */
        public static Size beyond(int heapMebibytes) {
            return new Size(HEAPS * ((long) heapMebibytes << 20), 128 << 10, 200);
        }
    }

    /** Connects; {@link #start} fills the queue. */
    public static StandingBacklog plain(ClientOptions options, Size size) {
        return new StandingBacklog(options, PLAIN, size, items -> {});
    }

    /** As {@link #plain}, for a small backlog in a fair queue, whose tenants must take turns; see {@link NumberedItems#shareAmong}. */
    public static StandingBacklog fair(ClientOptions options, Consumer<String> passed) {
        return new StandingBacklog(
                options,
                FAIR,
                FAIR_SIZE,
                items -> items.shareAmong(TENANTS, line -> passed.accept("queue '" + FAIR + "': " + line)));
    }

    private StandingBacklog(ClientOptions options, String label, Size size, Consumer<NumberedItems> setUp) {
        this.options = options;
        this.setUp = setUp;
        this.client = FtqClient.connect(options.withDeadline(DEADLINE));
        this.size = size;
        this.items = new NumberedItems(client, label, size.itemBytes());
        items.waitForSpace();
        thread.setDaemon(true);
    }

    /** Creates and fills the queue, and starts the thread. Blocks. */
    public void start(RecordingClient creator) {
        creator.create(items.label());
        setUp.accept(items);
        client.submit(new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER)).join();
        items.pushBytes(size.bytes());
        thread.start();
    }

    /** Sets whether the thread rests. */
    public void setIdle(boolean rests) {
        idle = rests;
    }

    /** Refusals are left to {@link #finish}: while nodes are away, the only good copy of a chunk may be, too. */
    private void turnOver() {
        long length = items.end();
        try {
            while (!ending) {
                if (!idle) {
                    if (items.first() % 2 == 0) {
                        items.tryPop(1);
                    } else {
                        items.tryTake(1);
                    }
                    if (items.end() - items.first() < length) {
                        items.tryPush(1);
                    }
                }
                TimeUnit.MILLISECONDS.sleep(size.pauseMillis());
            }
        } catch (RuntimeException e) {
            failure = Incident.of(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns what has ended the thread early, if anything has. */
    public Optional<Incident> violation() {
        return Optional.ofNullable(failure);
    }

    /** Ends the thread and drains the queue, which is empty afterwards. All nodes must run. Does nothing a second time. Blocks. */
    public void finish() throws InterruptedException {
        ending = true;
        thread.join(STALL.toMillis());
        if (thread.isAlive()) {
            client.abort();
            thread.join();
            failure = Incident.timeout(items + " got no answer while all nodes ran");
        }
        if (finished) {
            return;
        }
        finished = true;
        try {
            if (failure == null && items.end() > 0) {
                drain();
            }
        } catch (RuntimeException e) {
            failure = Incident.of(String.valueOf(e.getMessage()), e);
        }
        // A cluster that has lost a command refuses the later ones of that session.
        try (FtqClient fresh = FtqClient.connect(options)) {
            fresh.submit(new QueueCommand.Purge(QueueRef.of(Label.of(items.label()))))
                    .join();
        }
    }

    private void drain() throws InterruptedException {
        long stalledAt = -1;
        long sinceNanos = 0;
        for (Optional<Outcome.Rejected> refusal = items.tryDrainTo(items.end());
                refusal.isPresent();
                refusal = items.tryDrainTo(items.end())) {
            if (items.first() != stalledAt) {
                stalledAt = items.first();
                sinceNanos = System.nanoTime();
            } else if (System.nanoTime() - sinceNanos > STALL.toNanos()) {
                throw new IllegalStateException(items + " does not go on: " + refusal.get());
            }
            TimeUnit.MILLISECONDS.sleep(size.pauseMillis());
        }
        items.drain();
    }

    /** Returns how many items were consumed and found right. To be called after {@link #finish}. */
    public long checkedItems() {
        return items.first();
    }

    @Override
    public void close() {
        ending = true;
        client.abort();
    }
}
