package org.ftqueue.internal.connection;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;

/**
 * The numbered requests of a client, in order, each in the session that is open when it is first sent. A request that was
 * never sent costs no number. Confined to the client's thread.
 *
 * <p>A number whose outcome was told as unknown is neither acknowledged nor given again, so that its caller can ask for it
 * as long as the cluster keeps the session. What follows goes on in a new session, once all that was sent in the old one
 * has ended: so it keeps its place behind that. When the cluster has ended the session, requests that were certainly not
 * executed go on in a new one, and the outcome of the others is unknown.
 *
 * <p>Invariant: {@code outstanding} holds exactly the numbers {@code acknowledgedThrough + 1 … next - 1}, unless the session
 * is being left.
 */
public final class Session {
    /** In place of a {@link #cluster}, for a command that has no lease of a worker. */
    public static final int ANY_CLUSTER = -1;

    private static final Optional<Outcome> FORMER_LEASE =
            Optional.of(Outcome.rejected(Reason.LEASE_LOST, "the cluster was restored or replaced since the take"));

    private int cluster;

    private final ClientAttachments ofJobs = new ClientAttachments();
    private static final Outcome BEHIND = Outcome.rejected(
            Reason.BUSY, "this client has more commands than the cluster answers in time; this one was not sent");

    private final ArrayDeque<Operation> unsent = new ArrayDeque<>();
    private final ArrayDeque<Operation> outstanding = new ArrayDeque<>();
    private final SendWindow window;
    private SessionId id;
    private long next = 1;
    private long acknowledgedThrough;

    /** No further number is given in this session. */
    private boolean leaving;

    /** The cluster has said that this session does not exist, so it executes nothing more in it. */
    private boolean gone;

    /** Some operation was turned away for good, and its number is not free yet. */
    private boolean withdrawing;

    /** A command has missed its deadline, and commands have been waiting to be sent ever since. */
    private boolean behind;

    /** An unsent command with an earlier deadline expires for the full window, and not for a silent cluster. */
    private OptionalLong crowdedUntilNanos = OptionalLong.empty();

    Session(int maxOutstanding) {
        this.window = new SendWindow(maxOutstanding);
    }

    public Optional<SessionId> id() {
        return Optional.ofNullable(id);
    }

    void opened(SessionId newId) {
        id = newId;
    }

    /** The session, if every outcome in it is known or will be. */
    public Optional<SessionId> idToClose() {
        return id().filter(open -> !leaving);
    }

    /** Returns a request that only acknowledges the answers so far; empty without a session. */
    public Optional<Envelope> acknowledgement() {
        return id().map(open -> Envelope.acknowledgement(open, acknowledgedThrough));
    }

    boolean idle() {
        return unsent.isEmpty() && outstanding.isEmpty();
    }

    /** Whether nothing with a number may be sent for a moment. */
    boolean withdrawing() {
        return withdrawing;
    }

    /** Returns the commands that it holds, oldest first. */
    List<Operation> commands() {
        return Stream.concat(outstanding.stream(), unsent.stream()).toList();
    }

    public boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    /** Returns whether a further command would wait for a place in the window. */
    boolean isFull() {
        return outstanding.size() + unsent.size() >= window.size();
    }

    int unsentCount() {
        return unsent.size();
    }

    void add(Operation operation) {
        if (idle()) {
            window.reset();
        }
        behind &= !unsent.isEmpty();
        unsent.add(operation);
    }

    /**
     * The next operation to send for the first time, now named; empty if there is none or the window is full.
     *
     * @param tooLarge why a command of so many bytes cannot be sent at all. It ends here: a number that is never sent
     *                 would hold up those behind it
     */
    Optional<Operation> takeUnsent(IntFunction<Optional<Outcome>> tooLarge) {
        while (id != null && !leaving && !withdrawing && !unsent.isEmpty() && outstanding.size() < window.size()) {
            Operation operation = unsent.poll();
            Optional<Outcome> refusal =
                    operation.isFor(cluster) ? tooLarge.apply(operation.commandBytes()) : FORMER_LEASE;
            if (refusal.isEmpty()) {
                operation.assignId(new RequestId(id, next++));
                outstanding.add(operation);
                return Optional.of(operation);
            }
            operation.answered(refusal.get());
        }
        return Optional.empty();
    }

