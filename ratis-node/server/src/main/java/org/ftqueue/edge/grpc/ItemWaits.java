package org.ftqueue.edge.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.WorkerConnection;
import org.ftqueue.edge.WorkerRoster;
import org.ftqueue.grpc.v1.AwaitItemRequest;
import org.ftqueue.grpc.v1.AwaitItemResponse;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.report.LocalView;

/** The calls of this node that wait for an item. Thread-safe. */
final class ItemWaits {
    private static final long CHECK_MILLIS = 1_000;

    /** The heap of one call: its HTTP/2 stream, its timer, and its entry in the list of workers. */
    private static final int CALL_BYTES = 4 << 10;

    private final LocalView local;
    private final WorkerRoster workers;
    private final OpenRequests requests;
    private final Set<Wait> open = ConcurrentHashMap.newKeySet();

    /** Set once the node stops: a wait that begins just then must hear it too. */
    private volatile Status ending;

    private record Wait(
            ServerCallStreamObserver<AwaitItemResponse> call,
            EventThread thread,
            LocalView.Waiter waiter,
            WorkerConnection worker) {}

    ItemWaits(LocalView local, WorkerRoster workers, OpenRequests requests) {
        this.local = local;
        this.workers = workers;
        this.requests = requests;
    }

    /** Speaks once and stays open until it is cancelled: the waiter keeps its turn while its client pops. */
    void start(ServerCallStreamObserver<AwaitItemResponse> call, AwaitItemRequest request, EventThread thread) {
        QueueRef queue = Requests.queue(request.getQueue());
        long afterIndex = Requests.notNegative("after_index", request.getAfterIndex());
        long given = Requests.notNegative("ticket", request.getTicket());
        long ticket = given == 0 ? local.nextTicket() : given;
        AwaitItemResponse ready =
                AwaitItemResponse.newBuilder().setTicket(ticket).build();
        Origin origin = CallOrigin.current();
        LocalView view = local.forCaller(origin.identity());
        AtomicBoolean woken = new AtomicBoolean();
        Runnable wake = () -> {
            if (!woken.getAndSet(true)) {
                thread.execute(() -> call.onNext(ready));
            }
        };
        LocalView.Waiter waiter;
        try {
            waiter = view.awaitItem(queue, afterIndex, ticket, wake, CALL_BYTES);
        } catch (RejectedException refusal) {
            requests.refusedIfDenied(origin, "wait", Outcome.rejected(refusal.reason(), refusal.getMessage()));
            // A key may end while its call begins: that is told as it is at any other time.
            Status denied = view.keyRefusal() == null ? Status.PERMISSION_DENIED : Status.UNAUTHENTICATED;
            Status status = refusal.reason().passing() ? Status.UNAVAILABLE : denied;
            call.onError(status.withDescription(refusal.getMessage()).asRuntimeException());
            return;
        }
        Wait wait = new Wait(call, thread, waiter, workers.connect(origin));
        wait.worker().beginWait(0, queue);
        open.add(wait);
        call.setOnCancelHandler(() -> end(wait));
        checkLater(wait, wake);
        if (ending != null) {
            endAll(ending);
        }
    }

    /** Checks the wait on behalf of its client, which so has no need to poll. */
    private void checkLater(Wait wait, Runnable wake) {
        wait.thread().schedule(CHECK_MILLIS, () -> {
            if (!open.contains(wait)) {
                return;
            }
            wait.worker().heard();
            if (wait.waiter().check() == WaitState.RETRY) {
                wake.run();
            } else {
                checkLater(wait, wake);
            }
        });
    }

    /** Returns whether it was open until now. */
    private boolean end(Wait wait) {
        wait.waiter().cancel();
        wait.worker().close();
        return open.remove(wait);
    }

    /** Ends all of them with this status, and those that begin later. */
    void endAll(Status status) {
        ending = status;
        for (Wait wait : open) {
            if (end(wait)) {
                wait.thread().execute(() -> wait.call().onError(status.asRuntimeException()));
            }
        }
    }
}
