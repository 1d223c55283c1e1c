package org.ftqueue.it.bench.peer;

import com.google.protobuf.CodedOutputStream;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.ftqueue.it.bench.Target;
import org.ftqueue.it.protocol.Octets;

/** An item is a key of its own below that of its queue. Three calls of etcd's {@code KV} service, without its schema. */
final class EtcdTarget implements Target.OfItems, Target.Queues, Target.Readable, Target.Purgeable {
    private static final int QUEUES = 7;
    private static final int SLOTS = 1 << 14;
    private static final MethodDescriptor<byte[], byte[]> PUT = method("Put");
    private static final MethodDescriptor<byte[], byte[]> RANGE = method("Range");
    private static final MethodDescriptor<byte[], byte[]> DELETE = method("DeleteRange");
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final AtomicLong items = new AtomicLong(System.nanoTime());

    /** The key that a slot put last, for it to delete. */
    private final AtomicReferenceArray<String> pushed = new AtomicReferenceArray<>(SLOTS);

    EtcdTarget(List<Integer> ports, int connections) {
        for (int i = 0; i < connections; i++) {
            channels.add(ManagedChannelBuilder.forAddress("127.0.0.1", ports.get(i % ports.size()))
                    .usePlaintext()
                    .directExecutor()
                    .build());
        }
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        return Octets.method(MethodDescriptor.MethodType.UNARY, "etcdserverpb.KV/" + name);
    }

    @Override
    public CompletableFuture<?> push(int slot, byte[] item) {
        String key = "queue-" + slot % QUEUES + "/" + items.incrementAndGet();
        pushed.set(slot, key);
        return call(slot, PUT, message(key, item));
    }

    /** Less than a consumer has to do, who must look first what there is. */
    @Override
    public CompletableFuture<?> pop(int slot) {
        return call(slot, DELETE, message(pushed.get(slot), new byte[0]));
    }

    /** Linearizable, by default. */
    @Override
    public CompletableFuture<?> read(int slot) {
        return call(slot, RANGE, message("queue-" + slot % QUEUES, new byte[0]));
    }

    /** The second field of this request is the end of the range, and a dot follows a hyphen in ASCII. */
    @Override
    public void purge() {
        call(0, DELETE, message("queue-", "queue.".getBytes(StandardCharsets.UTF_8)))
                .join();
    }

    private static byte[] message(String key, byte[] value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeByteArray(KEY, key.getBytes(StandardCharsets.UTF_8));
            if (value.length > 0) {
                out.writeByteArray(VALUE, value);
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private CompletableFuture<byte[]> call(int slot, MethodDescriptor<byte[], byte[]> method, byte[] request) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        ManagedChannel channel = channels.get(slot % channels.size());
        ClientCalls.asyncUnaryCall(channel.newCall(method, CallOptions.DEFAULT), request, new StreamObserver<>() {
            private byte[] content;

            @Override
            public void onNext(byte[] response) {
                content = response;
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                answer.complete(content);
            }
        });
        return answer;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