    /** Returns how often another cluster has replaced the client's. There, an earlier lease can be that of another item. */
    public int cluster() {
        return cluster;
    }

    /** Any thread may call it. */
    public ClientAttachments ofJobs() {
        return ofJobs;
    }

    public void clusterReplaced() {
        ofJobs.forget();
        cluster++;
        leave();
    }

    Iterable<Operation> outstanding() {
        return outstanding;
    }

    /** Answers up to this number need not be remembered any more. */
    long acknowledgedThrough() {
        return acknowledgedThrough;
    }

    /**
     * Whether the refusal concerns only the moment. A number is out of order if it came before its predecessor: none is
     * acknowledged before it is answered.
     */
    static boolean isRetryable(Outcome.Rejected refusal) {
        return refusal.reason().passing() || refusal.reason() == Reason.OUT_OF_ORDER;
    }

    /** The cluster was too busy for this outstanding command. */
    void slowDown(Operation operation) {
        window.refused(operation.request().number() - acknowledgedThrough);
    }

    /** The cluster has answered. */
    void answered(Operation operation, Outcome outcome) {
        window.answered();
        boolean expired = outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.SESSION_EXPIRED;
        if (expired && !operation.mayHaveHappenedBefore()) {
            // Its only attempts were refused, so the next session can execute it.
            operation.refused(outcome);
        } else {
            operation.answered(outcome);
        }
        gone |= expired;
        leaving |= expired || operation.toldUnknown();
        while (!outstanding.isEmpty()
                && outstanding.peek().settled()
                && !outstanding.peek().toldUnknown()) {
            outstanding.poll();
            acknowledgedThrough++;
        }
        leaveOnceAllHasEnded();
    }

    /** What follows goes on in a new session. The cluster keeps this one, with every answer that it was not told to forget. */
    public void leave() {
        leaving = id != null;
        leaveOnceAllHasEnded();
    }

    private void leaveOnceAllHasEnded() {
        if (!leaving) {
            return;
        }
        while (!outstanding.isEmpty() && !outstanding.peekLast().mayHaveHappened()) {
            takeBackLast();
        }
        if (gone && outstanding.stream().noneMatch(each -> each.awaited() && each.mayHaveHappened())) {
            // In a session that exists, a request in front of one that may have happened has to keep its number.
            Iterator<Operation> newestFirst = outstanding.descendingIterator();
            while (newestFirst.hasNext()) {
                Operation operation = newestFirst.next();
                if (operation.awaited()) {
                    newestFirst.remove();
                    takeBack(operation);
                }
            }
        }
        if (outstanding.stream().noneMatch(Operation::awaited)) {
            outstanding.forEach(Operation::giveUp);
            reset();
        }
    }

    private void reset() {
        outstanding.clear();
        id = null;
        next = 1;
        acknowledgedThrough = 0;
        leaving = false;
        gone = false;
        withdrawing = false;
    }

    /** Frees the last number, which was certainly not used. Its operation ends if it was turned away, or gets another one. */
    private void takeBackLast() {
        next--;
        takeBack(outstanding.pollLast());
    }

    private void takeBack(Operation operation) {
        operation.releaseId();
        if (operation.isTurnedAway()) {
            operation.expiredUnsent(null);
        } else if (operation.awaited()) {
            unsent.addFirst(operation);
        }
    }

    /** An operation was refused for good without a place in the order, so that its number is still to be used. */
    void turnedAway(Operation operation, Outcome refusal) {
        operation.turnedAway(refusal);
        withdrawing = true;
    }

