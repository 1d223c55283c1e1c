package org.ftqueue.edge.binary;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.edge.ClusterChanges;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.LargeAnswers;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.WorkerConnection;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.waits.ItemAwaits;
import org.ftqueue.wire.ClocksCodec;
import org.ftqueue.wire.DiskCodec;
import org.ftqueue.wire.LogEndCodec;
import org.ftqueue.wire.SpaceCodec;
import org.ftqueue.wire.TransportCodec;

/**
 * One client, or one node that forwards. Confined to the connection's thread but for each {@link Reply}, which engines
 * give from theirs: replies are collected and sent together.
 *
 * <p>Bounded: a client that does not read its answers, has {@link #MAX_OUTSTANDING} requests on the way, or waits for a turn of
 * {@link LargeFrames}, is not read from until that changes. While {@link #MAX_UNSENT_BYTES} wait for it, what it asked for is to be asked for again.
 */
final class BinaryConnection implements Connection.Handler {
    private static final int MAX_OUTSTANDING = 16_384;
    private static final long MAX_UNSENT_BYTES = 32 << 20;

    /** Collecting more would need a new array for each burst of large answers. */
    private static final int FLUSH_BYTES = 512 << 10;

    private static final Outcome SLOW_READER =
            Outcome.rejected(Reason.BUSY, "too many bytes of answers wait to be read on this connection; ask again");
    private static final Outcome NODES_WITHOUT_TLS = Outcome.rejected(
            Reason.ACCESS_DENIED,
            "this node accepts connections without TLS; before you enable access control, set"
                    + " 'tls.certificate' and 'tls.mode: required' on every node");

    private final NodeDirectory node;
    private final RequestRouter router;
    private final ClusterChanges changes;
    private final KeyCheck keys;
    private final Relays relays;
    private final LargeFrames largeFrames;
    private final Set<BinaryConnection> connections;

    private final FrameAssembler assembler = new FrameAssembler();
    private final WireWriter out = new WireWriter(0);

    /** Each writes a frame. */
    private final ConcurrentLinkedQueue<Runnable> replies = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean replying = new AtomicBoolean();

    /** Made once: they are needed for each request. */
    private final Runnable sendReplies = this::sendReplies;

    private final Consumer<WireReader> frame = this::frame;

    /** The frames that arrived while the caller's user was checked. Nothing more is read meanwhile. */
    private final Queue<ClientFrame> early = new ArrayDeque<>(0);

    private Connection connection;
    private Origin origin;

    /** What the client may see of this node's state. */
    private LocalView local;

    private ItemAwaits awaits;
    private WorkerConnection workers;
    private InboxPushes inboxes;
    private StateDownload download;
    private HelloExchange helloExchange;
    private LargeFrames.OfConnection large;

    /** Null unless the client has asked for one. */
    private Relay relay;

    private boolean welcomed;
    private int version = FrameCodec.FIRST_VERSION;
    private boolean nodeLink;
    private boolean wantsDetails;
    private boolean awaitsEnds;
    private boolean closing;
    private boolean leaving;
    private int outstanding;

    /** It has asked for something that other nodes can do as well. */
    private volatile boolean serves;

    /** What {@link #isSlow} said last, for other threads. */
    private volatile boolean slow;

    BinaryConnection(
            NodeDirectory node,
            RequestRouter router,
            ClusterChanges changes,
            KeyCheck keys,
            Relays relays,
            LargeFrames largeFrames,
            Set<BinaryConnection> connections) {
        this.node = node;
        this.router = router;
        this.changes = changes;
        this.keys = keys;
        this.relays = relays;
        this.largeFrames = largeFrames;
        this.connections = connections;
    }

    // ---- life of the connection

    @Override
    public void opened(Connection opened) {
        connection = opened;
        identify(Origin.of(opened));
        download = new StateDownload(node.self(), node.copies(), opened.thread(), line -> router.changed(origin, line));
        large = largeFrames.open(opened.thread(), this::readIfRoom, this::leadershipChanged);
        connections.add(this);
        helloExchange = new HelloExchange(node, keys, opened, this::welcome, this::goodbye, this::handleEarly);
    }

    /** Before it has asked for anything. */
    private void identify(Origin caller) {
        origin = caller;
        local = node.local().forCaller(caller.identity());
        awaits = new ItemAwaits(local);
        workers = node.workers().connect(caller);
        inboxes = new InboxPushes(local, connection, this::known);
    }

    /** Callers without a certificate may have a key. */
    @Override
    public boolean takesKeys() {
        return true;
    }

