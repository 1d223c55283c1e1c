package org.ftqueue.internal.worker;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;

/** One call of a handler. It can be interrupted, and nothing that its thread does afterwards. */
public final class HandlerCall implements Runnable {
    private static final ThreadLocal<WorkItem> HANDLED = new ThreadLocal<>();

    private final WorkHandler handler;
    private final WorkItem item;
    private final CompletableFuture<QueueCommand> ended = new CompletableFuture<>();

    /** Guarded by this; null unless the handler runs. */
    private Thread thread;

    /** Guarded by this. */
    private boolean interrupted;

    private int acknowledgementBytes;

    HandlerCall(WorkHandler handler, WorkItem item) {
        this.handler = handler;
        this.item = item;
    }

    /** Returns the item whose handler runs on this thread. */
    public static Optional<WorkItem> currentItem() {
        return Optional.ofNullable(HANDLED.get());
    }

    /** What acknowledges the item with its results, or what the handler threw. */
    CompletableFuture<QueueCommand> ended() {
        return ended;
    }

    @Override
    public void run() {
        QueueCommand acknowledgement = null;
        Throwable failure = null;
        begin();
        try {
            try {
                handler.handle(item);
            } finally {
                item.run().close();
            }
            item.run().steps().requireFinished();
            acknowledgement = acknowledgement();
        } catch (Exception | Error thrown) {
            failure = thrown;
        }
        if (end() && failure == null) {
            failure = FailureText.withoutFrames(
                    new InterruptedException("the handler returned with its interrupt pending, so it may not be done"));
        }
        if (failure == null) {
            ended.complete(acknowledgement);
        } else {
            ended.completeExceptionally(failure);
        }
    }

    /** Returns the size of the request with which {@link #ended} has completed. */
    int acknowledgementBytes() {
        return acknowledgementBytes;
    }

    private QueueCommand acknowledgement() {
        try {
            QueueCommand request = item.acknowledgement(item.run().output().commands());
            acknowledgementBytes = MergedPushes.requireSendable(request);
            return request;
        } catch (IllegalArgumentException tooLarge) {
            throw FailureText.withoutFrames(tooLarge);
        }
    }

    private synchronized void begin() {
        thread = Thread.currentThread();
        HANDLED.set(item);
        item.run().output().begin();
        if (interrupted) {
            thread.interrupt();
        }
    }

    /** Returns whether the handler has left the worker's interrupt pending. */
    private synchronized boolean end() {
        thread = null;
        HANDLED.remove();
        // It was meant for the handler, and the thread goes on with another item.
        return Thread.interrupted() && interrupted;
    }

    /** Returns whether the handler has called {@code System.exit}, in which it waits for the shutdown hooks and never returns. */
    synchronized boolean isExiting() {
        return thread != null
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                                && frame.getMethodName().equals("exit"));
    }

    synchronized void interrupt() {
        interrupted = true;
        item.run().interrupt();
        if (thread != null) {
            thread.interrupt();
        }
    }
}
