package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.protobuf.lite.ProtoLiteUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.PeerLine;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;

/** Carries {@code PeerMessages} as one more method of Ratis' gRPC server. */
public final class GrpcLine implements PeerLine {
    private static final String SERVICE = "ftqueue.Peers";

    static final MethodDescriptor<RaftRpcRequestProto, BytesValue> METHOD = MethodDescriptor.newBuilder(
                    ProtoLiteUtils.marshaller(RaftRpcRequestProto.getDefaultInstance()),
                    ProtoLiteUtils.marshaller(BytesValue.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Message"))
            .build();

    private final RaftPeer peer;
    private final PeerSecurity security;
    private final ManagedChannel channel;

    /** Connects with the first call. Blocks and fails as {@link PeerSecurity#speaksTls} does. */
    public GrpcLine(RaftPeer peer, PeerSecurity security) throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(peer.getAddress())
                .proxyDetector(target -> null)
                .directExecutor();
        this.peer = peer;
        this.security = security;
        this.channel = (security.speaksTls(peer)
                        ? builder.sslContext(new GrpcClientTls(security, peer))
                        : builder.usePlaintext())
                .build();
    }

    /** Returns the other end. */
    static ServerServiceDefinition service(PeerServices services) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(METHOD, ServerCalls.asyncUnaryCall((call, answer) -> {
                    try {
                        answer.onNext(services.answer(call));
                        answer.onCompleted();
                    } catch (IOException | RuntimeException e) {
                        answer.onError(Status.FAILED_PRECONDITION
                                .withDescription(e.toString())
                                .asException());
                    }
                }))
                .build();
    }

    @Override
    public BytesValue call(RaftRpcRequestProto request, int timeoutMillis) throws IOException {
        try {
            return ClientCalls.blockingUnaryCall(
                    channel,
                    METHOD,
                    CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS),
                    security.proved(request, peer));
        } catch (StatusRuntimeException e) {
            GrpcClientTls.report(security, peer, e);
            String address = peer.getAddress();
            throw switch (e.getStatus().getCode()) {
                case DEADLINE_EXCEEDED ->
                    new SocketTimeoutException(address + " gave no answer within " + timeoutMillis + " ms");
                case FAILED_PRECONDITION, NOT_FOUND, UNAUTHENTICATED ->
                    new IOException(address + " refuses: " + e.getStatus().getDescription(), e);
                default -> new IOException(address + ": " + e.getMessage(), e);
            };
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
