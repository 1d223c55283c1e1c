package org.ftqueue.shell.load;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.jspecify.annotations.Nullable;

/**
 * Producers that push the numbers 1, 2, 3 … into a queue of their own, and as many workers that take and acknowledge them. Each has
 * a thread and a client, and tells the {@link LoadHistory} every answer. A push is never repeated by the load, only by its client, under
 * the same request id. Thread-safe.
 */
public final class Load {
    /** Short, since the check waits for the items of a take whose answer was lost. */
    private static final Duration LEASE = Duration.ofSeconds(3);

    private static final int ITEMS_OF_A_TAKE = 16;

    /** How long a worker waits for items before it looks whether the load has stopped. */
    private static final Duration WAIT = Duration.ofMillis(200);

    private static final Duration AFTER_A_REJECTION = Duration.ofMillis(100);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);
    private static final Duration LAST_REQUEST = Duration.ofSeconds(2);

    private final LoadClients clients;
    private final FtqClient control;
    private final Label label;
    private final QueueRef queue;
    private final long betweenPushesNanos;
    private final AtomicLong nextPushNanos = new AtomicLong(System.nanoTime());
    private final LoadHistory history = new LoadHistory();
    private final Pauses pauses = new Pauses();
    private final Crew producers = new Crew();
    private final Crew workers = new Crew();

    /** Of the latest push that was not confirmed, until another one is. */
    private volatile @Nullable Outcome setback;

    private volatile @Nullable RuntimeException bug;

    /** The verdict on a load that has ended, and its pauses. */
    public record Report(Verdict verdict, List<Pauses.Period> pauses) {}

    /** A step of a producer or worker; returns false after the last one. */
    private interface Step {
        boolean run() throws InterruptedException;
    }

    /** Threads that repeat a step until they are stopped. */
    private final class Crew {
        private final List<Thread> threads = new ArrayList<>();
        private final CountDownLatch stopped = new CountDownLatch(1);

        void add(String name, Step step) {
            threads.add(DaemonThreads.start(name, () -> repeat(step)));
        }

        private void repeat(Step step) {
            try {
                while (stopped.getCount() > 0 && step.run()) {
                    // The step is all the work.
                }
            } catch (InterruptedException abandoned) {
                // Nobody will read the history.
            } catch (RuntimeException unexpected) {
                bug = unexpected;
            }
        }

        /** Returns false if the crew is stopped within this time. */
        boolean rest(long nanos) throws InterruptedException {
            return !stopped.await(nanos, TimeUnit.NANOSECONDS);
        }

        /** Returns when the requests in flight have an outcome, which takes at most their deadline. */
        void stop() throws InterruptedException {
            stopped.countDown();
            for (Thread thread : threads) {
                thread.join();
            }
        }

        void interrupt() {
            stopped.countDown();
            threads.forEach(Thread::interrupt);
        }
    }

    private Load(LoadClients clients, Label label, Rate rate) {
        this.clients = clients;
        this.control = clients.all().get(0);
        this.label = label;
        // Not by its id: after the restart of a sequencer group, that is the id of another queue.
        this.queue = QueueRef.of(label);
        this.betweenPushesNanos =
                rate.count() == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(rate.periodMillis()) / rate.count();
    }

    /**
     * Creates the queue and starts the load. Blocks until the clients are connected.
     *
     * @param deadline of each request
     * @param rate     of all producers together; {@link Rate#NONE} for as fast as the cluster confirms
     * @throws Failure if the cluster does not serve
     */
    public static Load start(List<NodeAddress> nodes, Duration deadline, int producers, Rate rate) {
        // A take that waits would hold up the pushes of its session.
        LoadClients clients = new LoadClients(1 + 2 * producers, nodes, deadline);
        Load load;
        try {
            Label label = LoadClients.newLabel("load");
            clients.create(label);
            load = new Load(clients, label, rate);
        } catch (Failure failure) {
            clients.abort();
            throw failure;
        }
        try {
            LoadClients.await(load.control.setOptions(load.queue, new QueueOptions(0, Optional.empty())));
        } catch (Failure failure) {
            load.abandon(true);
            throw failure;
        }
        for (int i = 0; i < producers; i++) {
            int producer = i;
            load.producers.add(
                    "load-producer", () -> load.push(producer, clients.all().get(1 + 2 * producer)));
            load.workers.add("load-worker", () -> load.work(clients.all().get(2 + 2 * producer)));
        }
        return load;
    }

    /** Returns the label of its queue. */
    public Label label() {
        return label;
    }

    /** Notes that a fault, such as {@code kill n2}, begins now. */
    public void fault(String fault) {
        pauses.fault(fault, System.nanoTime());
    }

    private boolean push(int producer, FtqClient client) throws InterruptedException {
        // Time that was lost in a pause is not made up.
        long nowNanos = System.nanoTime();
        long dueNanos = nextPushNanos.updateAndGet(next -> Math.max(next, nowNanos) + betweenPushesNanos);
        OptionalInt number =
                producers.rest(dueNanos - betweenPushesNanos - nowNanos) ? history.next(producer) : OptionalInt.empty();
        if (number.isEmpty()) {
            return false;
        }
        byte[] item = Integer.toString(number.getAsInt()).getBytes(StandardCharsets.US_ASCII);
        pauses.sent(System.nanoTime());
        Outcome outcome = outcome(client.submit(new QueueCommand.Push(queue, List.of(item))));
        boolean confirmed = outcome instanceof Outcome.Applied;
        pauses.ended(confirmed, System.nanoTime());
        setback = confirmed ? null : outcome;
        history.pushed(number.getAsInt(), outcome);
        return confirmed || producers.rest(AFTER_A_REJECTION.toNanos());
    }

    private boolean work(FtqClient client) throws InterruptedException {
        QueueCommand.Take take = new QueueCommand.Take(List.of(queue), ITEMS_OF_A_TAKE, LEASE.toMillis());
        Outcome outcome = outcome(client.takeWaiting(take, WAIT));
        if (!(outcome instanceof Outcome.Applied applied)) {
            return (outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.QUEUE_EMPTY)
                    || workers.rest(AFTER_A_REJECTION.toNanos());
        }
        List<LeasedItem> items = QueueReplies.decodeLeasedItems(applied.reply());
        history.taken(applied.position(), items);
        List<CompletableFuture<Answer>> answers = items.stream()
                .map(item -> client.submit(new QueueCommand.Acknowledge(item.lease())))
                .toList();
        for (int i = 0; i < items.size(); i++) {
            history.acknowledged(items.get(i), outcome(answers.get(i)));
        }
        return true;
    }

    private static Outcome outcome(CompletableFuture<Answer> answer) {
        return LoadClients.await(answer).outcome();
    }

    /**
     * Blocks until so many more pushes are confirmed, and returns how many are confirmed in all.
     *
     * @throws Failure with {@link ExitCode#EMPTY} at the timeout
     */
    public long awaitConfirmed(long more, Duration timeout) throws InterruptedException {
        long before = history.confirmed();
        long startNanos = System.nanoTime();
        while (history.confirmed() - before < more) {
            requireIntact();
            if (isExhausted()) {
                throw exhausted();
            }
            if (hasPassed(timeout, startNanos)) {
                Optional<String> cause = Optional.ofNullable(setback).map(last -> "the last answer was " + last);
                throw stuck(
                        ExitCode.EMPTY,
                        "only " + (history.confirmed() - before) + " of " + more + " pushes were confirmed within "
                                + Durations.format(timeout),
                        cause);
            }
            Thread.sleep(BETWEEN_LOOKS.toMillis());
        }
        return history.confirmed();
    }

    /**
     * Stops the producers, waits until the workers have emptied the queue, and judges the load. After a failure it can be called again.
     *
     * @throws Failure if the queue is not empty at the timeout
     */
    public Report check(Duration timeout) throws InterruptedException {
        producers.stop();
        drain(timeout);
        workers.stop();
        requireIntact();
        Report report = new Report(history.judge(true), pauses.periods());
        try {
            LoadClients.await(control.destroy(queue, false));
        } catch (Failure failure) {
            // A broken promise matters more than a queue that is left.
            if (!failure.isRejected(Reason.NO_SUCH_QUEUE) && report.verdict().wrong() == 0) {
                throw failure.withoutRequest();
            }
        }
        clients.close();
        return report;
    }

    private void drain(Duration timeout) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            Failure notYet;
            try {
                QueueDetails left = LoadClients.await(control.details(queue));
                long count = left.summary().size() + left.leased() + left.delayed();
                if (count == 0) {
                    return;
                }
                notYet = new Failure(ExitCode.REJECTED, "it still has " + count + " items");
            } catch (Failure failure) {
                if (failure.isRejected(Reason.NO_SUCH_QUEUE)) {
                    // The verdict names what was lost with it.
                    return;
                }
                if (failure.code() != ExitCode.UNAVAILABLE) {
                    throw failure;
                }
                notYet = failure;
            }
            if (hasPassed(timeout, startNanos)) {
                throw stuck(
                        notYet.code(),
                        "the queue " + label + " was not drained within " + Durations.format(timeout) + ": "
                                + notYet.getMessage(),
                        history.firstUnconsumed());
            }
            Thread.sleep(AFTER_A_REJECTION.toMillis());
        }
    }

    /** A broken promise is the likely cause, and comes first. */
    private Failure stuck(ExitCode code, String what, Optional<String> detail) {
        Optional<String> violation = history.judge(false).violation();
        return new Failure(
                violation.isPresent() ? ExitCode.REJECTED : code,
                Stream.of(violation, Optional.of(what), detail)
                        .flatMap(Optional::stream)
                        .collect(Collectors.joining("; ")));
    }

    /** Returns whether the load has stopped early, because all numbers are used. Later faults then met no load. */
    public boolean isExhausted() {
        return history.isFull();
    }

    /** Returns the failure for a load that {@link #isExhausted}. */
    public static Failure exhausted() {
        return Failure.usage("the load has stopped after " + LoadHistory.MAX_ITEMS
                + " pushes, which is all that it can record; lower its --rate, or check it and start another one");
    }

    private void requireIntact() {
        RuntimeException unexpected = bug;
        if (unexpected != null) {
            throw Failures.of(unexpected);
        }
    }

    private static boolean hasPassed(Duration timeout, long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) > 0;
    }

    /**
     * Stops the load without a verdict. Blocks for at most two seconds.
     *
     * @param removeQueue false if the cluster is about to be removed
     * @return false if the queue was to be removed, and may be left
     */
    public boolean abandon(boolean removeQueue) {
        producers.interrupt();
        workers.interrupt();
        boolean removed = !removeQueue
                || control.destroy(queue, false)
                        .orTimeout(LAST_REQUEST.toMillis(), TimeUnit.MILLISECONDS)
                        .handle((count, failure) -> failure == null)
                        .join();
        clients.abort();
        return removed;
    }
}
