package org.ftqueue.ordering;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;

/**
 * Confines an exception to work that changes no replicated state: a read, a meter, or a check of the leader. An {@link Error} and a
 * {@link NewerVersionException} pass. Thread-safe.
 *
 * @param report gets the name of the work and its exception, on any thread; must not block
 */
public record BugGuard(BiConsumer<String, RuntimeException> report) {
    /** Lets every exception pass. */
    public static final BugGuard NONE = new BugGuard((work, bug) -> {
        throw bug;
    });

    private static final String HINT =
            "this request met a bug in FTQueue, and changed nothing; the node's log has the stack trace";

    /** Runs the task, and reports its exception. */
    public void run(String work, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            caught(work, bug);
        }
    }

    /** Reports the exception of a read, and returns its answer. Every client knows the reason, and none takes it for a fact about a job. */
    public Outcome failedRead(Position at, RuntimeException bug) {
        caught("a read", bug);
        return Outcome.rejected(at, Reason.LIMIT_EXCEEDED, HINT);
    }

    /** Reports the exception of a leader's check, and returns the answer. The reason is retryable, so that no worker gives a job up. */
    public Outcome failedAdmission(RuntimeException bug) {
        caught("the admission of a request", bug);
        return Outcome.rejected(Reason.BUSY, HINT);
    }

    /** Returns an evaluation of the same kind that answers with {@link #failedRead} instead of throwing. */
    public Supplier<Outcome> around(Position at, Supplier<Outcome> evaluation) {
        Supplier<Outcome> guarded = () -> {
            try {
                return evaluation.get();
            } catch (RuntimeException bug) {
                return failedRead(at, bug);
            }
        };
        return evaluation instanceof ReplicatedStateMachine.Scan ? (ReplicatedStateMachine.Scan) guarded::get : guarded;
    }

    /** Reports an exception that the caller has caught. */
    public void caught(String work, RuntimeException bug) {
        if (bug instanceof NewerVersionException) {
            throw bug;
        }
        report.accept(work, bug);
    }
}
