package org.ftqueue.internal.connection;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.wire.ClientFrame;

/**
 * Something a client wants answered, through as many attempts as it takes. Confined to the client's thread but for the
 * future.
 *
 * <p>An attempt ends in one of four ways: {@link #answered}; {@link #lost}, so that it may have happened; {@link #refused} for the
 * moment; {@link #turnedAway} for good, which frees its number. After the second and third it is sent again, until its time is up.
 */
public final class Operation {
    private final CompletableFuture<Answer> future;
    private final int commandBytes;
    private final LongFunction<ClientFrame> frame;
    private final long deadlineNanos;

    private RequestId request;
    private int cluster = Session.ANY_CLUSTER;
    private boolean read;
    private boolean mayHaveHappened;
    private boolean settled;
    private boolean turnedAway;
    private boolean toldUnknown;
    private boolean givenUp;
    private long correlation;
    private long attemptNanos;
    private long firstAttemptNanos;
    private boolean attempted;
    private Optional<Outcome> lastRefusal = Optional.empty();

    /** One without a number. */
    public Operation(LongFunction<ClientFrame> frame, long deadlineNanos) {
        this(0, frame, deadlineNanos);
    }

    /**
     * @param commandBytes how long the command is; 0 if it is none
     * @param frame        what to send, given the correlation; asked anew for each attempt
     */
    Operation(int commandBytes, LongFunction<ClientFrame> frame, long deadlineNanos) {
        this(commandBytes, frame, deadlineNanos, new CompletableFuture<>());
    }

    /** The same, with the future that gets its answer. */
    Operation(int commandBytes, LongFunction<ClientFrame> frame, long deadlineNanos, CompletableFuture<Answer> future) {
        this.future = future;
        this.commandBytes = commandBytes;
        this.frame = frame;
        this.deadlineNanos = deadlineNanos;
    }

    /** One that changes nothing, however often it is executed. */
    static Operation read(LongFunction<ClientFrame> frame, long deadlineNanos) {
        Operation operation = new Operation(frame, deadlineNanos);
        operation.read = true;
        return operation;
    }

    /** Restricts it to one {@link Session#cluster}. */
    void onlyFor(int wanted) {
        cluster = wanted;
    }

    boolean isFor(int current) {
        return cluster == Session.ANY_CLUSTER || cluster == current;
    }

    boolean isRead() {
        return read;
    }

    public CompletableFuture<Answer> future() {
        return future;
    }

    int commandBytes() {
        return commandBytes;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /** From now on it is the same request through every attempt. */
    void assignId(RequestId id) {
        request = id;
    }

    /** It was certainly not executed under its id, and gets another one if it is sent again. */
    void releaseId() {
        request = null;
    }

    /** Its id, once it has one. */
    RequestId request() {
        return request;
    }

    /** Whether somebody still waits for it. */
    boolean awaited() {
        return !future.isDone();
    }

    /** Whether the cluster has answered it, so that it need not be sent again. */
    boolean settled() {
        return settled;
    }

    /** Whether its caller was told that the outcome is unknown, and may ask for it. */
    boolean toldUnknown() {
        return toldUnknown;
    }

    /** Nobody waits for it any more, and no other operation needs it: whatever is still answered is ignored. */
    void giveUp() {
        givenUp = true;
    }

    boolean isGivenUp() {
        return givenUp;
    }

    boolean inFlight() {
        return correlation != 0;
    }

    long firstAttemptNanos() {
        return firstAttemptNanos;
    }

    long attemptNanos() {
        return attemptNanos;
    }

    /** Whether it was answered, or an attempt ended without an answer, or one is on the way. */
    boolean mayHaveHappened() {
        return settled || mayHaveHappened || inFlight();
    }

    /** Whether an attempt before the current one ended without an answer. */
    boolean mayHaveHappenedBefore() {
        return mayHaveHappened;
    }

    ClientFrame attempt(long newCorrelation, long nowNanos) {
        correlation = newCorrelation;
        attemptNanos = nowNanos;
        firstAttemptNanos = attempted ? firstAttemptNanos : nowNanos;
        attempted = true;
        return frame.apply(newCorrelation);
    }

    /** The attempt ended without an answer. */
    void lost() {
        correlation = 0;
        mayHaveHappened = true;
    }

    /** The attempt was turned away, for the moment. */
    void refused(Outcome refusal) {
        correlation = 0;
        lastRefusal = Optional.of(refusal);
    }

    /** The attempt was turned away for good, before it could use its number. */
    void turnedAway(Outcome refusal) {
        refused(refusal);
        turnedAway = true;
    }

    Optional<Outcome> lastRefusal() {
        return lastRefusal;
    }

    boolean isTurnedAway() {
        return turnedAway;
    }

    /** Forgets that it was turned away for good: it is sent again. */
    void insist() {
        turnedAway = false;
    }

    void answered(Outcome outcome) {
        correlation = 0;
        settled = true;
        if (request != null && outcome instanceof Outcome.Rejected refusal && !tellsOfEarlierAttempts(refusal)) {
            endedUnknown(Optional.of(request), "the retry was rejected: " + refusal);
        } else {
            future.complete(new Answer(Optional.ofNullable(request), outcome));
        }
    }

    /** Whether a refusal of this attempt means that none before it was executed. */
    private boolean tellsOfEarlierAttempts(Outcome.Rejected refusal) {
        return switch (refusal.reason()) {
            // A request that is asked for by its name has had attempts of which nothing is known here.
            case NO_SPACE -> false;
            case OUT_OF_ORDER, SESSION_EXPIRED -> !mayHaveHappened;
            // One that was not ordered has not looked at the session.
            default -> refusal.position().isPresent() || !mayHaveHappened;
        };
    }

    /**
     * Its time is up, and it was certainly not executed and will not be.
     *
     * @param otherwise why, if it was never turned away itself
     */
    void expiredUnsent(Outcome otherwise) {
        settled = true;
        future.complete(new Answer(Optional.empty(), lastRefusal.orElse(otherwise)));
    }

    /** Its time is up, and it may have been executed or may still be. */
    void expiredUnknown() {
        String heard = lastRefusal.map(refusal -> "; last answer: " + refusal).orElse("");
        endedUnknown(Optional.ofNullable(request), "no answer in time" + heard);
    }

    /** It may have been executed, and nobody will ever say so. Its id is not told: by now it may be another's. */
    void forgotten(String cause) {
        endedUnknown(Optional.empty(), cause);
    }

    private void endedUnknown(Optional<RequestId> askAgain, String cause) {
        toldUnknown = true;
        future.complete(new Answer(askAgain, new Outcome.Unknown(cause)));
    }
}
