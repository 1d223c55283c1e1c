package org.ftqueue.edge.grpc;

import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.Origin;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.tls.Caller;

/**
 * A call whose caller has shown an access key. It begins when it is known whose key that is; what gRPC tells before that waits. It
 * ends when the key does. Confined to the connection's thread, but for what the service answers.
 */
final class KeyCall<Q, R> extends LaterCall<Q> {
    private final Origin origin;
    private final KeyCheck keys;
    private final EventThread thread;
    private final GuardedCall<Q, R> answers;

    private Runnable release = () -> {};

    KeyCall(ServerCall<Q, R> call, Origin origin, KeyCheck keys, EventThread thread) {
        this.origin = origin;
        this.keys = keys;
        this.thread = thread;
        this.answers = new GuardedCall<>(call);
    }

    /** @param start calls the service, at once if this node knows the key */
    void begin(String key, Caller caller, BiFunction<Identity, ServerCall<Q, R>, ServerCall.Listener<Q>> start) {
        keys.holder(key, caller).whenComplete((holder, refusal) -> {
            if (thread.isCurrent()) {
                known(holder, refusal, start);
            } else {
                thread.execute(() -> known(holder, refusal, start));
            }
        });
    }

    private void known(
            Identity holder, Throwable refusal, BiFunction<Identity, ServerCall<Q, R>, ServerCall.Listener<Q>> start) {
        begin(answers, call -> {
            if (refusal != null) {
                keys.refused(origin, (RejectedException) refusal);
                boolean definite = ((RejectedException) refusal).reason() == Reason.ACCESS_DENIED;
                answers.refuse(
                        (definite ? Status.UNAUTHENTICATED : Status.UNAVAILABLE).withDescription(refusal.getMessage()));
                return new ServerCall.Listener<>() {};
            }
            release = keys.hold(holder, why -> thread.execute(() -> keyEnded(why)));
            return start.apply(holder, call);
        });
    }

    private void keyEnded(String why) {
        answers.refuse(Status.UNAUTHENTICATED.withDescription(why));
        // As if the caller had gone: the service stops what it does for it.
        end(ServerCall.Listener::onCancel);
    }

    @Override
    void end(Consumer<ServerCall.Listener<Q>> lastEvent) {
        super.end(lastEvent);
        release.run();
    }
}
