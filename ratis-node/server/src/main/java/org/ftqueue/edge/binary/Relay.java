package org.ftqueue.edge.binary;

import java.util.function.BiConsumer;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Connection;
import org.jspecify.annotations.Nullable;

/**
 * Copies bytes between a client and another node, which the client cannot reach itself. The two speak TLS with each other, so the other
 * node authenticates the client and checks its rights. Neither side is read while the other is congested. Confined to the thread of
 * the client's connection.
 */
final class Relay implements Connection.Handler {
    private final Connection client;
    private final HostAndPort target;
    private final Runnable connected;
    private final BiConsumer<Reason, String> failed;
    private @Nullable Connection node;
    private Runnable release = () -> {};
    private boolean ended;

    /**
     * Creates a relay that {@link Relays#open} connects.
     *
     * @param connected sends the client its last frame; copying starts when it returns
     * @param failed    tells the client why nothing is relayed, and closes its connection
     */
    Relay(Connection client, HostAndPort target, Runnable connected, BiConsumer<Reason, String> failed) {
        this.client = client;
        this.target = target;
        this.connected = connected;
        this.failed = failed;
    }

    Connection client() {
        return client;
    }

    HostAndPort target() {
        return target;
    }

    /** Tells whether the bytes of the client's connection belong to the other node now. */
    boolean isCopying() {
        return node != null;
    }

    /** Sets what runs once when the client's connection has closed. */
    void onEnd(Runnable action) {
        release = action;
    }

    /** Gives up before the other node is connected. */
    void fail(Reason reason, String why) {
        failed.accept(reason, why);
    }

    /** Passes bytes of the client on. */
    void fromClient(Connection.Received bytes) {
        if (node != null) {
            copy(bytes, node);
        }
    }

    /** Stops or resumes reading from the other node. */
    void clientCongestion(boolean congested) {
        if (node != null) {
            node.read(!congested);
        }
    }

    /** Closes the other connection, because the client's has closed. Call it once. */
    void end() {
        ended = true;
        release.run();
        if (node != null) {
            node.close();
        }
    }

    @Override
    public void opened(Connection connection) {
        if (ended) {
            connection.close();
            return;
        }
        connected.run();
        node = connection;
    }

    @Override
    public void received(Connection.Received bytes) {
        copy(bytes, client);
    }

    @Override
    public void congestion(boolean congested) {
        client.read(!congested);
    }

    @Override
    public void closed() {
        if (node == null) {
            fail(Reason.NO_LEADER, "cannot connect to " + target);
        } else {
            client.close();
        }
    }

    private static void copy(Connection.Received bytes, Connection to) {
        byte[] copy = new byte[bytes.count()];
        bytes.copyTo(copy, 0);
        to.send(copy, 0, copy.length);
    }
}
