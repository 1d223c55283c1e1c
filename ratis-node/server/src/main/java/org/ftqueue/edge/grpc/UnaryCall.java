package org.ftqueue.edge.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.edge.Origin;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.OutputBudget;

/**
 * A call that gets one response, on an event thread. To be made on the thread that brings the call, before that returns;
 * the methods are for any thread, and it is answered or ended once.
 */
final class UnaryCall<R> {
    /** A client that reads nothing must not hold up the reads of others for longer. */
    private static final long COUNTED_MILLIS = 5_000;

    private final StreamObserver<R> call;
    private final EventThread thread;
    private final Origin origin = CallOrigin.current();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    UnaryCall(StreamObserver<R> call, EventThread thread) {
        this.call = call;
        this.thread = thread;
        // With a handler, what comes for a call that was cancelled is dropped; without, it would be thrown at the
        // engine.
        ((ServerCallStreamObserver<R>) call).setOnCancelHandler(() -> gone.complete(null));
        ((ServerCallStreamObserver<R>) call).setOnCloseHandler(() -> gone.complete(null));
    }

    /** Where it comes from. */
    Origin origin() {
        return origin;
    }

    /** Cancels the work once the client does not want the response any more. */
    void needs(CompletableFuture<?> work) {
        gone.thenRun(() -> work.cancel(false));
    }

    /** Counts a response of this length in the {@link OutputBudget} until it has left, so that further reads wait for it. */
    void countUntilSent(int bytes) {
        if (bytes >= OutputBudget.LARGE_BYTES) {
            OutputBudget.ofProcess().holds(bytes);
            gone.copy()
                    .completeOnTimeout(null, COUNTED_MILLIS, TimeUnit.MILLISECONDS)
                    .thenRun(() -> OutputBudget.ofProcess().left(bytes));
        }
    }

    /** @param response computed on the event thread */
    void answer(Supplier<R> response) {
        thread.execute(() -> {
            call.onNext(response.get());
            call.onCompleted();
        });
    }

    void end(Status status) {
        thread.execute(() -> call.onError(status.asRuntimeException()));
    }
}
