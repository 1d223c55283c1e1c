package org.ftqueue.edge.grpc;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Function;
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

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String refusal = call.getAttributes().get(REFUSAL);
        if (refusal != null) {
            call.close(Status.UNAUTHENTICATED.withDescription(refusal), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(call, headers);
    }
}