    @Override
    public void refused(Connection caller, String why) {
        connection = caller;
        // Without TLS it may be a program of the first release, which knows this reason.
        goodbye(caller.caller().equals(Caller.PLAIN) ? Reason.UNSUPPORTED_VERSION : Reason.ACCESS_DENIED, why);
    }

    @Override
    public void received(Connection.Received bytes) {
        if (closing) {
            return;
        }
        if (isRelaying()) {
            relay.fromClient(bytes);
            return;
        }
        byte[] target = assembler.room(bytes.count());
        bytes.copyTo(target, assembler.writeAt());
        assembler.added(bytes.count());
        try {
            assembler.drain(frame);
        } catch (WireException e) {
            goodbye(Reason.MALFORMED, e.getMessage());
        }
        connection.unfinished(assembler.unfinishedBytes());
        if (welcomed && !nodeLink && !closing) {
            large.announced(assembler.announcedBytes());
        }
        flush();
        readIfRoom();
    }

    @Override
    public void cutOff(String why) {
        goodbye(Reason.BUSY, why);
        assembler.clear();
    }

    @Override
    public void congestion(boolean congested) {
        if (isRelaying()) {
            relay.clientCongestion(congested);
            return;
        }
        inboxes.congestionChanged();
        readIfRoom();
    }

    @Override
    public void closed() {
        closing = true;
        connections.remove(this);
        helloExchange.end();
        large.frameEnded();
        awaits.cancelAll();
        workers.close();
        inboxes.cancelAll();
        download.end();
        if (relay != null) {
            relay.end();
        }
    }

    // ---- frames from the client

    private void frame(WireReader in) {
        if (helloExchange.checksUser()) {
            early.add(FrameCodec.decodeClient(in));
        } else if (!closing) {
            handle(FrameCodec.decodeClient(in));
        }
        large.frameEnded();
    }

    private void handleEarly() {
        try {
            while (!early.isEmpty() && !closing) {
                handle(early.remove());
            }
        } catch (WireException e) {
            goodbye(Reason.MALFORMED, e.getMessage());
        }
        flush();
        readIfRoom();
    }

    private void handle(ClientFrame frame) {
        if (welcomed) {
            workers.received(frame);
        }
        if (frame instanceof ClientFrame.Hello hello) {
            helloExchange.hello(hello);
        } else if (!welcomed) {
            goodbye(Reason.MALFORMED, helloExchange.impatient());
        } else if (relay != null) {
            goodbye(Reason.MALFORMED, "bytes arrived before the relay request was answered; wait for its answer");
        } else if (frame instanceof ClientFrame.Relay asked) {
            relay(asked);
        } else if (isWork(frame) && node.drained()) {
            // Not answered, so that the client asks another node under the same number.
            workers.close();
            leaveOnceAnswered();
        } else if (frame instanceof ClientFrame.Submit submit) {
            submit(submit);
        } else if (frame instanceof ClientFrame.Forward forward) {
            forward(forward);
        } else if (frame instanceof ClientFrame.StaleRead read) {
            staleRead(read);
        } else if (frame instanceof ClientFrame.Await await) {
            await(await);
        } else if (frame instanceof ClientFrame.AwaitEnd await) {
            awaitEnd(await);
        } else if (frame instanceof ClientFrame.Hold hold) {
            Origin caller = origin;
            awaits.hold(
                    hold, () -> router.route(hold.take(), caller, new Reply(hold.correlation(), false, false, true)));
        } else if (frame instanceof ClientFrame.CheckAwait check) {
            reply(check.correlation(), check(check.correlation()).answer());
        } else if (frame instanceof ClientFrame.CancelAwait cancel) {
            awaits.cancel(cancel.correlation());
        } else if (frame instanceof ClientFrame.WantDetails) {
            wantsDetails = true;
        } else if (frame instanceof ClientFrame.Watch watch) {
            watch(watch);
        } else if (frame instanceof ClientFrame.CancelWatch cancel) {
            inboxes.cancel(cancel.correlation());
        } else if (frame instanceof ClientFrame.AskStatus ask) {
            reply(
                    ask.correlation(),
                    new Outcome.Applied(
                            Position.NONE, StatusCodec.encode(node.status(local.sight()), version, ask.withSqs())));
        } else if (frame instanceof ClientFrame.AskMembers ask) {
            reply(ask.correlation(), new Outcome.Applied(Position.NONE, StatusCodec.encode(node.membership())));
        } else if (frame instanceof ClientFrame.Change change) {
            if (isAdmin(change.correlation(), "change")) {
                change(change);
            }
        } else if (frame instanceof ClientFrame.AskDisk ask) {
            reply(ask.correlation(), new Outcome.Applied(Position.NONE, DiskCodec.encode(node.disk())));
        } else if (frame instanceof ClientFrame.AskTransport ask) {
            reply(ask.correlation(), new Outcome.Applied(Position.NONE, TransportCodec.encode(node.transport())));
        } else if (frame instanceof ClientFrame.AskClocks ask) {
            reply(ask.correlation(), new Outcome.Applied(Position.NONE, ClocksCodec.encode(node.clocks())));
        } else if (frame instanceof ClientFrame.AskBackups ask) {
            reply(
                    ask.correlation(),
                    new Outcome.Applied(Position.NONE, node.backups().encode()));
        } else if (frame instanceof ClientFrame.AskLogEnd ask) {
            reply(ask.correlation(), logEnd());
        } else if (frame instanceof ClientFrame.AskWorkers ask) {
            Outcome answer = isSlow() ? SLOW_READER : node.workers().answer(local, ask.queue());
            router.refusedIfDenied(origin, "workers", answer);
            reply(ask.correlation(), answer);
        } else if (frame instanceof ClientFrame.AskSpace ask) {
            if (isAdmin(ask.correlation(), "space")) {
                reply(ask.correlation(), new Outcome.Applied(Position.NONE, SpaceCodec.encode(node.space())));
            }
        } else if (frame instanceof ClientFrame.AskDigest ask) {
            if (isAdmin(ask.correlation(), "digest")) {
                reply(ask.correlation(), digest(ask.index()));
            }
        } else if (frame instanceof ClientFrame.AskCopy ask) {
            if (may(Right.BACKUP, ask.correlation(), "backup")) {
                reply(ask.correlation(), download.ask(ask.index()));
            }
        } else if (frame instanceof ClientFrame.ReadCopy read) {
            if (may(Right.BACKUP, read.correlation(), "backup")) {
                outstanding++;
                download.read(read.offset(), new Reply(read.correlation(), false));
            }
        }
    }

