package org.ftqueue.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;

/**
 * Knows the older form of each operation that has one, and sends it to a cluster whose level is too low for the newer form. Internal:
 * public only for the shell.
 *
 * <p>The static methods try the newer form each time, and are thread-safe. An instance remembers a refusal, and is for one thread.
 */
public final class Fallback {
    private boolean below;

    /**
     * The result of an operation that has two forms.
     *
     * @param newer whether the newer form was executed, which decides the layout of the reply
     */
    public record Sent<T>(T result, boolean newer) {}

    /** Returns the form of the level before. That of a give-back has no reason, and always uses up a delivery. */
    private static QueueCommand older(QueueCommand command) {
        if (command instanceof QueueCommand.PushForIds push) {
            return push.push();
        } else if (command instanceof QueueCommand.TakeItems take) {
            return take.take();
        } else if (command instanceof GiveBack back) {
            return back.how() == GiveBack.How.REJECT
                    ? new QueueCommand.Reject(back.lease())
                    : new QueueCommand.Release(back.lease(), back.delayMillis());
        }
        throw new IllegalArgumentException(command.getClass().getSimpleName() + " has no older form");
    }

    private static Query older(Query query) {
        if (query instanceof Query.Describe describe) {
            return new Query.Details(describe.queue());
        } else if (query instanceof Query.DescribeAll describe) {
            return new Query.ListDetails(describe.queues());
        }
        throw new IllegalArgumentException(query.getClass().getSimpleName() + " has no older form");
    }

    /** Returns whether the cluster's level can be the cause of this outcome. */
    public static boolean isTooNew(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason().mayMeanLowerLevel();
    }

    /** The same for a {@link RejectedException}, or an exception that it has caused. */
    public static boolean isTooNew(RuntimeException failure) {
        return (failure.getCause() == null ? failure : failure.getCause()) instanceof RejectedException refusal
                && refusal.reason().mayMeanLowerLevel();
    }

    /**
     * Sends a new command, or else its older form.
     *
     * @param send blocks, and throws an exception as {@link #isTooNew(RuntimeException)} describes for a refusal
     */
    public static <T> Sent<T> send(QueueCommand newer, Function<QueueCommand, T> send) {
        return either(newer, older(newer), send);
    }

    /** As {@link #send(QueueCommand, Function)}, for a command whose older form depends on the cluster's state. */
    public static <T> Sent<T> send(QueueCommand newer, QueueCommand older, Function<QueueCommand, T> send) {
        return either(newer, older, send);
    }

    /** As {@link #send}, for a query. */
    public static <T> Sent<T> read(Query newer, Function<Query, T> read) {
        return either(newer, older(newer), read);
    }

    private static <C, T> Sent<T> either(C newer, C older, Function<C, T> send) {
        try {
            return new Sent<>(send.apply(newer), true);
        } catch (RuntimeException failure) {
            if (!isTooNew(failure)) {
                throw failure;
            }
            return new Sent<>(send.apply(older), false);
        }
    }

    /** As {@link #read}, without blocking. */
    static CompletableFuture<Sent<Answer>> readAsync(Query newer, Function<Query, CompletableFuture<Answer>> read) {
        return read.apply(newer)
                .thenCompose(answer -> isTooNew(answer.outcome())
                        ? read.apply(older(newer)).thenApply(second -> new Sent<>(second, false))
                        : CompletableFuture.completedFuture(new Sent<>(answer, true)));
    }

    /** Sends a change of a single option. Below level 7, it reads the other option and sends both. */
    static CompletableFuture<Void> configure(
            QueueCommand.Configure change,
            Function<QueueCommand, CompletableFuture<Answer>> submit,
            Function<Query, CompletableFuture<Answer>> ask) {
        return submit.apply(change)
                .thenCompose(answer -> isTooNew(answer.outcome())
                        ? ask.apply(new Query.Details(change.queue()))
                                .thenCompose(read -> submit.apply(change.completedFrom(
                                        Replies.details(Answers.applied(read)).options())))
                        : CompletableFuture.completedFuture(answer))
                .thenAccept(Answers::applied);
    }

    /**
     * Repeats a request that may have been sent in either form: by another version, or before the level was raised. The cluster executes
     * a number once, and rejects other bytes under it.
     *
     * @param newerFirst which form to execute if the request has not been executed yet
     * @param ask        as for {@link #send}, always with the same request id
     */
    public static <T> Sent<T> askAgain(QueueCommand newer, boolean newerFirst, Function<QueueCommand, T> ask) {
        return askAgain(newer, older(newer), newerFirst, ask);
    }

    /** The same for a command whose older form depends on the cluster's state. */
    public static <T> Sent<T> askAgain(
            QueueCommand newer, QueueCommand older, boolean newerFirst, Function<QueueCommand, T> ask) {
        try {
            return new Sent<>(ask.apply(newerFirst ? newer : older), newerFirst);
        } catch (RuntimeException first) {
            if (!(first.getCause() instanceof RejectedException refusal
                    && refusal.reason() == Reason.REQUEST_ID_REUSED)) {
                throw first;
            }
            try {
                return new Sent<>(ask.apply(newerFirst ? older : newer), !newerFirst);
            } catch (RuntimeException second) {
                throw isTooNew(second) ? first : second;
            }
        }
    }

    /** Returns whether the newer forms were refused when they were last sent. */
    boolean isBelow() {
        return below;
    }

    /** Remembers whether the outcome of a newer form is a refusal for the level, and returns that. */
    boolean note(Outcome outcome) {
        below = isTooNew(outcome);
        return below;
    }

    /** Returns the form to send now. */
    QueueCommand formOf(QueueCommand newer) {
        return below ? older(newer) : newer;
    }
}
