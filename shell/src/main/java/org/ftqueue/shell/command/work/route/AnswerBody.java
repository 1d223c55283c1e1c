package org.ftqueue.shell.command.work.route;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;

/**
 * Receives the body of an answer. Bytes beyond {@link #HEAD_BYTES} come from a shared budget; without any, it pauses until {@link #awaitRest}.
 * That must be rare, since a server may close a connection that is not read.
 * The JDK's own stream would not do, since it ignores interrupts in Java 17. Thread-safe.
 */
final class AnswerBody implements HttpResponse.BodySubscriber<AnswerBody>, AutoCloseable {
    /** Has space for 1 MiB of pushes with their escapes. */
    static final int MAX_BYTES = 4 << 20;

    static final int HEAD_BYTES = 16 << 10;

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final CompletableFuture<Flow.Subscription> source = new CompletableFuture<>();
    private final CompletableFuture<AnswerBody> head = new CompletableFuture<>();
    private final CompletableFuture<AnswerBody> rest = new CompletableFuture<>();
    private final Semaphore budget;
    private volatile boolean whole;
    private int reserved;
    private boolean closed;

    AnswerBody(Semaphore budget) {
        this.budget = budget;
    }

    @Override
    public CompletionStage<AnswerBody> getBody() {
        return head;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        source.complete(subscription);
        subscription.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            received.writeBytes(bytes);
        }
        if (received.size() > MAX_BYTES) {
            rest.complete(this);
            head.complete(this);
        } else if (!head.isDone() && !reserve()) {
            head.complete(this);
        } else {
            source.join().request(1);
        }
    }

    private synchronized boolean reserve() {
        int more = Math.max(0, received.size() - HEAD_BYTES - reserved);
        boolean granted = !closed && budget.tryAcquire(more);
        reserved += granted ? more : 0;
        return granted;
    }

    @Override
    public void onError(Throwable why) {
        rest.completeExceptionally(why);
        head.completeExceptionally(why);
    }

    @Override
    public void onComplete() {
        whole = true;
        rest.complete(this);
        head.complete(this);
    }

    boolean isSmall() {
        return whole && received.size() <= HEAD_BYTES;
    }

    /** Blocks until the body has ended or exceeds {@link #MAX_BYTES}. */
    void awaitRest() throws InterruptedException, ExecutionException {
        if (!rest.isDone()) {
            source.join().request(1);
        }
        rest.get();
    }

    /** Returns a copy of the bytes so far. */
    byte[] bytes() {
        return received.toByteArray();
    }

    /** Returns its budget, and closes the connection unless the body has ended. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            budget.release(reserved);
            reserved = 0;
        }
        if (!whole && source.isDone()) {
            source.join().cancel();
        }
    }
}