    /**
     * Ends what was turned away, and gives its number and those behind it anew, once nothing of that is on its way: a
     * copy that arrives late could be executed under its old number. What may have arrived is asked for until its time
     * is up instead.
     */
    void withdraw() {
        if (!withdrawing || outstanding.stream().anyMatch(Operation::inFlight)) {
            return;
        }
        withdrawing = false;
        if (outstanding.stream()
                .dropWhile(operation -> !operation.isTurnedAway())
                .anyMatch(Operation::mayHaveHappened)) {
            outstanding.forEach(Operation::insist);
            return;
        }
        while (outstanding.stream().anyMatch(Operation::isTurnedAway)) {
            takeBackLast();
        }
        leaveOnceAllHasEnded();
    }

    /**
     * Ends operations whose time is up. The last ones, if each was only ever turned away, are taken back with their
     * numbers; the others may have happened and stay, so that the numbers behind them can follow.
     *
     * @param whyUnsent what to tell of those that were never sent
     */
    void expire(long nowNanos, Outcome whyUnsent) {
        Operation oldest = outstanding.isEmpty() ? unsent.peek() : outstanding.peek();
        behind |= oldest != null && expired(oldest, nowNanos);
        while (!outstanding.isEmpty()
                && expired(outstanding.peekLast(), nowNanos)
                && !outstanding.peekLast().mayHaveHappened()) {
            outstanding.pollLast().expiredUnsent(whyUnsent);
            next--;
        }
        for (Operation operation : outstanding) {
            if (operation.awaited() && expired(operation, nowNanos)) {
                operation.expiredUnknown();
                leaving = true;
            }
        }
        boolean crowded = nowNanos != Long.MAX_VALUE
                && crowdedUntilNanos.isPresent()
                && nowNanos - crowdedUntilNanos.getAsLong() <= 0;
        expireUnsent(nowNanos, crowded ? BEHIND : whyUnsent);
        leaveOnceAllHasEnded();
    }

    /**
     * Ends the unsent commands whose deadline comes before this time, if they exceed the window and a command has missed its deadline.
     * Otherwise, under a lasting overload, each would be sent just before its deadline and end as unknown. Until one is late, all may
     * still finish in time.
     *
     * @param tooMany whether it is known already that they will not
     */
    void shedIfFull(long untilNanos, boolean tooMany) {
        if (outstanding.size() + unsent.size() > window.size()) {
            crowdedUntilNanos = OptionalLong.of(untilNanos);
            if (behind || tooMany) {
                expireUnsent(untilNanos, BEHIND);
            }
        }
    }

    /** Ends the command with this future if it waits for a place in a full window. */
    public void dropIfWaiting(CompletableFuture<Answer> answer) {
        if (outstanding.size() >= window.size() && unsent.removeIf(operation -> operation.future() == answer)) {
            answer.complete(new Answer(Optional.empty(), BEHIND));
        }
    }

    /** They are in the order of their deadlines, and there can be millions. */
    private void expireUnsent(long untilNanos, Outcome why) {
        while (!unsent.isEmpty() && expired(unsent.peek(), untilNanos)) {
            unsent.poll().expiredUnsent(why);
        }
    }

    /** The cluster does not want this session: nothing that waits for it will be sent. */
    void refuse(Outcome why) {
        List<Operation> refused = List.copyOf(unsent);
        unsent.clear();
        refused.forEach(operation -> operation.answered(why));
    }

    /** The cluster knows the session no more, nor what became of its requests. The next request begins a new one. */
    void forgotten(String why) {
        while (!outstanding.isEmpty()) {
            Operation operation = outstanding.pollLast();
            if (operation.mayHaveHappened()) {
                operation.forgotten(why);
            } else if (operation.awaited()) {
                operation.releaseId();
                unsent.addFirst(operation);
            }
        }
        reset();
    }

    /** Ends everything: the client closes. */
    void abandon(Outcome whyUnsent) {
        expire(Long.MAX_VALUE, whyUnsent);
    }

    private static boolean expired(Operation operation, long nowNanos) {
        return nowNanos == Long.MAX_VALUE || operation.deadlineNanos() - nowNanos <= 0;
    }
}
