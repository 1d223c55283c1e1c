package org.ftqueue.testing;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.wire.demand.Demand;

/** The kit's node behind a leader that is short of space. Its workers and relays run on their own threads. */
public final class FullNode implements AutoCloseable {
    private final FtqClient client;
    private volatile Predicate<QueueCommand> refused = step -> false;
    private volatile Outcome refusal = Outcome.rejected(Reason.NO_SPACE, "the disk is full");
    private volatile boolean readsDenied;

    /** Starts with these queues, and with enough space. */
    public FullNode(String... queues) {
        MemoryNode node = new MemoryNode(1);
        InProcessNode leader = new InProcessNode() {
            @Override
            public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
                if (frame instanceof ClientFrame.Submit submit && refuses(submit.envelope())) {
                    replies.accept(new NodeFrame.Answer(submit.correlation(), refusal));
                } else if (readsDenied
                        && frame instanceof ClientFrame.Submit read
                        && read.envelope().kind() == Envelope.Kind.READ) {
                    replies.accept(new NodeFrame.Answer(
                            read.correlation(), Outcome.rejected(Reason.ACCESS_DENIED, "the right read is missing")));
                } else {
                    node.handle(frame, replies);
                }
            }

            @Override
            public void close() {
                node.close();
            }
        };
        client = leader.connect(
                ClientOptions.of(List.of(new NodeAddress("in-memory", 1))), Clock.system(), new KitThread());
        for (String queue : queues) {
            client.create(Label.of(queue)).join();
        }
    }

    public FtqClient client() {
        return client;
    }

    /** From now on, refuses each request that adds to the state and has such a step. */
    public void refuse(Predicate<QueueCommand> steps) {
        refused = steps;
    }

    /** From now on, gives a missing right as the reason of each refusal. */
    public void refuseForRights() {
        refusal = Outcome.rejected(
                Reason.ACCESS_DENIED, "operation 4 of 4: relay needs the right 'push' on queue 'jobs'");
    }

    /** From now on, refuses as a newer node does, with a reason that this version does not know. */
    public void refuseForAnUnknownReason() {
        refusal = Outcome.rejected(Reason.UNKNOWN, "the tenant is over its quota");
    }

    /** Sets whether reads are answered as for a client without the right to them. */
    public void denyReads(boolean denied) {
        readsDenied = denied;
    }

    private boolean refuses(Envelope request) {
        return Demand.of(request, 0).kind() == Demand.Kind.ADDITION
                && QueueOps.steps(QueueOps.decodeCommand(request.command())).stream()
                        .anyMatch(refused);
    }

    @Override
    public void close() {
        client.close();
    }
}
