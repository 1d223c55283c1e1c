package org.ftqueue.shell.command.work.route;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;

/**
 * Receives the body of an answer in two stages, so that few large ones are in memory at once: it pauses after {@link #HEAD_BYTES} until
 * {@link #awaitRest}. The JDK's own stream would not do, since it ignores interrupts in Java 17. Thread-safe.
 */
final class AnswerBody implements HttpResponse.BodySubscriber<AnswerBody>, AutoCloseable {
    /** Has space for 1 MiB of pushes with their escapes. */
    static final int MAX_BYTES = 4 << 20;

    static final int HEAD_BYTES = 16 << 10;

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final CompletableFuture<Flow.Subscription> source = new CompletableFuture<>();
    private final CompletableFuture<AnswerBody> head = new CompletableFuture<>();
    private final CompletableFuture<AnswerBody> rest = new CompletableFuture<>();
    private volatile boolean whole;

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
        if (!head.isDone() && received.size() > HEAD_BYTES) {
            head.complete(this);
        } else if (received.size() > MAX_BYTES) {
            rest.complete(this);
        } else {
            source.join().request(1);
        }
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

    boolean isWhole() {
        return whole;
    }

    /** Blocks until the body has ended or exceeds {@link #MAX_BYTES}. */
    void awaitRest() throws InterruptedException, ExecutionException {
        source.join().request(1);
        rest.get();
    }

    /** Returns a copy of the bytes so far. */
    byte[] bytes() {
        return received.toByteArray();
    }

    /** Closes the connection, unless the body has ended. */
    @Override
    public void close() {
        if (!whole) {
            source.join().cancel();
        }
    }
}
