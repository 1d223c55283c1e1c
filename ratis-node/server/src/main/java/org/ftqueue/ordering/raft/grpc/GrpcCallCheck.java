package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;

/**
 * Decides which calls the Raft port serves with gRPC: only those that nodes make, from an admitted caller, in its own name, and meant
 * for this node. Ratis also registers its admin and client services there, which would bypass rights and the rules for members.
 * Thread-safe.
 */
final class GrpcCallCheck implements ServerInterceptor {
    /** The id in the certificate of a connection's caller; absent without TLS. */
    static final Attributes.Key<String> NODE = Attributes.Key.create("ftq.node");

    /** Present on a connection whose caller is not admitted. */
    static final Attributes.Key<Refusal> REFUSAL = Attributes.Key.create("ftq.refusal");

    /** Present on a connection without TLS whose user is checked. */
    static final Attributes.Key<User> USER = Attributes.Key.create("ftq.user");

    private static final Set<String> SERVED = Set.of(
            RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName(),
            RaftServerProtocolServiceGrpc.getStartLeaderElectionMethod().getFullMethodName(),
            RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName(),
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName(),
            GrpcLine.METHOD.getFullMethodName());

    private final RecipientCheck self;

    /**
     * Why a caller is not admitted.
     *
     * @param told completed when a call has been answered with the reason
     */
    record Refusal(String why, CompletableFuture<Void> told) {}

    /** Checks the user of one connection. */
    interface User {
        /** Returns why the sender of a request is not served; empty if it is. Blocks, and throws if it cannot be checked now. */
        Optional<String> refusal(Object request) throws IOException;
    }

    GrpcCallCheck(RecipientCheck self) {
        this.self = self;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Refusal refusal = call.getAttributes().get(REFUSAL);
        if (refusal != null) {
            call.close(Status.UNAUTHENTICATED.withDescription(refusal.why()), new Metadata());
            refusal.told().complete(null);
            return new ServerCall.Listener<>() {};
        }
        if (!SERVED.contains(call.getMethodDescriptor().getFullMethodName())) {
            call.close(
                    Status.PERMISSION_DENIED.withDescription(
                            "this port serves only replication between nodes; use 'ftq' and the binary port"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return checkingEachRequest(call, next.startCall(call, headers));
    }

    private <Q> ServerCall.Listener<Q> checkingEachRequest(ServerCall<Q, ?> call, ServerCall.Listener<Q> service) {
        String node = call.getAttributes().get(NODE);
        User user = call.getAttributes().get(USER);
        return new SimpleForwardingServerCallListener<>(service) {
            private boolean refused;

            @Override
            public void onMessage(Q request) {
                if (refused) {
                    return;
                }
                try {
                    Optional<String> stranger = user == null ? Optional.empty() : user.refusal(request);
                    if (stranger.isPresent()) {
                        refused = true;
                        call.close(Status.UNAUTHENTICATED.withDescription(stranger.get()), new Metadata());
                        return;
                    }
                    if (node != null) {
                        PeerSecurity.requireSender(node, request);
                    }
                    self.requireMeant(request);
                } catch (IOException refusal) {
                    refused = true;
                    call.close(Status.NOT_FOUND.withDescription(refusal.getMessage()), new Metadata());
                    return;
                }
                super.onMessage(request);
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }
}