    /** Whether the client may do what is for admins; one that may not has its answer. */
    private boolean isAdmin(long correlation, String operation) {
        return may(Right.ADMIN, correlation, operation);
    }

    private boolean may(Right right, long correlation, String operation) {
        Outcome refusal = local.refusal(right);
        if (refusal != null) {
            refuse(correlation, operation, refusal);
        }
        return refusal == null;
    }

    private void refuse(long correlation, String operation, Outcome refusal) {
        router.refusedIfDenied(origin, operation, refusal);
        reply(correlation, refusal);
    }

    private void change(ClientFrame.Change change) {
        outstanding++;
        Reply reply = new Reply(change.correlation(), false);
        changes.carryOut(change.change()).thenAccept(outcome -> {
            if (outcome instanceof Outcome.Applied) {
                router.changed(origin, change.change().toString());
            }
            reply.accept(outcome);
        });
    }

    private void relay(ClientFrame.Relay asked) {
        if (serves || outstanding > 0) {
            goodbye(Reason.MALFORMED, "a relay needs a connection of its own");
        } else if (relays.isMember(asked.address()) || isAdmin(asked.correlation(), "relay")) {
            Runnable connected = () -> {
                reply(asked.correlation(), new Outcome.Applied(Position.NONE, new byte[0]));
                flush();
            };
            relay = new Relay(connection, asked.address(), connected, this::goodbye);
            relays.open(relay, origin.identity(), local.adminRefusal() == null);
        }
    }

    /** From then on, no frame of this node may get between the bytes of the other. */
    private boolean isRelaying() {
        return relay != null && relay.isCopying();
    }

    private void staleRead(ClientFrame.StaleRead read) {
        Outcome outcome = isSlow() ? SLOW_READER : LargeAnswers.ifItFits(local.staleRead(read.machine(), read.query()));
        if (outcome instanceof Outcome.Rejected) {
            refuse(read.correlation(), "stale read", router.explained(read.machine(), read.query(), outcome));
        } else {
            reply(read.correlation(), outcome);
        }
    }

    /** Whether any node could do it; remembers that somebody wanted it of this one. */
    private boolean isWork(ClientFrame frame) {
        boolean work = frame instanceof ClientFrame.Submit
                || frame instanceof ClientFrame.StaleRead
                || frame instanceof ClientFrame.Await
                || frame instanceof ClientFrame.AwaitEnd
                || frame instanceof ClientFrame.Watch;
        serves |= work;
        return work;
    }

