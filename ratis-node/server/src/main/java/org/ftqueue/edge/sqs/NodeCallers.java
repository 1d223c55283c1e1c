package org.ftqueue.edge.sqs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.ShownKey;
import org.ftqueue.edge.WorkerConnection;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.waits.WaitFrames;

/** The callers of a node: each has the rights of its access key, or else of its certificate. */
public final class NodeCallers implements SqsCallers {
    private final NodeDirectory node;
    private final RequestRouter router;
    private final KeyCheck keys;
    private final Clock clock;
    private final ClientOptions options;

    /** Creates them for the node whose binary port is at {@code address}, which only appears in messages. */
    public NodeCallers(NodeDirectory node, String address, RequestRouter router, KeyCheck keys, Clock clock) {
        this.node = node;
        this.router = router;
        this.keys = keys;
        this.clock = clock;
        this.options = ClientOptions.of(List.of(NodeAddress.parse(address))).withDeadline(DEADLINE);
    }

    @Override
    public CompletableFuture<Identity> identify(Connection connection, Optional<String> key) {
        if (key.isPresent()) {
            return keys.holder(key.get(), connection.caller())
                    .handleAsync(
                            (holder, failure) -> {
                                if (failure != null) {
                                    throw refusal(connection, (RejectedException) failure);
                                }
                                return admit(connection, holder);
                            },
                            connection.thread());
        }
        if (connection.caller().equals(Caller.ANONYMOUS) && !node.takesPlainConnections()) {
            return CompletableFuture.failedFuture(refusal(
                    connection,
                    new RejectedException(
                            Reason.ACCESS_DENIED,
                            ShownKey.MISSING
                                    + "; send it as the session token. A program with AWS keys in its own configuration ignores"
                                    + " AWS_SESSION_TOKEN: remove those keys, or use 'ftq sqs gateway'")));
        }
        return CompletableFuture.completedFuture(
                Origin.of(connection.caller(), "").identity());
    }

    private Identity admit(Connection connection, Identity holder) {
        Optional<String> tooMany = connection.countFor(holder.name());
        if (tooMany.isPresent()) {
            throw refusal(connection, new RejectedException(Reason.ACCESS_DENIED, tooMany.get()));
        }
        connection.identified();
        return holder;
    }

    private SqsException refusal(Connection connection, RejectedException why) {
        keys.refused(Origin.of(connection), why);
        return (why.reason() == Reason.ACCESS_DENIED ? SqsError.ACCESS_DENIED : SqsError.SERVICE_UNAVAILABLE)
                .because(String.valueOf(why.getMessage()));
    }

    @Override
    public FtqClient connect(Identity caller, EventThread thread) {
        return new Link(caller).connect(options, clock, thread);
    }

    /** Passes the frames of one client to the router and to the node's waiters. */
    private final class Link implements InProcessNode {
        private final Origin origin;
        private final WaitFrames awaits;
        private final WorkerConnection workers;

        Link(Identity caller) {
            // The session serves many connections, so it has no single address.
            this.origin = new Origin(caller, "the sqs port");
            this.awaits = new WaitFrames(node.local().forCaller(caller));
            this.workers = node.workers().connect(origin);
        }

        @Override
        public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
            workers.received(frame);
            if (frame instanceof ClientFrame.Submit submit) {
                router.route(
                        withFingerprint(submit.envelope()),
                        origin,
                        outcome -> replies.accept(new NodeFrame.Answer(submit.correlation(), outcome)));
            } else if (!awaits.handle(frame, replies)) {
                throw new IllegalArgumentException(
                        "SQS needs no " + frame.getClass().getSimpleName());
            }
        }

        @Override
        public void close() {
            awaits.cancelAll();
            workers.close();
        }
    }

    /** A client leaves that to the node. */
    private static Envelope withFingerprint(Envelope sent) {
        return sent.kind() == Envelope.Kind.COMMAND
                ? Envelope.command(
                        sent.machine(),
                        new RequestId(sent.session(), sent.number()),
                        sent.acknowledgedThrough(),
                        sent.command())
                : sent;
    }
}
