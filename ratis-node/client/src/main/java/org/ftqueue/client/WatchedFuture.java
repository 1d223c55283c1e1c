package org.ftqueue.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ftqueue.api.Outcome;

/** The future of a command. It hands a failure to {@link UnreadFailures} unless a caller reads it or has added a stage. Thread-safe. */
final class WatchedFuture<T> extends CompletableFuture<T> {
    private final UnreadFailures unread;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean read;

    WatchedFuture(UnreadFailures unread) {
        this.unread = unread;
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
        ended.complete(true);
        return first;
    }

    /** Returns a future that completes after this one. Its stages do not count as listeners. */
    CompletableFuture<?> ended() {
        return ended;
    }

    /** Completes exceptionally, as a dependent stage does. A caller that has cancelled the future cannot read this failure. */
    void fail(Throwable why) {
        boolean late = isDone();
        if (late || !hasListener()) {
            unread.add(why.toString(), () -> read && !late);
        }
        completeExceptionally(new CompletionException(why));
    }

    /** {@code allOf} and {@code anyOf} call none of the methods below, but add a dependent. */
    private boolean hasListener() {
        return read || getNumberOfDependents() > 0;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        read = true;
        return super.newIncompleteFuture();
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
