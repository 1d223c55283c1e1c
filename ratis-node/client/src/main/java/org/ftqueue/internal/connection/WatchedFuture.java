package org.ftqueue.internal.connection;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.Answer;
import org.jspecify.annotations.Nullable;

/**
 * The future of a command, or a stage of it. It hands a failure to {@link UnreadFailures} unless a caller reads it or has added a stage.
 * Stages such as {@code thenRun} only pass an exception on, so they are watched in turn. Thread-safe.
 */
public final class WatchedFuture<T> extends CompletableFuture<T> {
    private final UnreadFailures unread;
    private volatile @Nullable CompletableFuture<Boolean> ended;
    private volatile boolean read;
    private volatile boolean watchesStages;
    private volatile boolean timed;
    private volatile @Nullable Throwable commandFailure;

    private WatchedFuture(UnreadFailures unread, boolean watchesStages) {
        this.unread = unread;
        this.watchesStages = watchesStages;
    }

    /** Returns a future whose failure is its value, which every stage sees. */
    static WatchedFuture<Answer> ofAnswer(UnreadFailures unread) {
        return new WatchedFuture<>(unread, false);
    }

    /** Returns a future whose failure is an exception. */
    public static <T> WatchedFuture<T> ofValue(UnreadFailures unread) {
        return new WatchedFuture<>(unread, true);
    }

    @Override
    public boolean complete(T value) {
        if (value instanceof Answer answer
                && !(answer.outcome() instanceof Outcome.Applied)
                && !isDone()
                && !hasListener()) {
            unread.add(answer.outcome().toString(), () -> read);
        }
        return end(super.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable why) {
        return end(super.completeExceptionally(why));
    }

    @Override
    public boolean cancel(boolean interrupt) {
        return end(super.cancel(interrupt));
    }

    private boolean end(boolean first) {
        CompletableFuture<Boolean> wanted = ended;
        if (wanted != null) {
            wanted.complete(true);
        }
        return first;
    }

    /** Returns a future that completes after this one. Its stages do not count as listeners. Call it once, on a new future. */
    public CompletableFuture<?> ended() {
        CompletableFuture<Boolean> wanted = new CompletableFuture<>();
        ended = wanted;
        return wanted;
    }

    /** Completes exceptionally, as a dependent stage does. A caller that has cancelled the future cannot read this failure. */
    public void fail(Throwable why) {
        boolean late = isDone();
        commandFailure = why;
        if (late || !hasListener()) {
            unread.add(why.toString(), () -> read && !late);
        }
        completeExceptionally(new CompletionException(why));
    }

    /** {@code allOf} and {@code anyOf} call none of the methods below, but add a dependent. */
    private boolean hasListener() {
        return read || getNumberOfDependents() > (timed ? 1 : 0);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        read = true;
        if (!watchesStages) {
            return super.newIncompleteFuture();
        }
        WatchedFuture<U> stage = new WatchedFuture<>(unread, false);
        var unused = stage.whenComplete((value, failure) -> stage.passed(failure));
        stage.read = false;
        // The JDK gives a stage of a failed future its result without running its dependents.
        stage.passed(isCompletedExceptionally() ? commandFailure : null);
        stage.watchesStages = true;
        return stage;
    }

    /** Notes what has reached this stage. An exception of the program's own is left to the program. */
    private void passed(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (commandFailure == null
                && (cause instanceof RejectedException
                        || cause instanceof UnavailableException
                        || cause instanceof OutcomeUnknownException)) {
            commandFailure = cause;
            if (!read) {
                unread.add(cause.toString(), () -> read || !isCompletedExceptionally());
            }
        }
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return heard(super.whenComplete(action));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action) {
        return heard(super.whenCompleteAsync(action));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action, Executor executor) {
        return heard(super.whenCompleteAsync(action, executor));
    }

    /** Its action gets the failure, although the stage fails too. */
    private CompletableFuture<T> heard(CompletableFuture<T> stage) {
        if (stage instanceof WatchedFuture<T> watched) {
            watched.read = true;
            watched.watchesStages = false;
        }
        return stage;
    }

    /** The stage that cancels the timer is no listener. */
    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        boolean before = read;
        var unused = super.orTimeout(timeout, unit);
        timed = true;
        read = before;
        return this;
    }

    @Override
    public CompletableFuture<T> toCompletableFuture() {
        read = true;
        return this;
    }

    @Override
    public T join() {
        read = true;
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return super.get();
        } finally {
            noteRead();
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return super.get(timeout, unit);
        } finally {
            noteRead();
        }
    }

    @Override
    public T getNow(T otherwise) {
        noteRead();
        return super.getNow(otherwise);
    }

    private void noteRead() {
        if (isDone()) {
            read = true;
        }
    }
}
