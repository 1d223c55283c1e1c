package org.ftqueue.internal.connection;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;

/**
 * A pop or take that waits: send it; on an empty queue ask the connected node to say when it is not, or where no node says so let
 * a little time pass; send it again under the next number, until the time is up. No waiter is in the log, but a worker
 * may leave its next take with the node: see {@link HeldTakes}.
 *
 * <p>The node's word can get lost with the node. So the wait is checked with the node, which adds nothing to the log, and the command
 * is sent again only if the node advises that or does not answer. Confined to the client's thread.
 */
public final class ItemWait {
    /** Between two checks, and so the timeout of one. */
    private static final long CHECK_MILLIS = 1_000;

    private static final long WITHOUT_LINK_MILLIS = 50;
    private static final long FIRST_POLL_MILLIS = 5;
    private static final long LONGEST_POLL_MILLIS = 100;

    private final Requests client;
    private final Dispatcher dispatcher;
    private final QueueCommand command;
    private final List<QueueRef> queues;
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private long untilNanos;

    /** What the last attempt answered, until the next one begins. */
    private Optional<Answer> last = Optional.empty();

    private List<Long> awaits = List.of();
    private EventThread.Timer timer = () -> {};
    private Consumer<String> stalled = hint -> {};
    private Optional<HeldTakes> holds = Optional.empty();
    private int unansweredChecks;
    private boolean onlyWhileThrottled;
    private long attemptNanos;
    private long ticket;
    private long round;
    private long pollMillis = FIRST_POLL_MILLIS;

    /**
     * @param command takes items, and is refused with {@link Reason#QUEUE_EMPTY} if there are none
     * @param queues  from which it takes them
     */
    public ItemWait(Requests client, QueueCommand command, List<QueueRef> queues, Duration wait, long nowNanos) {
        this.client = client;
        this.dispatcher = client.dispatcher();
        this.command = command;
        this.queues = queues;
        this.untilNanos = nowNanos + wait.toNanos();
    }

    public List<QueueRef> queues() {
        return queues;
    }

    /** Returns when the last attempt was sent, or when the node's answer to a held take came. */
    public long attemptNanos() {
        return attemptNanos;
    }

    /** Sets what gets the hint whenever the wait goes on at a stalled queue. */
    public void whenStalled(Consumer<String> listener) {
        stalled = listener;
    }

    /** Lets the node hold the take during the wait. */
    public void holdWith(HeldTakes takes) {
        holds = Optional.of(takes);
    }

    /**
     * As {@link #start}, but begins by waiting, since a take has emptied a queue at this position. The node answers at once if one has
     * items. Only a node that holds takes also reports a stalled queue, so at others the first attempt stays.
     */
    public CompletableFuture<Answer> startAfter(Position emptied) {
        if (!dispatcher.route().holdsTakes()) {
            return start();
        }
        Outcome empty = Outcome.rejected(emptied, Reason.QUEUE_EMPTY, "the last take has emptied the queue");
        answered(++round, new Answer(Optional.empty(), empty));
        return result;
    }

    public CompletableFuture<Answer> start() {
        attempt();
        return result;
    }

    /** As {@link #start}, but waits only while a queue has ready items that it does not deliver yet. */
    public CompletableFuture<Answer> startWhileThrottled() {
        onlyWhileThrottled = true;
        return start();
    }

    /** Waits no longer. If an attempt is under way, it still decides. */
    public void cancel() {
        untilNanos = dispatcher.nowNanos();
        last.ifPresent(answer -> {
            round++;
            forgetAwaits();
            if (holds.filter(HeldTakes::isOutstanding).isPresent()) {
                attempt();
            } else {
                result.complete(answer);
            }
        });
    }

    private void attempt() {
        last = Optional.empty();
        attemptNanos = dispatcher.nowNanos();
        long thisRound = ++round;
        holds.filter(HeldTakes::isOutstanding)
                .map(takes -> takes.send(command))
                .orElseGet(() -> client.submit(command))
                .thenAcceptAsync(answer -> answered(thisRound, answer), dispatcher.thread());
    }

