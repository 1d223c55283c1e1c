package org.ftqueue.shell.command.labs.causal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.Cell;

/** A write on its way to be shown, and what the client is told of it. {@link #waits} may be called by any thread. */
final class Posting {
    private final ClientView view;
    private final CompletableFuture<Answer.Waiting> waiting = new CompletableFuture<>();
    private CompletableFuture<Void> told = new CompletableFuture<>();

    Posting(ClientView view) {
        this.view = view;
    }

    /** The home has made the write and does not show it yet. */
    void waits(Answer.Waiting answer) {
        waiting.complete(answer);
    }

    /** Returns when the write is shown, or is known to wait. Of one that waits it is told later that it is shown. */
    void begin(CompletableFuture<Write> shown) {
        await(CompletableFuture.anyOf(shown, waiting));
        if (shown.isDone()) {
            view.told(new Told.Written(shown.join(), Duration.ZERO));
            told.complete(null);
            return;
        }
        Answer.Waiting answer = waiting.join();
        long sinceNanos = System.nanoTime();
        view.told(new Told.Waits(answer.write(), answer.needs()));
        told = shown.thenAcceptAsync(
                write -> view.told(new Told.Written(write, Duration.ofNanos(System.nanoTime() - sinceNanos))));
    }

    /** @throws Failure if the write is not shown in time */
    void awaitShown(Duration patience) {
        try {
            await(told.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS));
        } catch (Failure failure) {
            throw failure.getCause() instanceof TimeoutException
                    ? new Failure(ExitCode.EMPTY, notShown() + " after " + patience.toSeconds() + " s")
                    : failure;
        }
    }

    /** @throws Failure if the write is not shown */
    void requireShown() {
        if (!told.isDone()) {
            throw new Failure(
                    ExitCode.REJECTED, notShown() + ", and what you do next comes after it; 'exit' leaves it waiting");
        }
    }

    private String notShown() {
        return Cell.visible(waiting.join().write().key()) + " is written and will not be lost, but is not shown yet";
    }

    private static void await(Future<?> future) {
        try {
            future.get();
        } catch (InterruptedException e) {
            throw new Failure(ExitCode.INTERRUPTED, "interrupted; what was posted may be shown later");
        } catch (ExecutionException | CompletionException e) {
            throw ClientFailure.of(e.getCause());
        }
    }
}
