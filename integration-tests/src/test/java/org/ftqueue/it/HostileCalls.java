package org.ftqueue.it;

import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.grpc.v1.AwaitItemRequest;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.it.protocol.Octets;

/**
 * A client of the gRPC server whose messages are damaged. A call ends with INVALID_ARGUMENT, or in a response if what is
 * left happens to be a message. One that does neither in time is told with what was sent.
 */
final class HostileCalls implements HostilePeer {
    private static final int TOO_LONG = (2 << 20) + 1;
    private static final int PATIENCE_SECONDS = 30;

    /** Says once that the caller may pop, and stays open until the caller ends it. */
    private static final String AWAIT_ITEM = QueuesGrpc.getAwaitItemMethod().getFullMethodName();

    /** What is told of a call: that its message is none, or that it is over its limits. */
    private static final Set<Status.Code> TOLD = Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.RESOURCE_EXHAUSTED);

    private final List<GrpcMessage> messages = GrpcMessage.all();
    private final ManagedChannel channel;

    HostileCalls(NodeAddress address) {
        this.channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .build();
    }

    @Override
    public List<Input> listed() {
        List<Input> inputs = new ArrayList<>();
        for (GrpcMessage message : messages) {
            for (int length = 0; length < message.bytes().length; length++) {
                byte[] cut = Arrays.copyOf(message.bytes(), length);
                inputs.add(() -> call(message.method(), cut));
            }
            inputs.add(() -> call(message.method(), new byte[TOO_LONG]));
        }
        for (GrpcMessage message : GrpcMessage.allTooLong()) {
            inputs.add(() -> call(message.method(), message.bytes()));
        }
        inputs.add(() -> call(AWAIT_ITEM, waitOfQueueZero()));
        return inputs;
    }

    /** A wait for a queue that never exists; changing one octet of a wait that is refused can make it. */
    private static byte[] waitOfQueueZero() {
        return AwaitItemRequest.newBuilder()
                .setQueue(Queue.newBuilder().setId(0))
                .build()
                .toByteArray();
    }

    @Override
    public void send(Random random) {
        GrpcMessage message = messages.get(random.nextInt(messages.size()));
        byte[] whole = message.bytes().clone();
        if (whole.length > 0 && random.nextInt(3) > 0) {
            whole[random.nextInt(whole.length)] = (byte) (random.nextBoolean() ? 0xFF : random.nextInt());
            call(message.method(), whole);
        } else {
            byte[] bytes = new byte[1 + random.nextInt(100)];
            random.nextBytes(bytes);
            call(message.method(), bytes);
        }
    }

    private void call(String method, byte[] message) {
        // The node knows how many messages a call has; this side takes as many as come.
        MethodDescriptor<byte[], byte[]> descriptor =
                Octets.method(MethodDescriptor.MethodType.SERVER_STREAMING, method);
        // Leaving it cancels the call, unless that has ended.
        try (Context.CancellableContext caller = Context.current().withCancellation()) {
            caller.run(() -> takeResponses(descriptor, message));
        } catch (StatusRuntimeException e) {
            String hint = e.getStatus().getDescription();
            if (!TOLD.contains(e.getStatus().getCode()) || hint == null || hint.isBlank()) {
                String hex = HexFormat.of().formatHex(message, 0, Math.min(message.length, 1_000));
                throw new AssertionError(method + " " + hex, e);
            }
        }
    }

    private void takeResponses(MethodDescriptor<byte[], byte[]> method, byte[] message) {
        CallOptions inTime = CallOptions.DEFAULT.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS);
        Iterator<byte[]> responses = ClientCalls.blockingServerStreamingCall(channel, method, inTime, message);
        while (responses.hasNext()) {
            responses.next();
            if (method.getFullMethodName().equals(AWAIT_ITEM)) {
                return;
            }
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