    private void answered(long ofRound, Answer answer) {
        forgetAwaits();
        Optional<Position> emptyAt = emptyAt(answer.outcome());
        if (emptyAt.isEmpty() || leftMillis() <= 0 || (onlyWhileThrottled && !isThrottled(answer.outcome()))) {
            result.complete(answer);
            return;
        }
        if (answer.outcome() instanceof Outcome.Rejected rejected && isStalled(rejected)) {
            stalled.accept(rejected.hint());
        }
        last = Optional.of(answer);
        long pause = dispatcher.route().announcesItems() ? awaitItem(ofRound, emptyAt.get()) : nextPoll();
        offer();
        checkAfter(ofRound, pause);
    }

    private void offer() {
        if (!awaits.isEmpty()) {
            holds.ifPresent(takes -> takes.offer(command, awaits, this::submittedByNode));
        }
    }

    private void submittedByNode(Optional<Answer> answer) {
        last = Optional.empty();
        attemptNanos = dispatcher.nowNanos();
        answer.ifPresentOrElse(known -> answered(++round, known), this::attempt);
    }

    private long leftMillis() {
        return (untilNanos - dispatcher.nowNanos()) / 1_000_000;
    }

    private void checkAfter(long ofRound, long millis) {
        timer = dispatcher.thread().schedule(Math.min(leftMillis(), millis), () -> check(ofRound));
    }

    private void check(long ofRound) {
        if (ofRound != round) {
            return;
        }
        if (awaits.isEmpty() || unansweredChecks > 0 || leftMillis() <= 0) {
            attempt();
            return;
        }
        if (dispatcher.hasOverdueRequest()) {
            // Answers to checks would hide that the node answers no request.
            checkAfter(ofRound, CHECK_MILLIS);
            return;
        }
        offer();
        Set<WaitState> states = EnumSet.noneOf(WaitState.class);
        unansweredChecks = awaits.size();
        for (long await : awaits) {
            dispatcher.awaits().check(await, state -> {
                states.add(state);
                if (--unansweredChecks == 0 && needsAttempt(states)) {
                    woken(ofRound, ticket);
                }
            });
        }
        checkAfter(ofRound, CHECK_MILLIS);
    }

    private boolean needsAttempt(Set<WaitState> states) {
        return states.contains(WaitState.RETRY) || (onlyWhileThrottled && !states.contains(WaitState.THROTTLED));
    }

    private void forgetAwaits() {
        timer.cancel();
        unansweredChecks = 0;
        awaits.forEach(dispatcher.awaits()::cancel);
        awaits = List.of();
    }

    /** Returns the milliseconds until the first check. */
    private long awaitItem(long ofRound, Position emptyAt) {
        awaits = queues.stream()
                .map(queue -> dispatcher.awaits().await(queue, emptyAt.index(), ticket, given -> woken(ofRound, given)))
                .filter(await -> await != 0)
                .toList();
        return awaits.isEmpty() ? WITHOUT_LINK_MILLIS : CHECK_MILLIS;
    }

    private long nextPoll() {
        long pause = pollMillis;
        pollMillis = Math.min(2 * pollMillis, LONGEST_POLL_MILLIS);
        return pause;
    }

    private void woken(long ofRound, long given) {
        if (ofRound == round) {
            ticket = given;
            attempt();
        }
    }

    /** Returns whether a take got nothing because of a rate, a limit on leased items, or a search that goes on. */
    public static boolean isThrottled(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected
                && rejected.detail().orElse(null) instanceof Obstacle obstacle
                && obstacle.throttles();
    }

    /** Returns whether a take got nothing because a chunk is missing. */
    public static boolean isStalled(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected && rejected.detail().equals(Optional.of(Obstacle.STALLED));
    }

    private static Optional<Position> emptyAt(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.QUEUE_EMPTY
                ? rejected.position()
                : Optional.empty();
    }
}
