package org.ftqueue.internal.worker;

import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.RetryLaterException;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.RemoteWork.Blame;
import org.ftqueue.internal.worker.RunRules.Cause;
import org.jspecify.annotations.Nullable;

/**
 * The end of a handler or a refusal of the cluster, in the terms of {@link RunRules}.
 *
 * @param thrown null if the handler has returned
 * @param blame tells {@link Excuses} which of its rules applies
 * @param askedMillis the delay that the handler has chosen
 */
record RunEvent(Cause cause, @Nullable Throwable thrown, Blame blame, OptionalLong askedMillis) {
    static final RunEvent DONE = new RunEvent(Cause.DONE, null, Blame.JOB, OptionalLong.empty());

    /** A chain of causes can be a cycle. */
    private static final int MOST_CAUSES = 20;

    RunEvent(Cause cause, Throwable why) {
        this(
                cause,
                why,
                cause == Cause.WORKER_FAULT || cause == Cause.OVERSIZED ? Blame.UNCLEAR : Blame.JOB,
                OptionalLong.empty());
    }

    /** Returns what the log and the item's record show. Not for {@link #DONE}. */
    Throwable why() {
        return Objects.requireNonNull(thrown);
    }

    /** Returns what the run keeps until its timeout. */
    RemoteWork.Keeps keeps() {
        return thrown instanceof RemoteWork.AttemptFailure remote ? remote.keeps : RemoteWork.Keeps.NOTHING;
    }

    /** Classifies what a handler has thrown. */
    static RunEvent of(Throwable thrown, boolean overdue, boolean inGroup) {
        Cause ofTheJob = overdue ? Cause.TIMED_OUT : Cause.FAILED;
        if (thrown instanceof RemoteWork.AttemptFailure remote) {
            OptionalLong asked =
                    remote.delay.stream().mapToLong(Duration::toMillis).findAny();
            return new RunEvent(remote.blame == Blame.JOB ? ofTheJob : Cause.WORKER_FAULT, thrown, remote.blame, asked);
        } else if (thrown instanceof RetryLaterException later) {
            return new RunEvent(
                    ofTheJob, thrown, Blame.JOB, OptionalLong.of(later.after().toMillis()));
        } else if (hasNobodysFault(thrown, inGroup)) {
            return new RunEvent(Cause.WORKER_FAULT, thrown, Blame.NOBODY, OptionalLong.empty());
        } else if (thrown instanceof WorkerFaultException fault) {
            return new RunEvent(Cause.WORKER_FAULT, thrown, fault.blame(), OptionalLong.empty());
        } else if (thrown instanceof LinkageError) {
            return new RunEvent(Cause.WORKER_FAULT, thrown);
        }
        return new RunEvent(thrown instanceof PermanentFailureException ? Cause.PERMANENT : ofTheJob, thrown);
    }

    /**
     * A reason that this version does not know may be as harmless as a low level, so it uses up no delivery either. A sequencer group says
     * NOT_YET to what it can never do.
     */
    private static boolean isNobodysFault(Reason reason, boolean inGroup) {
        return (reason == Reason.NOT_YET && !inGroup) || reason == Reason.UNKNOWN;
    }

    /** Returns whether the handler has let such a refusal escape, also as the cause of another exception. */
    private static boolean hasNobodysFault(Throwable thrown, boolean inGroup) {
        return !(thrown instanceof PermanentFailureException)
                && Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MOST_CAUSES)
                        .anyMatch(cause -> cause instanceof RejectedException refusal
                                && isNobodysFault(refusal.reason(), inGroup));
    }

    /** Classifies the final refusal of an acknowledgement or a checkpoint whose lease is not known to be lost. */
    static RunEvent of(Outcome.Rejected refusal, QueueCommand request, boolean checkpoint, boolean inGroup) {
        if (checkpoint && refusal.reason() == Reason.TOO_LARGE) {
            return new RunEvent(Cause.PERMANENT, new PermanentFailureException(refusal.hint()));
        }
        Cause cause = switch (refusal.reason()) {
            case LIMIT_EXCEEDED, NO_SPACE, ACCESS_DENIED -> obstacle(refusal, request, checkpoint);
            case TOO_LARGE, NO_SUCH_BATCH, BATCH_CLOSED, BATCH_CONFLICT -> Cause.FAILED;
            default -> Cause.WORKER_FAULT;
        };
        String remedy = refusal.detail(MissingRight.class).map(Grants::remedy).orElse("");
        RuntimeException why = new RejectedException(
                new Outcome.Rejected(refusal.position(), refusal.reason(), refusal.hint() + remedy, refusal.details()));
        return isNobodysFault(refusal.reason(), inGroup)
                ? new RunEvent(cause, FailureText.withoutFrames(why), Blame.NOBODY, OptionalLong.empty())
                : new RunEvent(cause, FailureText.withoutFrames(why));
    }

    private static Cause obstacle(Outcome.Rejected refusal, QueueCommand request, boolean checkpoint) {
        if (OversizedResults.neverFit(request, refusal)) {
            return Cause.OVERSIZED;
        } else if (FullGroups.causes(refusal)) {
            return Cause.FULL_GROUP;
        }
        return checkpoint ? Cause.BLOCKED_CHECKPOINT : Cause.BLOCKED;
    }
}
