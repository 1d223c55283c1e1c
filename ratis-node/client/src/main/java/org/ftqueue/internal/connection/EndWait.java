package org.ftqueue.internal.connection;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * A read that waits until an item is done or dead, or a batch is finished. The wait is registered with the node before each read, on the
 * same connection, so an end is either in the answer or announced later. It reads again only when it is woken, when a check fails, and at
 * its timeout. A sequencer group announces nothing, and is polled. Confined to the client's thread but for the static methods.
 */
public final class EndWait {
    /** Between two checks, and so the timeout of one. */
    private static final long CHECK_MILLIS = 1_000;

    private static final long FIRST_POLL_MILLIS = 5;
    private static final long LONGEST_POLL_MILLIS = 100;

    /** A longer wait would overflow the clock. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private static final AtomicLong SERIALS = new AtomicLong();

    private final long serial = SERIALS.incrementAndGet();
    private final Dispatcher dispatcher;
    private final byte[] query;
    private final Predicate<byte[]> hasEnded;
    private final long untilNanos;
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private EventThread.Timer timer = () -> {};

    /** The correlation of the registration; 0 if there is none that can still wake. */
    private long await;

    /** The last state that was read, while the registration shows that no end has followed it. */
    private @Nullable Answer pending;

    /** Of {@link EndReads} when the read began. A wait that knows no state outlasts its timeout while others get theirs. */
    private long progress;

    private boolean reachedCluster;
    private boolean reading;
    private boolean checking;
    private long pollMillis = FIRST_POLL_MILLIS;

    private EndWait(Dispatcher dispatcher, Query query, Duration wait, Predicate<byte[]> hasEnded) {
        this.dispatcher = dispatcher;
        this.query = QueueOps.encode(query);
        this.hasEnded = hasEnded;
        this.untilNanos = dispatcher.nowNanos() + (wait.compareTo(LONGEST) < 0 ? wait : LONGEST).toNanos();
    }

    /** Waits for an item. Cancelling the future ends the wait. */
    public static CompletableFuture<Answer> ofItem(Dispatcher dispatcher, Query.Status query, Duration wait) {
        return new EndWait(dispatcher, query, wait, reply -> {
                    ItemState state = JobOps.STATUS.decodeReply(reply).state();
                    return state == ItemState.DONE || state == ItemState.DEAD;
                })
                .start();
    }

    /** Waits for a batch; {@code meanwhile} gets each state that does not end the wait. Cancelling the future ends the wait. */
    public static CompletableFuture<Answer> ofBatch(
            Dispatcher dispatcher, Label name, Duration wait, Consumer<BatchInfo> meanwhile) {
        return new EndWait(dispatcher, new Query.ShowBatch(name), wait, reply -> {
                    BatchInfo batch = JobOps.SHOW_BATCH.decodeReply(reply);
                    boolean ended = batch.state() == BatchInfo.State.FINISHED || batch.isBlockedByMembers();
                    if (!ended) {
                        meanwhile.accept(batch);
                    }
                    return ended;
                })
                .start();
    }

    /** Returns the decoded reply of a wait, which ends if the caller cancels or completes that future. */
    public static <R> CompletableFuture<R> decoded(CompletableFuture<Answer> wait, Op<?, R> op) {
        CompletableFuture<R> value =
                wait.thenApply(answer -> op.decodeReply(Answers.applied(answer).reply()));
        var unused = value.whenComplete((reply, failure) -> wait.cancel(false));
        return value;
    }

    private CompletableFuture<Answer> start() {
        dispatcher.thread().execute(() -> {
            register();
            queueRead(false);
        });
        var unused = result.whenCompleteAsync((answer, failure) -> release(), dispatcher.thread());
        return result;
    }

    private void finish(Answer answer) {
        release();
        result.complete(answer);
    }

    private void release() {
        timer.cancel();
        dispatcher.endReads().remove(this);
        unregister();
    }

    long untilNanos() {
        return untilNanos;
    }

    long serial() {
        return serial;
    }

    private long leftMillis() {
        return TimeUnit.NANOSECONDS.toMillis(untilNanos - dispatcher.nowNanos());
    }

    // ---- the registration

    private void register() {
        if (await == 0
                && !result.isDone()
                && leftMillis() > 0
                && dispatcher.route().announcesItems()) {
            await = dispatcher.awaits().awaitEnd(query, () -> renew(true));
        }
    }

