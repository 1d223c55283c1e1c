package org.ftqueue.internal.connection;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.Answer;

/** Turns answers into values and exceptions. Thread-safe. */
public final class Answers {
    private Answers() {}

    /** Returns the outcome of an applied operation, and throws the {@link #failure} of any other. */
    public static Outcome.Applied applied(Answer answer) {
        if (answer.outcome() instanceof Outcome.Applied applied) {
            return applied;
        }
        throw failure(answer);
    }

    /** Returns the exception for an answer that is not applied. */
    public static RuntimeException failure(Answer answer) {
        if (answer.outcome() instanceof Outcome.Unknown unknown) {
            return new OutcomeUnknownException(answer.request().orElse(null), unknown.cause());
        }
        Outcome.Rejected rejected = (Outcome.Rejected) answer.outcome();
        return rejected.reason() == Reason.NO_LEADER
                ? new UnavailableException(rejected.hint())
                : new RejectedException(rejected);
    }

    /** Returns whether the outcome is the refusal of a lease whose item was cancelled. */
    public static boolean isCancelled(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal
                && refusal.detail().orElse(null) instanceof RejectionDetail.Cancelled;
    }

    /** Returns the queue of the refused step as that push names it, which may be by id; empty if the refusal names no push. */
    public static Optional<QueueRef> refusedTarget(Outcome.Rejected refusal, List<QueueCommand> steps) {
        return refusal.detail(RejectionDetail.RefusedStep.class)
                .filter(step -> step.number() >= 1 && step.number() <= steps.size())
                .map(step -> steps.get(step.number() - 1) instanceof QueueCommand.Push push ? push.queue() : null);
    }

    /** Returns whether the outcome is a refusal with this reason. */
    public static boolean isRefused(Outcome outcome, Reason reason) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason() == reason;
    }
}
