package org.ftqueue.internal.connection;

import java.util.Optional;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.jspecify.annotations.Nullable;

/**
 * Notices a new access key in the client's key file. A connection keeps the key of its hello, and the cluster rejects its requests once
 * that key is revoked. So the client must reconnect before then. A connection of its own tries the new key first, so that a wrong key
 * does not end a connection that works. Confined to the client's thread.
 */
final class KeyWatch implements NodeLink.Listener {
    private static final long CHECK_MILLIS = 1_000;

    private final ClientOptions options;
    private final EventThread thread;
    private final Runnable reconnect;
    private EventThread.Timer timer = () -> {};
    private @Nullable NodeLink trial;
    private Optional<AccessKey> tried = Optional.empty();
    private Optional<AccessKey> refused = Optional.empty();
    private Optional<AccessKey> inUse = Optional.empty();

    /** {@code reconnect} is called when a node has accepted the new key. */
    KeyWatch(ClientOptions options, EventThread thread, Runnable reconnect) {
        this.options = options;
        this.thread = thread;
        this.reconnect = reconnect;
    }

    /** Watches the key file of a link that a node has welcomed, until {@link #stop}. Does nothing without a key file. */
    void watch(NodeLink link) {
        stop();
        link.address().tls().filter(tls -> tls.keyFile().isPresent()).ifPresent(tls -> {
            if (inUse.isPresent() && !inUse.equals(link.key())) {
                new ClientLog(ClientLog.CLIENT)
                        .log(
                                System.Logger.Level.INFO,
                                "the client now uses " + link.key().orElseThrow());
            }
            inUse = link.key();
            checkLater(link.address(), tls);
        });
    }

    void stop() {
        timer.cancel();
        endTrial();
    }

    private void checkLater(NodeAddress address, Tls tls) {
        timer = thread.schedule(CHECK_MILLIS, () -> {
            checkLater(address, tls);
            Optional<AccessKey> key = tls.key();
            if (trial == null && !key.equals(inUse) && !key.equals(refused)) {
                tried = key;
                trial = NodeLink.connect(ClientThreads.SOCKETS, thread, address, options.name(), this);
                trial.dropIfSilent(options.attemptTimeout());
            }
        });
    }

    private void endTrial() {
        if (trial != null) {
            trial.drop("it is no longer needed");
        }
    }

    @Override
    public void frame(NodeFrame frame) {
        if (frame instanceof NodeFrame.Leader) {
            endTrial();
            reconnect.run();
        }
    }

    @Override
    public void burstEnded() {
        // A trial sends nothing but the hello.
    }

    @Override
    public void down(String why) {
        if (trial != null && trial.denied()) {
            refused = tried;
            ClientLog.warn("the new key in the key file is refused (" + why
                    + "); put a valid key there, since only the open connection still has the old one");
        }
        trial = null;
    }
}
