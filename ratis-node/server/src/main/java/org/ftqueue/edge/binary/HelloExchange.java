package org.ftqueue.edge.binary;

import java.util.Optional;
import java.util.function.BiConsumer;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.ShownKey;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;

/**
 * What a client says first: which protocol it speaks, which cluster it looks for, and who it is. Either the client is admitted, once,
 * or it is told why not. Confined to the connection's thread.
 */
final class HelloExchange {
    private static final long HELLO_MILLIS = 10_000;

    private final NodeDirectory node;
    private final KeyCheck keys;
    private final Connection connection;
    private final BiConsumer<ClientFrame.Hello, Origin> admitted;
    private final BiConsumer<Reason, String> refused;
    private final ShownKey key;
    private final EventThread.Timer timer;
    private final Runnable userChecked;
    private boolean heard;
    private boolean checksUser;

    /**
     * Starts to wait for the hello.
     *
     * @param refused     may also come later, when the access key of the client is not good any more
     * @param userChecked runs when {@link #checksUser} has ended
     */
    HelloExchange(
            NodeDirectory node,
            KeyCheck keys,
            Connection connection,
            BiConsumer<ClientFrame.Hello, Origin> admitted,
            BiConsumer<Reason, String> refused,
            Runnable userChecked) {
        this.userChecked = userChecked;
        this.node = node;
        this.keys = keys;
        this.connection = connection;
        this.admitted = admitted;
        this.refused = refused;
        this.key = new ShownKey(keys, connection);
        this.timer = connection
                .thread()
                .schedule(
                        HELLO_MILLIS,
                        () -> refused.accept(Reason.MALFORMED, "no hello within " + HELLO_MILLIS / 1000 + " s"));
    }

    void hello(ClientFrame.Hello hello) {
        if (heard) {
            refused.accept(Reason.MALFORMED, "a second hello");
            return;
        }
        heard = true;
        checksUser = true;
        connection.checkUser(hello.name(), refusal -> {
            checksUser = false;
            refusal.ifPresentOrElse(why -> refused.accept(Reason.ACCESS_DENIED, why), () -> identify(hello));
            userChecked.run();
        });
    }

    /** Returns whether the hello waits for the check of its user. Further frames must wait too. */
    boolean checksUser() {
        return checksUser;
    }

    private void identify(ClientFrame.Hello hello) {
        Optional<RejectedException> refusal = refusal(hello);
        if (refusal.isPresent()) {
            refused.accept(refusal.get().reason(), refusal.get().getMessage());
        } else if (!hello.key().isEmpty()) {
            key.show(
                    hello.key(), holder -> admit(hello, holder), why -> refused.accept(why.reason(), why.getMessage()));
        } else if (connection.caller().equals(Caller.ANONYMOUS) && !node.takesPlainConnections()) {
            keys.refused(Origin.of(connection), new RejectedException(Reason.ACCESS_DENIED, ShownKey.MISSING));
            refused.accept(Reason.ACCESS_DENIED, ShownKey.MISSING);
        } else {
            admit(hello, Origin.of(connection));
        }
    }

    private Optional<RejectedException> refusal(ClientFrame.Hello hello) {
        if (!FrameCodec.speaks(hello.version())) {
            return Optional.of(new RejectedException(
                    Reason.UNSUPPORTED_VERSION,
                    "this node speaks protocol versions " + FrameCodec.FIRST_VERSION + " to " + FrameCodec.VERSION
                            + ", not " + hello.version()));
        }
        if (hello.clusterId().isPresent()
                && node.clusterId().isPresent()
                && !hello.clusterId().equals(node.clusterId())) {
            return Optional.of(new RejectedException(
                    Reason.WRONG_CLUSTER,
                    "node " + node.self() + " belongs to cluster " + node.cluster() + " "
                            + node.clusterId().get() + ", not to "
                            + hello.clusterId().get()));
        }
        if (hello.nodeLink()
                && !connection.caller().isNode()
                && !connection.caller().equals(Caller.PLAIN)) {
            return Optional.of(new RejectedException(
                    Reason.ACCESS_DENIED, "only nodes may forward requests, not " + connection.caller()));
        }
        return Optional.empty();
    }

    private void admit(ClientFrame.Hello hello, Origin origin) {
        timer.cancel();
        admitted.accept(hello, origin);
    }

    /** What a client is told that does not wait for the answer. */
    String impatient() {
        return heard
                ? "a frame arrived before the hello was answered; wait for its answer"
                : "the first frame must be a hello";
    }

    /** With the connection. */
    void end() {
        timer.cancel();
        key.close();
    }
}
