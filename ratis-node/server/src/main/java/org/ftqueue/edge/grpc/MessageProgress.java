package org.ftqueue.edge.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.function.Consumer;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.InputBudget;
import org.ftqueue.internal.env.Sockets;

/**
 * How much of a call's next message has come: gRPC keeps it, and knows no limit on the sum nor on the time. Confined to the
 * thread of the connection.
 */
final class MessageProgress extends ServerStreamTracer {
    private static final Context.Key<MessageProgress> OF_CALL = Context.key("progress");

    private final EventThread thread;
    private final InputBudget.Share input;
    private Consumer<String> cutOff = why -> {};
    private long bytes;

    private MessageProgress(EventThread thread) {
        this.thread = thread;
        this.input = InputBudget.ofProcess().open(why -> this.thread.execute(() -> cutOff.accept(why)));
    }

    /** One for each call. */
    static Factory factory(Sockets sockets) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new MessageProgress(sockets.currentThread());
            }
        };
    }

    /** To be told by the interceptor of a call how to end it; the reason is for the client. */
    static void whenCutOff(Consumer<String> cutOff) {
        OF_CALL.get().cutOff = cutOff;
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(OF_CALL, this);
    }

    @Override
    public void inboundWireSize(long more) {
        bytes += more;
        input.received(bytes);
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
        bytes = 0;
        input.received(0);
    }

    @Override
    public void streamClosed(Status status) {
        input.close();
    }
}
