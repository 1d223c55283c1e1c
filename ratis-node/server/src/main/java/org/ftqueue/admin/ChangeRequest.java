package org.ftqueue.admin;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.connection.NodeLink;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;

/** Asks one certain node to change something about the cluster, on a connection of its own. */
final class ChangeRequest implements NodeLink.Listener {
    private static final long CORRELATION = 1;

    private final ClusterChange change;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private NodeLink link;
    private boolean sent;

    private ChangeRequest(ClusterChange change) {
        this.change = change;
    }

    /** Never completes exceptionally; unknown if the node was asked and has not answered in time. */
    static CompletableFuture<Outcome> send(NodeAddress node, ClusterChange change, Duration timeout) {
        ChangeRequest request = new ChangeRequest(change);
        EventThread thread = ClientThreads.next();
        thread.execute(() -> {
            request.link = NodeLink.connect(ClientThreads.SOCKETS, thread, node, "ftq change", request);
            thread.schedule(
                    timeout.toMillis(),
                    () -> request.link.drop(node + " did not answer in " + timeout.toMillis() + " ms"));
        });
        return request.outcome;
    }

    @Override
    public void frame(NodeFrame frame) {
        if (frame instanceof NodeFrame.Welcome welcome && link.requireCluster(welcome)) {
            sent = true;
            link.send(new ClientFrame.Change(CORRELATION, change));
        } else if (frame instanceof NodeFrame.Answer answer) {
            outcome.complete(answer.outcome());
            link.drop("the question was answered");
        }
    }

    @Override
    public void burstEnded() {
        link.flush();
    }

    @Override
    public void down(String why) {
        outcome.complete(sent ? new Outcome.Unknown(why) : Outcome.rejected(Reason.NO_LEADER, why));
    }
}