    private void welcome(ClientFrame.Hello hello, Origin caller) {
        identify(caller);
        welcomed = true;
        nodeLink = hello.nodeLink();
        version = hello.version();
        FrameCodec.encode(
                out, new NodeFrame.Welcome(version, node.self(), node.clusterId(), node.cluster(), node.levels()));
        FrameCodec.encode(out, node.leader());
        // It may be long after the hello, when whose access key it shows had to be asked for.
        flush();
    }

    private void submit(ClientFrame.Submit submit) {
        if (node.takesPlainConnections() && AccessCodec.isEnable(submit.envelope())) {
            refuse(submit.correlation(), "access-enable", NODES_WITHOUT_TLS);
            return;
        }
        outstanding++;
        Reply reply =
                new Reply(submit.correlation(), submit.envelope().kind() == Envelope.Kind.READ, true, submit.lazy());
        reply.turn = large.submitted(submit.envelope());
        router.route(submit.envelope(), origin, reply);
    }

    private void forward(ClientFrame.Forward forward) {
        if (!nodeLink) {
            goodbye(
                    Reason.MALFORMED,
                    "only nodes may forward requests, and this connection's hello did not name a node");
            return;
        }
        outstanding++;
        // Anybody can say that it is a node; its certificate proves it.
        Envelope envelope = forward.envelope();
        router.routeForwarded(
                origin.isNode() ? envelope : envelope.by(Optional.empty()),
                new Reply(forward.correlation(), forward.envelope().kind() == Envelope.Kind.READ));
    }

    private void await(ClientFrame.Await await) {
        awaits.start(
                        await,
                        ticket -> soon(() -> FrameCodec.encode(out, new NodeFrame.Ready(await.correlation(), ticket))))
                .ifPresent(refusal -> {
                    workers.endWait(await.correlation());
                    refuse(await.correlation(), "wait", refusal);
                });
    }

    private void awaitEnd(ClientFrame.AwaitEnd await) {
        awaitsEnds = true;
        awaits.start(await, () -> soon(() -> FrameCodec.encode(out, new NodeFrame.Ready(await.correlation(), 0))))
                .ifPresent(refusal -> refuse(await.correlation(), "wait", refusal));
    }

    /** A wait for an end needs no session. Without one the log stands still, so the replica cannot tell that it is cut off. */
    private WaitState check(long correlation) {
        return awaitsEnds && node.leader().leader().isEmpty() ? WaitState.RETRY : awaits.check(correlation);
    }

    private void watch(ClientFrame.Watch watch) {
        if (!inboxes.start(watch)) {
            reply(
                    watch.correlation(),
                    Outcome.rejected(
                            Reason.BUSY,
                            InboxPushes.MAX_WATCHES + " inboxes are watched on this connection, which is the limit"));
        }
    }

    private Outcome logEnd() {
        return node.logEnd()
                .<Outcome>map(end -> new Outcome.Applied(Position.NONE, LogEndCodec.encode(end)))
                .orElseGet(() -> Outcome.rejected(
                        Reason.NO_SUCH_POSITION, "the log of node " + node.self() + " is empty or not open"));
    }

    private Outcome digest(long index) {
        return node.local()
                .digestAt(index)
                .<Outcome>map(digest -> new Outcome.Applied(digest.position(), StatusCodec.encode(digest)))
                .orElseGet(() -> Outcome.rejected(
                        Reason.NO_SUCH_POSITION, "node " + node.self() + " has no digest of position " + index));
    }

    // ---- frames to the client

    private void reply(long correlation, Outcome outcome) {
        reply(correlation, outcome, true);
    }

    /** @param toRead whether the request changes nothing; only then is an answer that fits no frame a rejection */
    private void reply(long correlation, Outcome outcome, boolean toRead) {
        try {
            FrameCodec.answer(
                    out, correlation, wantsDetails ? RejectionHints.withDetails(known(outcome)) : known(outcome));
        } catch (WireException tooLong) {
            FrameCodec.answer(
                    out,
                    correlation,
                    toRead
                            ? Outcome.rejected(Reason.TOO_LARGE, tooLong.getMessage())
                            : new Outcome.Unknown(
                                    "it was applied, but its answer cannot be sent: " + tooLong.getMessage()));
        }
    }

    /** A program of the first release ends the connection when it hears a reason that it does not know. */
    private Reason known(Reason reason) {
        return version == FrameCodec.FIRST_VERSION && (reason == Reason.NOT_YET || reason == Reason.ACCESS_DENIED)
                ? Reason.UNSUPPORTED_VERSION
                : reason;
    }

