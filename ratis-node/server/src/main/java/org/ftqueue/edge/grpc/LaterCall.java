package org.ftqueue.edge.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ServerCall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A call that begins once its caller is known; its earlier events wait. Confined to the connection's thread. */
class LaterCall<Q> extends ServerCall.Listener<Q> {
    private final List<Consumer<ServerCall.Listener<Q>>> early = new ArrayList<>();
    private ServerCall.@Nullable Listener<Q> service;
    private boolean over;

    /** Starts the service, unless the call has ended. No message is asked for until it listens: gRPC closes each one after its event. */
    final <R> void begin(ServerCall<Q, R> call, Function<ServerCall<Q, R>, ServerCall.Listener<Q>> start) {
        if (over) {
            return;
        }
        ServerCall.Listener<Q> started = start.apply(new SimpleForwardingServerCall<>(call) {
            @Override
            public void request(int messages) {
                if (service == null) {
                    early.add(listener -> call.request(messages));
                } else {
                    call.request(messages);
                }
            }
        });
        service = started;
        early.forEach(event -> event.accept(started));
        early.clear();
    }

    /** Tells the service its last event. */
    void end(Consumer<ServerCall.Listener<Q>> lastEvent) {
        tell(lastEvent);
        over = true;
    }

    private void tell(Consumer<ServerCall.Listener<Q>> event) {
        if (service != null && !over) {
            event.accept(service);
        } else if (!over) {
            early.add(event);
        }
    }

    @Override
    public void onMessage(Q message) {
        tell(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        tell(ServerCall.Listener::onHalfClose);
    }

    @Override
    public void onReady() {
        tell(ServerCall.Listener::onReady);
    }

    @Override
    public void onCancel() {
        end(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
        end(ServerCall.Listener::onComplete);
    }
}
