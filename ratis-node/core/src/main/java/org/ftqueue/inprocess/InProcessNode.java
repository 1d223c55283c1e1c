package org.ftqueue.inprocess;

import java.util.function.Consumer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;

/**
 * A node as a client in the same process reaches it: with frames, but without a socket. For the node's own listeners; programs use
 * {@link FtqClient#connect}. All calls come on the client's thread and must not block.
 */
public interface InProcessNode {
    /** Handles a frame; {@code replies} takes the node's frames on any thread. */
    void handle(ClientFrame frame, Consumer<NodeFrame> replies);

    /** Ends the client's waits for items. */
    void close();

    /** Returns a client of this node whose futures complete on {@code thread}. The first address of the options names the node. */
    default FtqClient connect(ClientOptions options, Clock clock, EventThread thread) {
        return new FtqClient(new Dispatcher(
                options,
                clock,
                thread,
                (given, own, listener) -> new InProcessRoute(this, given.nodes().get(0), own, listener)));
    }
}