    private Outcome known(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected && known(rejected.reason()) != rejected.reason()
                ? Outcome.rejected(known(rejected.reason()), rejected.hint())
                : outcome;
    }

    /** Takes the outcome of one request on any thread, and writes it on the connection's. */
    private final class Reply implements Recipient, Runnable {
        private final long correlation;
        private final boolean toRead;
        private final boolean counted;
        private final boolean lazy;
        private Outcome outcome;

        /** Null unless the request has a turn of {@link LargeFrames}. */
        private Consumer<Outcome> turn;

        /** @param toRead whether the request changes nothing, so that it can be asked again */
        Reply(long correlation, boolean toRead) {
            this(correlation, toRead, true, false);
        }

        /** @param counted whether the request is among {@link #outstanding}; a held take is not */
        Reply(long correlation, boolean toRead, boolean counted, boolean lazy) {
            this.counted = counted;
            this.lazy = lazy;
            this.correlation = correlation;
            this.toRead = toRead;
        }

        @Override
        public boolean waits() {
            return !toRead || !slow && connection.isOpen();
        }

        @Override
        public Object client() {
            return BinaryConnection.this;
        }

        @Override
        public boolean isPipelined() {
            return !nodeLink;
        }

        @Override
        public boolean isLazy() {
            return lazy;
        }

        @Override
        public void accept(Outcome known) {
            outcome = known;
            if (turn != null) {
                turn.accept(known);
            }
            if (known instanceof Outcome.Applied applied) {
                OutputBudget.ofProcess().holds(applied.reply().length);
            }
            soon(this);
        }

        @Override
        public void run() {
            outstanding -= counted ? 1 : 0;
            // A node reads for many clients, which would all ask again. Its further reads are not executed.
            reply(correlation, toRead && !nodeLink && isSlow() ? SLOW_READER : outcome, toRead);
            // From here on the connection counts it.
            if (outcome instanceof Outcome.Applied applied) {
                OutputBudget.ofProcess().left(applied.reply().length);
            }
            // After a long wait this is in the old generation, where even garbage keeps a reply alive.
            outcome = null;
        }
    }

    private boolean isSlow() {
        return out.length() + connection.unsentBytes() > MAX_UNSENT_BYTES;
    }

    /** Has a frame written and sent soon, together with others. Any thread. */
    private void soon(Runnable frame) {
        replies.add(frame);
        if (!replying.get() && replying.compareAndSet(false, true)) {
            connection.thread().execute(sendReplies);
        }
    }

    private void sendReplies() {
        replying.set(false);
        Runnable next;
        while ((next = replies.poll()) != null) {
            next.run();
            if (out.length() >= FLUSH_BYTES) {
                flush();
            }
        }
        flush();
        readIfRoom();
        if (leaving) {
            leaveOnceAnswered();
        }
    }

    private void flush() {
        if (out.length() > 0 && !closing && !isRelaying()) {
            connection.send(out.array(), 0, out.length());
        }
        out.release();
    }

    private void readIfRoom() {
        slow = isSlow();
        connection.read(!helloExchange.checksUser()
                && !connection.congested()
                && outstanding < MAX_OUTSTANDING
                && !large.isWaiting());
    }

    /** Tells who leads. Any thread. */
    void leadershipChanged() {
        connection.thread().execute(() -> {
            if (welcomed) {
                FrameCodec.encode(out, node.leader());
                flush();
            }
        });
    }

    /** Repeats who leads if the client waits for an answer. Any thread. */
    void keepAlive() {
        connection.thread().execute(() -> {
            if ((outstanding > 0 || large.isWaiting()) && !connection.congested()) {
                leadershipChanged();
            }
        });
    }

    /** Whether somebody uses the node over it, and has not gone. Any thread. */
    boolean serves() {
        return serves;
    }

    /** Takes no more requests, and ends once those that came are answered; one that only looks on stays. Any thread. */
    void leaveSoon() {
        connection.thread().execute(() -> {
            if (serves) {
                leaveOnceAnswered();
            }
        });
    }

    private void leaveOnceAnswered() {
        leaving = true;
        if (outstanding == 0) {
            goodbye(
                    Reason.STOPPING,
                    "node " + node.self() + " is about to stop and serves no clients; use another node");
        }
    }

    /** Any thread. */
    void nodeStops() {
        connection.thread().execute(() -> goodbye(Reason.STOPPING, "node " + node.self() + " is stopping"));
    }

    private void goodbye(Reason reason, String hint) {
        if (!closing) {
            FrameCodec.encode(out, new NodeFrame.Goodbye(reason, hint));
            flush();
            closing = true;
            connection.close();
        }
    }
}
