package org.ftqueue.edge.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/**
 * A call whose service may still have something to say when it has ended: answers to earlier messages, or that it heard of the
 * end. That goes nowhere; told to gRPC, it would fail, or stand in for the reason that the client is to hear. Thread-safe.
 */
final class GuardedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private boolean ended;

    GuardedCall(ServerCall<Q, R> call) {
        super(call);
    }

    /** Ends it for this reason, unless it has ended. */
    void refuse(Status why) {
        close(why, new Metadata());
    }

    /** The client has ended the call, or gRPC has, because what came was wrong, and will say so. */
    synchronized void leaveAsItIs() {
        ended = true;
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!ended) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(R message) {
        if (!ended) {
            super.sendMessage(message);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!ended) {
            ended = true;
            super.close(status, trailers);
        }
    }
}
