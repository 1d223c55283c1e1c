package org.ftqueue.edge.grpc;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.tls.Caller;

/** Refuses the calls of those who may not call. */
final class CallerCheck implements ServerInterceptor {
    /** Of a connection that was let in at a port with TLS. */
    static final Attributes.Key<Caller> CALLER = Attributes.Key.create("caller");

    /** To be run when a caller without a certificate has shown a good access key, or the connection is closed soon. */
    static final Attributes.Key<Runnable> IDENTIFIED = Attributes.Key.create("identified");

    /** Counts the connection for the holder of an access key; returns the refusal if that client has too many. */
    static final Attributes.Key<Function<String, Optional<String>>> COUNT = Attributes.Key.create("count");

    /** Why another one was not. */
    static final Attributes.Key<String> REFUSAL = Attributes.Key.create("refusal");

    /** Of a connection whose user is checked. */
    static final Attributes.Key<User> USER = Attributes.Key.create("user");

    /**
     * The check of one connection's user.
     *
     * @param thread of the connection
     * @param served to be run when a call is served, or the connection is closed soon
     */
    record User(UserCheck check, Executor thread, Runnable served) {}

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String refusal = call.getAttributes().get(REFUSAL);
        User user = call.getAttributes().get(USER);
        if (refusal != null) {
            return refuse(call, Status.UNAUTHENTICATED.withDescription(refusal));
        } else if (user == null) {
            return next.startCall(call, headers);
        }
        CompletableFuture<Optional<String>> verdict =
                user.check().refusal(Objects.requireNonNullElse(headers.get(CallOrigin.AUTHORIZATION), ""));
        Function<ServerCall<Q, R>, ServerCall.Listener<Q>> start = begun -> {
            if (verdict.isCompletedExceptionally()) {
                return refuse(call, Status.UNAVAILABLE.withDescription("the caller's user cannot be checked now"));
            } else if (verdict.join().isPresent()) {
                return refuse(
                        call,
                        Status.UNAUTHENTICATED.withDescription(verdict.join().get()));
            }
            user.served().run();
            return next.startCall(begun, headers);
        };
        if (verdict.isDone()) {
            return start.apply(call);
        }
        LaterCall<Q> later = new LaterCall<>();
        var unused = verdict.whenCompleteAsync(
                (why, failure) -> later.begin(call, start), Context.current().fixedContextExecutor(user.thread()));
        return later;
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Status why) {
        call.close(why, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
