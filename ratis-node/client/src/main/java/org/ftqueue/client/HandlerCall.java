package org.ftqueue.client;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.QueueCommand;

/** One call of a handler. It can be interrupted, and nothing that its thread does afterwards. */
final class HandlerCall implements Runnable {
    private final WorkHandler handler;
    private final WorkItem item;
    private final CompletableFuture<QueueCommand> ended = new CompletableFuture<>();

    /** Guarded by this; null unless the handler runs. */
    private Thread thread;

    /** Guarded by this. */
    private boolean interrupted;

    HandlerCall(WorkHandler handler, WorkItem item) {
        this.handler = handler;
        this.item = item;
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
                item.handled();
            }
            acknowledgement = acknowledgement();
        } catch (Exception | Error thrown) {
            failure = thrown;
        }
        end();
        if (failure == null) {
            ended.complete(acknowledgement);
        } else {
            ended.completeExceptionally(failure);
        }
    }

    private QueueCommand acknowledgement() {
        try {
            return item.acknowledgement();
        } catch (IllegalArgumentException tooLarge) {
            throw FailureText.withoutFrames(tooLarge);
        }
    }

    private synchronized void begin() {
        thread = Thread.currentThread();
        if (interrupted) {
            thread.interrupt();
        }
    }

    private synchronized void end() {
        thread = null;
        // It was meant for the handler, and the thread goes on with another item.
        Thread.interrupted();
    }

    synchronized void interrupt() {
        interrupted = true;
        item.interrupted();
        if (thread != null) {
            thread.interrupt();
        }
    }
}
