package org.ftqueue.edge.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.ShownKey;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.tls.AccessKey;

/** Tells the services where a call comes from. Who has no certificate shows an access key with each call. */
final class CallOrigin implements ServerInterceptor {
    private static final Context.Key<Origin> KEY = Context.keyWithDefault("origin", Origin.UNKNOWN);
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String BEARER = "Bearer ";

    private final NodeDirectory node;
    private final KeyCheck keys;
    private final Supplier<EventThread> currentThread;

    /** @param currentThread that of the connection, while it brings a call */
    CallOrigin(NodeDirectory node, KeyCheck keys, Supplier<EventThread> currentThread) {
        this.node = node;
        this.keys = keys;
        this.currentThread = currentThread;
    }

    /** Of the call that is being served. On the thread on which gRPC calls the service only. */
    static Origin current() {
        return KEY.get();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Caller known = call.getAttributes().get(CallerCheck.CALLER);
        Caller caller = known == null ? Caller.PLAIN : known;
        // Also cancelled when the deadline of the call has passed.
        Context ofCall = Context.current();
        Origin origin = Origin.of(caller, String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)))
                .presentWhile(() -> !ofCall.isCancelled());
        String authorization = headers.get(AUTHORIZATION);
        // Without TLS, others may use this header for themselves.
        if (authorization != null
                && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                && authorization.startsWith(AccessKey.PREFIX, BEARER.length())) {
            return withKey(authorization.substring(BEARER.length()), caller, origin, call, headers, next);
        }
        if (caller.equals(Caller.ANONYMOUS) && !node.takesPlainConnections()) {
            keys.refused(origin, new RejectedException(Reason.ACCESS_DENIED, ShownKey.MISSING));
            call.close(Status.UNAUTHENTICATED.withDescription(ShownKey.MISSING), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(Context.current().withValue(KEY, origin), call, headers, next);
    }

    private <Q, R> ServerCall.Listener<Q> withKey(
            String text,
            Caller caller,
            Origin origin,
            ServerCall<Q, R> call,
            Metadata headers,
            ServerCallHandler<Q, R> next) {
        Context context = Context.current();
        KeyCall<Q, R> waiting = new KeyCall<>(call, origin, keys, currentThread.get());
        waiting.begin(text, caller, (holder, checked) -> {
            Optional<String> tooMany = Optional.ofNullable(call.getAttributes().get(CallerCheck.COUNT))
                    .flatMap(count -> count.apply(holder.name()));
            if (tooMany.isPresent()) {
                checked.close(Status.RESOURCE_EXHAUSTED.withDescription(tooMany.get()), new Metadata());
                return new ServerCall.Listener<>() {};
            }
            Runnable identified = call.getAttributes().get(CallerCheck.IDENTIFIED);
            if (identified != null) {
                identified.run();
            }
            Context of = context.withValue(KEY, origin.as(holder));
            return Contexts.interceptCall(of, checked, headers, next);
        });
        return waiting;
    }
}
