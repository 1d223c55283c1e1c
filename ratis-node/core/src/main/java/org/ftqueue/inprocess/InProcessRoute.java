package org.ftqueue.inprocess;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.connection.Route;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.report.RejectionHints;

/** The route to an {@link InProcessNode}. It cannot break, and the node itself follows the leader. */
final class InProcessRoute implements Route {
    private final InProcessNode node;
    private final NodeAddress address;
    private final EventThread thread;
    private final Route.Listener listener;
    private final ConcurrentLinkedQueue<NodeFrame> replies = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean delivering = new AtomicBoolean();
    private boolean closed;

    InProcessRoute(InProcessNode node, NodeAddress address, EventThread thread, Route.Listener listener) {
        this.node = node;
        this.address = address;
        this.thread = thread;
        this.listener = listener;
    }

    @Override
    public void open() {
        listener.ready();
    }

    @Override
    public boolean isReady() {
        return !closed;
    }

    @Override
    public boolean takeHeard() {
        return true;
    }

    @Override
    public NodeAddress address() {
        return address;
    }

    @Override
    public boolean announcesItems() {
        return true;
    }

    @Override
    public void send(ClientFrame frame) {
        node.handle(frame, this::reply);
    }

    private void reply(NodeFrame frame) {
        replies.add(frame);
        if (delivering.compareAndSet(false, true)) {
            try {
                thread.execute(this::deliver);
            } catch (RejectedExecutionException threadEnded) {
                // The node is stopping. The caller can be the thread that applies entries, which must not fail.
                replies.clear();
            }
        }
    }

    private void deliver() {
        delivering.set(false);
        for (NodeFrame frame = replies.poll(); frame != null && !closed; frame = replies.poll()) {
            if (frame instanceof NodeFrame.Answer answer) {
                listener.answered(answer.correlation(), RejectionHints.withDetails(answer.outcome()));
            } else if (frame instanceof NodeFrame.Ready ready) {
                listener.itemReady(ready.correlation(), ready.ticket());
            }
        }
        listener.burstEnded();
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void leave(String why) {
        // There is no other node. This one answers all forwarded requests when the leader changes.
    }

    @Override
    public void close() {
        closed = true;
        node.close();
        listener.lost();
    }
}
