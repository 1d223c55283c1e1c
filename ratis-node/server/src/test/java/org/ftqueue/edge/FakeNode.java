package org.ftqueue.edge;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.observe.RequestMetrics;
import org.ftqueue.report.LocalView;

/** What is behind the servers, in the hands of a test: a node that leads. */
public class FakeNode extends FakeEngine implements NodeDirectory, LocalView {
    public static final NodeId SELF = new NodeId("n1");

    private static final Endpoints ENDPOINTS =
            new Endpoints("h:1", "h:2", Optional.of("h:3"), Optional.empty(), Optional.empty());
    private static final Forwarding NEVER = new Forwarding() {
        @Override
        public void forward(NodeId leader, Envelope envelope, Consumer<Outcome> answer) {
            throw new AssertionError("forwarded " + envelope);
        }

        @Override
        public void abandon(NodeId former) {}
    };

    /** A wait for an item. */
    public record Waiting(long afterIndex, long ticket, Runnable wake, AtomicBoolean cancelled) {}

    /** A watch of a login. */
    public record Watching(LoginId login, LoginListener listener, AtomicBoolean cancelled) {}

    public final List<Waiting> waiting = new CopyOnWriteArrayList<>();
    public final List<Watching> watching = new CopyOnWriteArrayList<>();

    /** Answers a query from what this node is said to have. */
    public volatile Function<byte[], Outcome> stale;

    /** What a check of any wait finds. */
    public volatile WaitState waitState = WaitState.EMPTY;

    private final WorkerRoster workers = new WorkerRoster(() -> 0);
    private final AtomicLong tickets = new AtomicLong();

    @SuppressWarnings("this-escape") // No subclass overrides the methods that it calls.
    public FakeNode() {
        leads(SELF, true);
    }

    public RequestRouter router(Clock clock, EventThread thread) {
        RequestMetrics metrics = new RequestMetrics(new SimpleMeterRegistry());
        return new RequestRouter(
                this,
                SELF,
                NEVER,
                clock,
                thread,
                Duration.ofSeconds(1),
                metrics,
                () -> Optional.of(levels().cluster()),
                this::isAccessControlled);
    }

    boolean isAccessControlled() {
        return false;
    }

    // ---- LocalView

    @Override
    public Outcome staleRead(Machine machine, byte[] query) {
        return stale.apply(query);
    }

    @Override
    public Waiter awaitItem(QueueRef queue, long afterIndex, long ticket, Runnable wake, int callBytes) {
        Waiting each = new Waiting(afterIndex, ticket, wake, new AtomicBoolean());
        waiting.add(each);
        return new Waiter() {
            @Override
            public void cancel() {
                each.cancelled().set(true);
            }

            @Override
            public WaitState check() {
                return waitState;
            }
        };
    }

    @Override
    public Waiter awaitEnd(byte[] query, Runnable wake) {
        return () -> {};
    }

    @Override
    public long nextTicket() {
        return tickets.incrementAndGet();
    }

    @Override
    public Watch watchLogin(LoginId login, LoginListener listener) {
        Watching each = new Watching(login, listener, new AtomicBoolean());
        watching.add(each);
        return () -> each.cancelled().set(true);
    }

    @Override
    public Optional<Digest> digestAt(long index) {
        return Optional.empty();
    }

    // ---- NodeDirectory

    @Override
    public NodeId self() {
        return SELF;
    }

    @Override
    public String cluster() {
        return "test";
    }

    @Override
    public Optional<UUID> clusterId() {
        return Optional.of(new UUID(1, 2));
    }

    @Override
    public NodeLevels levels() {
        return new NodeLevels(Level.NEWEST, Level.NEWEST);
    }

    @Override
    public NodeFrame.Leader leader() {
        return new NodeFrame.Leader(1, Optional.of(SELF), "h:2");
    }

    @Override
    public Membership membership() {
        return new Membership(new UUID(3, 4), 1, false, List.of(new Member(SELF, 1, ENDPOINTS)), Set.of());
    }

    @Override
    public boolean drained() {
        return false;
    }

    @Override
    public WorkerRoster workers() {
        return workers;
    }

    @Override
    public StateCopies copies() {
        return new StateCopies(
                Path.of("nowhere"),
                () -> {
                    throw new AssertionError("nobody asks");
                },
                ChunksInMemory::new);
    }

    @Override
    public LocalView local() {
        return this;
    }

    @Override
    public NodeStatus status() {
        return new NodeStatus(
                cluster(),
                clusterId(),
                SELF,
                4711,
                "0.1.0",
                "running",
                "leader",
                1,
                Optional.of(SELF),
                10,
                11,
                -1,
                12,
                13,
                14,
                15,
                16,
                List.of(new NodeStatus.Peer(SELF, ENDPOINTS, 0)),
                NodeLevels.FIRST);
    }
}
