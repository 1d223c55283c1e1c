package org.ftqueue.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.NodeState;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.queue.view.SpaceRanking;

/**
 * Looks at the queues for those who watch this node, seldom enough for any number of queues and of watchers. Any thread may ask;
 * the state is locked for a moment only, whatever it holds.
 */
final class QueueWatch {
    /** Queues that are told apart. */
    static final int MOST_QUEUES = 100;

    private static final long MARK_MILLIS = TimeUnit.SECONDS.toMillis(10);
    private static final long UNREADY_MILLIS = TimeUnit.SECONDS.toMillis(1);
    private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeView view;
    private final Replica replica;
    private final Duration patience;
    private final Clock clock;
    private final EventThread timer;
    private final Executor background;
    private final BugGuard bugs;
    private final QueueHistory history = new QueueHistory();
    private volatile boolean closed;

    /** Whether this node has caught up once since it was started. */
    private volatile boolean counting;

    /** What has to be applied for that, -1 while nobody has said. Confined to {@link #background}. */
    private long committed = -1;

    /** When the history may get its next sample. Confined to {@link #background}. */
    private long sampleNanos;

    private final PerSight<QueueOverview> overviews;
    private final MemberProbes probes;
    private final PerSight<NodeSpace> spaces;

    /**
     * @param patience   as for {@link Health#of}
     * @param background takes a moment for each queue now and then
     */
    QueueWatch(
            NodeView view,
            Replica replica,
            Duration patience,
            Clock clock,
            EventThread timer,
            Executor background,
            BugGuard bugs) {
        this.bugs = bugs;
        this.view = view;
        this.replica = replica;
        this.patience = patience;
        this.clock = clock;
        this.timer = timer;
        this.background = background;
        this.sampleNanos = clock.monotonicNanos();
        this.overviews = new PerSight<>(
                clock,
                SHORTEST_NANOS,
                sight ->
                        sight.isAll() ? replica.queueOverview(MOST_QUEUES) : replica.queueOverview(MOST_QUEUES, sight));
        this.probes = new MemberProbes(view, clock);
        this.spaces = new PerSight<>(clock, SHORTEST_NANOS, this::spaceOf);
        replica.jobMeter().enable();
    }

    /** Any thread; once. */
    void begin() {
        if (!closed) {
            background.execute(() -> {
                try {
                    mark();
                } catch (RuntimeException bug) {
                    if (!closed) {
                        bugs.caught("the meter of queues", bug);
                        timer.schedule(MARK_MILLIS, this::begin);
                    }
                }
            });
        }
    }

    /** While a node catches up, what it applies is no work of clients, and its counts are lower than they were before it stopped. */
    private void mark() {
        NodeState now = view.state();
        boolean ready = Health.passed(Health.of(now, patience).ready());
        if (!counting) {
            committed = !ready ? -1 : committed < 0 ? now.raft().knownCommittedIndex() : committed;
            if (ready && now.status().appliedIndex() >= committed) {
                countAnew();
            }
        }
        if (counting) {
            replica.markOutcomes();
        }
        if (ready && counting) {
            sample();
            replica.markTraffic();
        } else {
            history.interrupt(clock.monotonicNanos());
            replica.forgetTraffic();
        }
        timer.schedule(ready && counting ? MARK_MILLIS : UNREADY_MILLIS, this::begin);
    }

    /** An overview from before would have the totals of the replayed log. */
    private void countAnew() {
        replica.countAnew();
        replica.markOutcomes();
        overviews.clear();
        counting = true;
    }

    /** Leaves samples out while there are so many queues that a look takes long. */
    private void sample() {
        long now = clock.monotonicNanos();
        if (now - sampleNanos >= 0) {
            history.add(now, replica.queueOverview(MOST_QUEUES));
            sampleNanos = now + PerSight.SHARE * (clock.monotonicNanos() - now);
        }
    }

    /** Returns whether this node has caught up with a leader at some time since its start. */
    boolean hasCaughtUp() {
        if (counting) {
            return true;
        }
        NodeState now = view.state();
        return Health.passed(Health.of(now, patience).ready())
                && now.status().appliedIndex() >= now.raft().knownCommittedIndex();
    }

    /** The queues in a sight, as they were at most a second ago; with hundreds of thousands of them, a little longer. */
    private QueueOverview overview(Sight sight) {
        return overviews.get(sight.isAll() ? Sight.ALL : sight);
    }

    private NodeSpace spaceOf(Sight sight) {
        return SpaceRanking.partOf(
                view.space(),
                replica.owners()
                        .get()
                        .filter(owner -> owner.queue().filter(sight::shows).isPresent()));
    }

    /** The same as {@link #overview} once its counts do not fall any more, as programs expect that compare them. */
    Optional<QueueOverview> counted(Sight sight) {
        try {
            return counting ? Optional.of(overview(sight)) : Optional.empty();
        } catch (RuntimeException bug) {
            bugs.caught("the meter of queues", bug);
            return Optional.empty();
        }
    }

    /** What {@code /console.json} says. */
    String console(Sight sight) {
        NodeState node = view.state();
        return ConsoleJson.of(
                node,
                patience,
                overview(sight),
                sight.isAll() ? node.space() : spaces.get(sight),
                sight,
                probes.unreachable());
    }

    /** Returns what {@code /history.json} says of a queue, or of {@link QueueHistory#ALL_QUEUES}. */
    String history(Sight sight, int queueId) {
        return sight.isAll()
                ? history.json(clock.monotonicNanos(), queueId)
                : history.json(
                        clock.monotonicNanos(), queueId, view.seenQueues(sight).ids());
    }

    /** Returns the heap that the history takes, in bytes. */
    long historyBytes() {
        return history.heldBytes();
    }

    /** Looks no more by itself. */
    void close() {
        closed = true;
    }
}
