package org.ftqueue.testing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.Groups;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Clock;

/**
 * A real client on the real state machine, in memory.
 *
 * <p>The time of the queues stands still until {@link #advance}. Workers of {@link #client} take items only during {@link #runDueJobs},
 * except those that work until their queues are empty. Timeouts of handlers and waits use real time. The client is thread-safe; the other
 * methods are for the test's thread.
 */
public final class InMemoryFtq implements AutoCloseable {
    private static final int MAX_JOBS = 100_000;
    private static final Duration MAX_ADVANCE = Duration.ofDays(3_660);

    private final KitThread thread = new KitThread();
    private final ConcurrentLinkedQueue<Runnable> jobs = new ConcurrentLinkedQueue<>();
    private final List<Runnable> purges = new CopyOnWriteArrayList<>();
    private final List<Runnable> looks = new CopyOnWriteArrayList<>();
    private final MemoryNode node;
    private final SteppedWorkers workers;

    /** Starts without queues, at the current time. */
    public InMemoryFtq() {
        this(Instant.ofEpochMilli(Clock.system().timeOfDayMillis()));
    }

    /** Starts without queues, at a time after 1970-01-01T00:00Z and before the year 2200. */
    public InMemoryFtq(Instant start) {
        LibraryVersions.requireOne();
        if (start.toEpochMilli() < 1 || !start.isBefore(Instant.parse("2200-01-01T00:00:00Z"))) {
            throw new IllegalArgumentException(
                    "the clock starts after 1970-01-01T00:00Z and before the year 2200, not at " + start);
        }
        node = new MemoryNode(start.toEpochMilli());
        // Sessions expire as the test moves the time, and the client limits new ones by its own clock.
        Clock both = () -> Clock.system().monotonicNanos()
                + TimeUnit.MILLISECONDS.toNanos(node.nowMillis() - start.toEpochMilli());
        workers = new SteppedWorkers(
                node.connect(ClientOptions.of(List.of(new NodeAddress("in-memory", 1))), both, thread), jobs::add);
    }

    /** Returns the client, always the same one. */
    public FtqClient client() {
        return workers.client();
    }

    /** Returns the time of the queues as a clock in UTC, for the code under test. */
    public java.time.Clock clock() {
        InstantSource source = () -> Instant.ofEpochMilli(node.nowMillis());
        return source.withZone(ZoneOffset.UTC);
    }

    /** Creates the queues that do not exist yet. */
    public void create(String... queues) {
        for (String queue : queues) {
            client().create(Label.of(queue)).join();
        }
    }

    /** Makes a queue keep acknowledged items for this time, and creates the queue if necessary. */
    public void keepDone(String queue, Duration time) {
        create(queue);
        keepDone(QueueRef.of(Label.of(queue)), time.toMillis());
    }

    private void keepDone(QueueRef queue, long millis) {
        client().configure(QueueCommand.Configure.keepDone(queue, millis)).join();
    }

    /** Makes a queue fair, and creates it if necessary. The result sets the limits and overrides of its groups. */
    public Groups fair(String queue) {
        create(queue);
        Groups groups = client().groups(QueueRef.of(Label.of(queue)));
        groups.makeFair().join();
        return groups;
    }

    /** Pushes texts to a group of a queue, and creates the queue if necessary. */
    public void pushInGroup(String queue, String group, String... bodies) {
        create(queue);
        client().push(
                        QueueRef.of(Label.of(queue)),
                        Stream.of(bodies).map(Item::of).toList(),
                        PushOptions.NONE.inGroup(Label.of(group)))
                .join();
    }

    /** Pushes texts to a queue, and creates the queue if necessary. */
    public void push(String queue, String... bodies) {
        create(queue);
        client().push(
                        QueueRef.of(Label.of(queue)),
                        Stream.of(bodies).map(Item::of).toList())
                .join();
    }

    /** Moves the clock by whole milliseconds: delays, leases and batches end, done items expire, and schedules push. Runs no job. */
    public void advance(Duration time) {
        if (time.isNegative() || time.compareTo(MAX_ADVANCE) > 0) {
            throw new IllegalArgumentException("the clock moves forward by at most ten years at once, not by " + time);
        }
        settle();
        CompletableFuture.runAsync(() -> node.advance(time.toMillis()), thread).join();
        thread.awaitIdle();
    }

    /**
     * Runs handlers on this thread, one at a time, until no worker finds a ready item. A handler that throws fails its job, not this call.
     *
     * @return the number of handler calls
     * @throws IllegalStateException if a worker cannot go on, or jobs are still due after 100,000 calls
     */
    public int runDueJobs() {
        return runDueJobs(MAX_JOBS);
    }

    /**
     * As {@link #runDueJobs}, but each handler that returns is called again with its item, as if the worker had died before the
     * acknowledgement. The pushes and the result of the first call are dropped, except those of its checkpoints and of once.
     *
     * @return the number of deliveries
     */
    public int runDueJobsTwice() {
        workers.setTwice(true);
        try {
            return runDueJobs();
        } finally {
            workers.setTwice(false);
        }
    }

    /**
     * As {@link #runDueJobs}, but each run ends after the first step or checkpoint that it stores, as at a deployment. Its job goes on in
     * a new run.
     *
     * @return the number of runs
     */
    public int runDueJobsInterrupted() {
        workers.setInterruptsEach(true);
        try {
            return runDueJobs();
        } finally {
            workers.setInterruptsEach(false);
        }
    }

