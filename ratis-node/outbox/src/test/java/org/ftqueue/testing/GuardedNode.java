package org.ftqueue.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.wire.demand.Demand;

/** The kit's node as a cluster with several clients, each of which can lack rights. Its time stands still until {@link #advance}. */
public final class GuardedNode implements AutoCloseable {
    /** In a set of missing rights, it stands for the right to read any queue. */
    public static final String READ = "";

    private final MemoryNode node = new MemoryNode(1);
    private final KitThread thread = new KitThread();
    private final List<FtqClient> clients = new ArrayList<>();
    private final List<AccessGrant> grants = new CopyOnWriteArrayList<>();

    /** Connects the identity {@code shop}, which may not push to the queues that are in this set at the time. */
    public FtqClient client(Set<String> missing) {
        InProcessNode guard = new InProcessNode() {
            @Override
            public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
                if (frame instanceof ClientFrame.Submit submit && isDenied(submit.envelope(), missing)) {
                    String right = missing.contains(READ) ? "read" : "push";
                    RejectionDetail detail = new RejectionDetail.MissingRight("shop", right, QueueRef.of(1));
                    replies.accept(new NodeFrame.Answer(
                            submit.correlation(),
                            new Outcome.Rejected(
                                    Optional.empty(),
                                    Reason.ACCESS_DENIED,
                                    "'shop' needs the right '" + right + "'",
                                    List.of(detail))));
                } else if (frame instanceof ClientFrame.Submit submit
                        && submit.envelope().machine() == Machine.ACCESS) {
                    byte[] rules = AccessCodec.rules(new AccessRules(!grants.isEmpty(), List.copyOf(grants)));
                    replies.accept(
                            new NodeFrame.Answer(submit.correlation(), new Outcome.Applied(new Position(1, 0), rules)));
                } else {
                    node.handle(frame, replies);
                }
            }

            @Override
            public void close() {}
        };
        FtqClient client =
                guard.connect(ClientOptions.of(List.of(new NodeAddress("in-memory", 1))), Clock.system(), thread);
        clients.add(client);
        return client;
    }

    private static boolean isDenied(Envelope request, Set<String> missing) {
        if (request.kind() == Envelope.Kind.READ) {
            return missing.contains(READ)
                    && request.machine() == Machine.QUEUE
                    && !TransactionOps.SENT.begins(request.command());
        }
        return Demand.of(request, 0).kind() == Demand.Kind.ADDITION
                && QueueOps.steps(QueueOps.decodeCommand(request.command())).stream()
                        .anyMatch(step -> step instanceof QueueCommand.Push push
                                && missing.stream()
                                        .anyMatch(queue -> !queue.equals(READ)
                                                && push.queue().equals(QueueRef.of(Label.of(queue)))));
    }

    /** Turns access control on, and lists this grant for {@code shop}. It changes nothing else. */
    public void grant(String pattern) {
        grants.add(new AccessGrant("shop", Rights.of(Right.READ), pattern));
    }

    public void advance(long millis) {
        CompletableFuture.runAsync(() -> node.advance(millis), thread).join();
    }

    @Override
    public void close() {
        clients.forEach(FtqClient::close);
    }
}
