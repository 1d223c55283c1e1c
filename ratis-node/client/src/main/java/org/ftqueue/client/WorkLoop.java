package org.ftqueue.client;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.Reason;
import org.ftqueue.env.EventThread;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * Takes items whenever a handler is free, and never more than there are free handlers: an item that waits in a worker would
 * use up its lease there. Confined to the client's thread.
 */
final class WorkLoop {
    /** How long handlers that were interrupted may take until their items are given back without them. */
    static final long GRACE_MILLIS = 5_000;

    /** How long to wait then for a cluster that does not answer. */
    private static final long FAREWELL_MILLIS = 2_000;

    /** After a refusal that others can end, by settling what they have. */
    private static final long PAUSE_MILLIS = 1_000;

    private static final Duration ANY_TIME = Duration.ofDays(1);

    private final FtqClient client;
    private final EventThread thread;
    private final WorkOptions options;
    private final WorkHandler handler;
    private final WorkListener listener;
    private final Executor handlers;
    private final Executor events;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final Set<HeldItem> held = new LinkedHashSet<>();
    private int running;

    /** Handlers that have ended, and whose next items are taken in the requests that acknowledge their last ones. */
    private int exchanging;

    /** Items that came too late and are being given back. */
    private int late;

    private long left;
    private ItemWait wait;
    private boolean taking;
    private boolean stopping;
    private boolean leaving;
    private boolean disconnected;
    private Optional<RuntimeException> failure = Optional.empty();

    /**
     * @param handlers run the handlers; as many at once as the options say
     * @param events   runs the listener, one call after the other
     */
    WorkLoop(
            FtqClient client,
            WorkOptions options,
            WorkHandler handler,
            WorkListener listener,
            Executor handlers,
            Executor events) {
        this.client = client;
        this.thread = client.dispatcher().thread();
        this.options = options;
        this.handler = handler;
        this.listener = listener;
        this.handlers = handlers;
        this.events = events;
        this.left = options.count();
    }

    /** When all has been told to the listener. Exceptional if the worker ended because it could not go on. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    void start() {
        next();
    }

    /** Takes nothing any more. */
    void stop() {
        stopping = true;
        if (wait != null) {
            wait.cancel();
        }
        next();
    }

    /** Interrupts the handlers, too, and gives back what they have. */
    void leave() {
        leaving = true;
        stop();
        List.copyOf(held).forEach(HeldItem::hurry);
        long graceMillis = running == 0 ? 0 : GRACE_MILLIS;
        thread.schedule(graceMillis, () -> List.copyOf(held).forEach(HeldItem::takeBack));
        thread.schedule(graceMillis + FAREWELL_MILLIS, this::end);
    }

    // ---- taking

    private void next() {
        if (stopping || left == 0) {
            // What a cluster that does not answer may have given out is ready again when the lease ends.
            if ((!taking && late == 0 || disconnected) && held.isEmpty()) {
                end();
            }
        } else if (!taking && running + exchanging < options.parallel() && exchanging < left) {
            take();
        } else if (taking && options.untilEmpty() && held.isEmpty()) {
            // Nobody is left here whose results could be waited for.
            wait.cancel();
        }
    }

    private void take() {
        taking = true;
        boolean last = options.untilEmpty() && held.isEmpty();
        Take take = take((int) Math.min(left - exchanging, options.parallel() - running - exchanging));
        wait = new ItemWait(
                client,
                client.dispatcher(),
                take,
                take.queues(),
                last ? Duration.ZERO : ANY_TIME,
                client.dispatcher().nowNanos());
        wait.start()
                .thenCompose(answer -> new PersistentRequest(client, take, this::connection).goOn(answer))
                .thenAcceptAsync(outcome -> taken(outcome, last), thread);
    }

    private Take take(int count) {
        return new Take(options.queues(), count, options.lease().toMillis());
    }

    /** @param last nothing else was under way here that could have filled the queues */
    private void taken(Outcome outcome, boolean last) {
        taking = false;
        if (outcome instanceof Outcome.Applied applied) {
            QueueReplies.decodeLeasedItems(applied.reply()).forEach(this::begin);
        } else if (isRefused(outcome, Reason.LIMIT_EXCEEDED) || isRefused(outcome, Reason.NO_SPACE)) {
            taking = true;
            connection(Optional.of(((Outcome.Rejected) outcome).hint()));
            thread.schedule(PAUSE_MILLIS, () -> {
                taking = false;
                next();
            });
        } else if (!isRefused(outcome, Reason.QUEUE_EMPTY)) {
            failure = Optional.of(FtqClient.failure(new Answer(Optional.empty(), outcome)));
            stopping = true;
        } else if (last) {
            stopping = true;
        }
        next();
    }

    private void begin(LeasedItem leased) {
        if (stopping) {
            late++;
            request(new Release(leased.lease(), 0)).thenAccept(outcome -> {
                late--;
                next();
            });
            return;
        }
        left--;
        running++;
        HeldItem item = new HeldItem(this, thread, new WorkItem(leased));
        held.add(item);
        item.start(handlers);
    }

    private static boolean isRefused(Outcome outcome, Reason reason) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason() == reason;
    }

    // ---- for the items

    FtqClient client() {
        return client;
    }

    WorkOptions options() {
        return options;
    }

    WorkHandler handler() {
        return handler;
    }

    /** Whether items go back at once. */
    boolean isLeaving() {
        return leaving;
    }

    CompletableFuture<Outcome> request(QueueCommand command) {
        return new PersistentRequest(client, command, this::connection).send();
    }

    /**
     * Says that the work of an item is done, and takes the next one for its handler in the same step, unless others wait for items
     * already. To be called before {@link #handled}.
     */
    void acknowledge(QueueCommand acknowledgement, Consumer<Outcome> answered) {
        List<QueueCommand> operations = acknowledgement instanceof Transaction transaction
                ? transaction.operations()
                : List.of(acknowledgement);
        if (taking || stopping || exchanging == left || operations.size() == Transaction.MAX_OPERATIONS) {
            request(acknowledgement).thenAccept(answered);
            return;
        }
        exchanging++;
        List<QueueCommand> both =
                Stream.concat(operations.stream(), Stream.of(take(1))).toList();
        request(new Transaction(both)).thenAccept(outcome -> {
            exchanging--;
            if (outcome instanceof Outcome.Applied applied) {
                byte[] taken = QueueReplies.decodeReplies(applied.reply()).get(operations.size());
                QueueReplies.decodeLeasedItems(taken).forEach(this::begin);
                answered.accept(outcome);
            } else {
                // It may be the take that was refused.
                request(acknowledgement).thenAccept(answered);
                next();
            }
        });
    }

    /** The handler has ended, so another one can begin. */
    void handled(HeldItem item, boolean told) {
        running--;
        if (told) {
            held.remove(item);
        }
        next();
    }

    /** It is known what became of an item whose handler has ended. */
    void settled(HeldItem item) {
        held.remove(item);
        next();
    }

    void tell(Consumer<WorkListener> event) {
        events.execute(() -> event.accept(listener));
    }

    private void connection(Optional<String> trouble) {
        if (trouble.isPresent() && !disconnected) {
            disconnected = true;
            tell(hearing -> hearing.disconnected(trouble.get()));
        } else if (trouble.isEmpty() && disconnected) {
            disconnected = false;
            tell(WorkListener::connected);
        }
    }

    private void end() {
        events.execute(() -> failure.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null)));
    }
}
