package org.ftqueue.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.OutboxReport.Owner;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.OutboxOps;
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

    /** How it presents itself to relays; by default as a new, lasting cluster. */
    public volatile Owner owner = new Owner(Randomness.system().bits64() | 1, 0, false, false, OptionalLong.empty());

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
                        && OutboxOps.OUTBOXES.begins(submit.envelope().command())) {
                    node.handle(frame, reply -> replies.accept(withOwner((NodeFrame.Answer) reply)));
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

    private NodeFrame withOwner(NodeFrame.Answer answer) {
        Outcome.Applied applied = (Outcome.Applied) answer.outcome();
        OutboxReport report =
                new OutboxReport(owner, OutboxOps.decodeReport(applied.reply()).checkpoints(), false);
        return new NodeFrame.Answer(
                answer.correlation(), new Outcome.Applied(applied.position(), OutboxOps.reply(report)));
    }

    /** Gives it another id, as a restore does that is not paused. */
    public void restore(boolean adopted) {
        owner = new Owner(owner.id() + 2, owner.id(), adopted, false, OptionalLong.empty());
    }

    public GuardedNode temporary() {
        owner = new Owner(owner.id(), 0, false, true, OptionalLong.empty());
        return this;
    }

    public void advance(long millis) {
        CompletableFuture.runAsync(() -> node.advance(millis), thread).join();
    }

    @Override
    public void close() {
        clients.forEach(FtqClient::close);
    }
}