    private void unregister() {
        if (await != 0) {
            dispatcher.awaits().cancel(await);
        }
        await = 0;
        pending = null;
        checking = false;
    }

    /** Gives up a registration that was used or cannot be relied on. */
    private void renew(boolean woken) {
        unregister();
        queueRead(woken);
    }

    private void checkLater() {
        timer = dispatcher.thread().schedule(Math.min(leftMillis(), CHECK_MILLIS), this::check);
    }

    private void check() {
        if (leftMillis() <= 0) {
            queueRead(false);
            timer = dispatcher.thread().schedule(CHECK_MILLIS, this::skipLastRead);
        } else if (checking) {
            renew(false);
        } else {
            checkLater();
            // Answers to checks would hide that the node answers no request.
            if (!dispatcher.hasOverdueRequest()) {
                checking = true;
                dispatcher.awaits().check(await, state -> {
                    checking = false;
                    if (state == WaitState.RETRY) {
                        renew(false);
                    }
                });
            }
        }
    }

    /** Many waits that time out together do not queue for the disk only to hear that their items are still there. */
    private void skipLastRead() {
        if (!reading && pending != null) {
            finish(pending);
        }
    }

    // ---- reads

    private void queueRead(boolean woken) {
        timer.cancel();
        if (!reading && !result.isDone()) {
            dispatcher.endReads().add(this, woken);
        }
    }

    /** Sends the read. Only {@link EndReads} calls it. */
    void read() {
        reading = true;
        progress = dispatcher.endReads().progress();
        Operation read = Operation.read(
                correlation -> {
                    // Each attempt may be on another connection.
                    register();
                    return new ClientFrame.Submit(correlation, Envelope.read(Machine.QUEUE, query));
                },
                dispatcher.deadlineNanos());
        var unused = read.future().thenAcceptAsync(answer -> answered(orBusy(read, answer)), dispatcher.thread());
        dispatcher.unnumbered(read);
    }

    /** A read that the leader keeps refusing ends as unknown if an attempt is in flight at its deadline. That is no outage. */
    private static Answer orBusy(Operation read, Answer answer) {
        return read.lastRefusal()
                .filter(last -> answer.outcome() instanceof Outcome.Unknown && Answers.isRefused(last, Reason.BUSY))
                .map(busy -> new Answer(Optional.empty(), busy))
                .orElse(answer);
    }

    private void answered(Answer answer) {
        reading = false;
        try {
            if (!result.isDone()) {
                decide(answer);
            }
        } catch (RuntimeException failure) {
            result.completeExceptionally(failure);
        } finally {
            dispatcher.endReads().ended(answer.outcome());
        }
    }

    private void decide(Answer answer) {
        if (answer.outcome() instanceof Outcome.Applied applied) {
            reachedCluster = true;
            if (hasEnded.test(applied.reply()) || leftMillis() <= 0) {
                finish(answer);
            } else {
                sleep(answer);
            }
        } else if (answer.outcome() instanceof Outcome.Rejected refusal
                && !refusal.reason().passing()) {
            finish(answer);
        } else if (Answers.isRefused(answer.outcome(), Reason.BUSY)) {
            reachedCluster = true;
            if (leftMillis() <= 0 && pending != null) {
                finish(pending);
            } else if (leftMillis() <= 0 && dispatcher.endReads().progress() == progress) {
                finish(answer);
            }
            queueRead(false);
        } else {
            unavailable(answer);
            dispatcher.endReads().unavailable(answer);
            queueRead(false);
        }
    }

    private void sleep(Answer state) {
        if (await != 0) {
            pending = state;
            checkLater();
        } else if (dispatcher.route().announcesItems()) {
            // It was woken while the read was in flight.
            queueRead(true);
        } else {
            timer = dispatcher.thread().schedule(Math.min(leftMillis(), pollMillis), () -> queueRead(false));
            pollMillis = Math.min(2 * pollMillis, LONGEST_POLL_MILLIS);
        }
    }

    /** Ends with this failure, unless the wait can outlast the outage. A wrong address is reported at once. */
    void unavailable(Answer answer) {
        if (!reachedCluster || leftMillis() <= 0 || dispatcher.isClosed()) {
            finish(answer);
        }
    }
}