    /**
     * Runs jobs until one has stored this step or checkpoint, and ends its run there, as at a deployment. The job is then ready again.
     *
     * @throws IllegalStateException if no due job stores it
     */
    public void runDueJobsUntil(String step) {
        workers.interruptAfter(Optional.of(step));
        boolean missed;
        try {
            runDueJobs();
        } finally {
            missed = workers.interruptAfter(Optional.empty());
        }
        if (missed) {
            throw new IllegalStateException("no job has stored the step or checkpoint '" + step + "'");
        }
    }

    int runDueJobs(int most) {
        looks.forEach(Runnable::run);
        workers.setPaused(false);
        int calls = run(most);
        workers.setPaused(true);
        calls += run(Integer.MAX_VALUE);
        workers.awaitListeners();
        if (calls > most) {
            throw new IllegalStateException("jobs are still due after " + most
                    + " handler calls; a job that pushes itself again needs a delay");
        }
        return calls;
    }

    private int run(int most) {
        int calls = 0;
        thread.awaitIdle();
        for (; calls < most && !jobs.isEmpty(); calls++) {
            jobs.remove().run();
            settle();
        }
        return calls;
    }

    /** Returns the ready, leased and delayed items of a queue, which must exist. */
    public List<QueuedItem> items(String queue) {
        return list(queue, ItemFilter.ALL).stream()
                .filter(item -> item.state() != ItemState.DEAD)
                .toList();
    }

    /** Returns the bodies of {@link #items} as UTF-8. */
    public List<String> texts(String queue) {
        return items(queue).stream().map(item -> Item.text(item.body())).toList();
    }

    /** Returns the dead letters of a queue; {@link QueuedItem#failure} has the reason of each. */
    public List<QueuedItem> deadLetters(String queue) {
        return list(queue, ItemFilter.ALL.in(ItemState.DEAD));
    }

    /** Returns the acknowledged items that a queue keeps, with their results. Throws {@link IllegalStateException} if it has none and no {@link #keepDone}. */
    public List<QueuedItem> done(String queue) {
        return kept(queue).stream().filter(item -> !item.cancelled()).toList();
    }

    /** As {@link #done}, for the cancelled items. */
    public List<QueuedItem> cancelled(String queue) {
        return kept(queue).stream().filter(QueuedItem::cancelled).toList();
    }

    private List<QueuedItem> kept(String queue) {
        List<QueuedItem> kept = list(queue, ItemFilter.ALL.in(ItemState.DONE));
        if (kept.isEmpty()
                && client().details(QueueRef.of(Label.of(queue)))
                                .join()
                                .settings()
                                .keepDoneMillis()
                        == 0) {
            throw new IllegalStateException(
                    "queue '" + queue + "' keeps no done items; call keepDone before its jobs run");
        }
        return kept;
    }

    /** Returns the results of {@link #done} as UTF-8. Items without a result are left out. */
    public List<String> results(String queue) {
        return done(queue).stream()
                .flatMap(item -> item.result().stream())
                .map(Item::text)
                .toList();
    }

    /** Returns the progress of a batch, which must exist. */
    public BatchInfo batch(String name) {
        settle();
        return client().batches().show(Label.of(name)).join();
    }

    /** Returns the 1,000 largest groups of a fair queue, with the limit that holds each back. */
    public List<GroupInfo> groups(String queue) {
        settle();
        return client().groups(QueueRef.of(Label.of(queue)))
                .largest(QueueCommand.Query.MAX_PAGE)
                .join()
                .groups();
    }

    private List<QueuedItem> list(String queue, ItemFilter filter) {
        settle();
        List<QueuedItem> items = new ArrayList<>();
        Optional<ItemPage.Cursor> from = Optional.empty();
        do {
            ItemPage page = client().items(QueueRef.of(Label.of(queue)), filter, from, QueueCommand.Query.MAX_PAGE)
                    .join();
            items.addAll(page.items());
            from = page.next();
        } while (from.isPresent());
        return items;
    }

    private void settle() {
        looks.forEach(Runnable::run);
        thread.awaitIdle();
    }

    /**
     * Runs this action before a test reads or runs jobs, or moves the time. The starter adds the jobs of the test's transaction then.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
    public void beforeLook(Runnable action) {
        looks.add(action);
    }

    /** Makes each {@link #purge} begin with this action. The Spring Boot starter empties its outbox in this way. */
    public void beforePurge(Runnable action) {
        purges.add(action);
    }

    /** Deletes all items, also dead and done ones, and all batches. Queues, schedules, deduplication keys and the time stay. */
    public void purge() {
        purges.forEach(Runnable::run);
        // Batches go first: purging their members would push their follow-ups.
        client().batches()
                .list()
                .join()
                .forEach(batch -> client().batches().remove(batch.name()).join());
        QueueDetails.Page page = new QueueDetails.Page(List.of(), 0, true);
        while (page.more()) {
            page = client().listDetails("*", page.lastId(), QueueCommand.Query.MAX_PAGE)
                    .join();
            for (QueueDetails details : page.queues()) {
                QueueRef queue = QueueRef.of(details.summary().id());
                client().purge(queue).join();
                keepDone(queue, 0);
                keepDone(queue, details.settings().keepDoneMillis());
            }
        }
    }

    /** Ends the workers, and closes the client. */
    @Override
    public void close() {
        workers.stop();
        client().close();
    }
}
