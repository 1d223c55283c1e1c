package org.ftqueue.internal.worker;

import java.io.ByteArrayOutputStream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.Sockets;
import org.jspecify.annotations.Nullable;

/** Copies bytes between a caller and an address, as a TCP proxy does. Confined to the thread of the caller's connection. */
public final class Splice implements Connection.Handler {
    private final Sockets sockets;
    private final NodeAddress target;
    private final ByteArrayOutputStream early = new ByteArrayOutputStream();
    private @Nullable Connection inner;

    public Splice(Sockets sockets, NodeAddress target) {
        this.sockets = sockets;
        this.target = target;
    }

    @Override
    public void opened(Connection caller) {
        sockets.connect(caller.thread(), target.host(), target.port(), 10_000, new Connection.Handler() {
            @Override
            public void opened(Connection connection) {
                inner = connection;
                connection.send(early.toByteArray(), 0, early.size());
            }

            @Override
            public void received(Connection.Received bytes) {
                caller.send(copy(bytes), 0, bytes.count());
            }

            @Override
            public void congestion(boolean congested) {}

            @Override
            public void closed() {
                caller.close();
            }
        });
    }

    @Override
    public void received(Connection.Received bytes) {
        if (inner == null) {
            early.writeBytes(copy(bytes));
        } else {
            inner.send(copy(bytes), 0, bytes.count());
        }
    }

    @Override
    public void congestion(boolean congested) {}

    @Override
    public void closed() {
        if (inner != null) {
            inner.close();
        }
    }

    private static byte[] copy(Connection.Received bytes) {
        byte[] copy = new byte[bytes.count()];
        bytes.copyTo(copy, 0);
        return copy;
    }
}
