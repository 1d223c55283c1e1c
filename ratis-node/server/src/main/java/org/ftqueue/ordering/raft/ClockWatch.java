package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.raft.transfer.Peers;
import org.ftqueue.report.NodeClocks;

/** Asks the other members for their time once a second, keeps a {@link MajorityClock} right, and logs a wrong clock. Thread-safe. */
final class ClockWatch implements AutoCloseable {
    private static final long LOOK_MILLIS = 200;
    private static final long ASK_MILLIS = 1_000;

    /** The longest that a node's first term waits for the clocks of the others. */
    private static final long FIRST_ANSWERS_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** When all clocks are set at once, each seems wrong until the others have answered. */
    private static final int LOOKS_UNTIL_WRONG = 10;

    private final NodeId self;
    private final MajorityClock clock;
    private final ReplicatedStateMachine state;
    private final Peers peers;
    private final EventLog events;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-clock"));
    private final ExecutorService calls = Executors.newCachedThreadPool(DaemonThreads.named("raft-clock-call"));
    private final Set<NodeId> inFlight = ConcurrentHashMap.newKeySet();

    /** The members that answered the last question. */
    private final Set<NodeId> answering = ConcurrentHashMap.newKeySet();

    /** Own timer only, as the next. */
    private boolean wrong;

    private int contraryLooks;

    /** For the thread of {@link #isReady} only, as the next. */
    private OptionalLong electedNanos = OptionalLong.empty();

    private boolean ready;

    ClockWatch(MajorityClock clock, ReplicatedStateMachine state, Peers peers, EventLog events) {
        this.self = RaftPeers.node(peers.self());
        this.clock = clock;
        this.state = state;
        this.peers = peers;
        this.events = events;
    }

    void start() {
        new PeriodicTask("ask for the time", this::askAll, events::warning).start(timer, 0, ASK_MILLIS);
        new PeriodicTask("compare the clocks", this::look, events::warning).start(timer, 0, LOOK_MILLIS);
    }

    /**
     * Returns whether this node, which leads and has applied its log, knows the time well enough to write it into entries. A node can
     * be elected before it has heard another clock. Once true, it stays true. For one thread; does not wait for other nodes.
     */
    boolean isReady() {
        if (!ready) {
            long now = clock.monotonicNanos();
            electedNanos = OptionalLong.of(electedNanos.orElse(now));
            Set<NodeId> members = members();
            long readings = 1 + members.stream().filter(answering::contains).count();
            clock.adjust(members, state.dayMillis());
            ready = clock.isConfirmed() || 2 * readings > members.size() || !state.takesTimeOfDay();
            if (!ready && now - electedNanos.getAsLong() > FIRST_ANSWERS_NANOS) {
                events.warning(
                        "node " + self + " leads with an unchecked clock, since no majority has told it the time yet");
                ready = true;
            }
            askAll();
        }
        return ready;
    }

    private Set<NodeId> members() {
        return peers.members().stream()
                .map(peer -> RaftPeers.node(peer.getId()))
                .collect(Collectors.toSet());
    }

    private void askAll() {
        for (RaftPeer peer : peers.others()) {
            NodeId member = RaftPeers.node(peer.getId());
            if (!member.equals(self) && inFlight.add(member)) {
                try {
                    calls.execute(() -> ask(peer, member));
                } catch (RejectedExecutionException closed) {
                    return;
                }
            }
        }
    }

    private void ask(RaftPeer peer, NodeId member) {
        boolean answered = false;
        try {
            long askedNanos = clock.monotonicNanos();
            ByteString answer = peers.call(peer, ClockQuestion.MESSAGE, MajorityClock.ROUND_TRIP_MILLIS);
            answered = clock.hear(member, ClockQuestion.reading(answer), askedNanos);
        } catch (IOException silent) {
            // The member is asked again in a second.
        } finally {
            if (answered) {
                answering.add(member);
            } else {
                answering.remove(member);
            }
            inFlight.remove(member);
        }
    }

    private void look() {
        long stateMillis = clock.isConfirmed() ? 0 : state.dayMillis();
        if (!peers.isLeader(peers.self())) {
            clock.followLog(stateMillis);
        }
        Set<NodeId> members = members();
        long stepMillis = clock.adjust(members, stateMillis);
        if (NodeClocks.isWrong(stepMillis)) {
            events.warning("the time of day jumped with the "
                    + (members.size() == 1 ? "clock of node " + self : "clocks of a majority") + ", and is now "
                    + NodeClocks.describe(stepMillis) + "; dated items and schedules follow it");
        }
        judge(clock.ownOffsetMillis());
    }

    private void judge(long offsetMillis) {
        contraryLooks = NodeClocks.isWrong(offsetMillis) == wrong ? 0 : contraryLooks + 1;
        if (contraryLooks == LOOKS_UNTIL_WRONG) {
            contraryLooks = 0;
            wrong = NodeClocks.isWrong(offsetMillis);
            if (wrong) {
                events.warning("the clock of node " + self + " is " + NodeClocks.describe(offsetMillis)
                        + (clock.isConfirmed()
                                ? ", so the node uses the cluster's time of day instead; synchronize the clock"
                                : " by a time that no majority has confirmed; check the clocks of all nodes"));
            } else {
                events.notice("the clock of node " + self + " is right again");
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        calls.shutdown();
    }
}
