package org.ftqueue.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.ClusterChange;
import org.ftqueue.api.Level;
import org.ftqueue.api.Member;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.NodeInfo;
import org.ftqueue.client.NodeProbe;
import org.ftqueue.edge.ClusterChanges;
import org.ftqueue.edge.binary.BinaryServer;
import org.ftqueue.env.EventThread;
import org.ftqueue.env.Sockets;
import org.ftqueue.ordering.raft.GroupChanges;
import org.ftqueue.ordering.raft.MemberSteps;
import org.ftqueue.wire.StatusCodec;

/** Carries out what operators want of this node, or of the cluster while this node leads. Any thread. */
final class ClusterOperator implements ClusterChanges {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private static final long BETWEEN_LOOKS_MILLIS = 10;
    private static final int MOST_LOOKS = 1_000;

    private final NodeView view;
    private final GroupChanges group;
    private final LevelChange levels;
    private final BinaryServer clients;
    private final Sockets sockets;
    private final EventThread timer;

    ClusterOperator(NodeView view, GroupChanges group, LevelChange levels, BinaryServer clients, Sockets sockets) {
        this.view = view;
        this.group = group;
        this.levels = levels;
        this.clients = clients;
        this.sockets = sockets;
        this.timer = sockets.nextThread();
    }

    @Override
    public CompletableFuture<Outcome> carryOut(ClusterChange change) {
        if (change instanceof ClusterChange.Members members) {
            return members(members)
                    .thenApply(outcome -> new MemberSteps(members).explained(outcome, view.membership()));
        } else if (change instanceof ClusterChange.HandOver handOver) {
            return group.handOver(handOver);
        }
        if (change instanceof ClusterChange.Upgrade) {
            return levels.raise();
        }
        ClusterChange.Drain drain = (ClusterChange.Drain) change;
        if (!drain.node().equals(view.self())) {
            return CompletableFuture.completedFuture(
                    Outcome.rejected(Reason.MEMBERS_DIFFER, "this is " + view.self() + ", not " + drain.node()));
        }
        return drain.drained() ? drain() : undrain();
    }

    // ---- who belongs to the cluster

    private CompletableFuture<Outcome> members(ClusterChange.Members change) {
        Optional<Outcome> refusal = group.refusal(change);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        return group.newcomer(change)
                .map(newcomer -> notJoining(newcomer)
                        .thenCompose(why ->
                                why.map(CompletableFuture::completedFuture).orElseGet(() -> group.change(change))))
                .orElseGet(() -> group.change(change));
    }

    /** Why it cannot be added: only a node that waits for that may be, or two clusters would share a node. */
    private CompletableFuture<Optional<Outcome>> notJoining(Member newcomer) {
        NodeAddress address;
        try {
            address = NodeAddress.parse(newcomer.endpoints().binary()).as(sockets.tls());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    Optional.of(Outcome.rejected(Reason.MALFORMED, "the new node has no address")));
        }
        return NodeProbe.status(sockets, address, ANSWER_TIME)
                .thenCombine(
                        NodeProbe.introduction(sockets, address, ANSWER_TIME),
                        (status, who) -> notJoining(newcomer, status.state(), who))
                .exceptionally(silent -> Optional.of(Outcome.rejected(
                        Reason.NOT_JOINING, newcomer.id() + " cannot be reached at " + address + " from this node")));
    }

    private Optional<Outcome> notJoining(Member newcomer, String state, NodeInfo who) {
        String there = newcomer.endpoints().binary() + " is " + who.node();
        // Clusters of one name have one group, unless one was made out of the other.
        if (!who.membership().group().equals(view.membership().group())
                || !who.clusterId().equals(view.clusterId())) {
            return Optional.of(
                    Outcome.rejected(Reason.WRONG_CLUSTER, there + " of another cluster, named " + who.cluster()));
        }
        Level level = view.levels().cluster();
        if (level.isAbove(who.levels().node())) {
            return Optional.of(Outcome.rejected(
                    Reason.NOT_JOINING,
                    there + " and runs FTQueue " + who.levels().node().versions() + ", but the cluster is at level "
                            + level.number() + " and needs " + level.since() + " or newer"));
        }
        if (OlderMembers.PREVIOUS_RELEASE.isAbove(who.levels().node())) {
            return Optional.of(Outcome.rejected(
                    Reason.NOT_JOINING,
                    there + " and runs FTQueue " + who.levels().node().versions()
                            + "; start it with the version of the members"));
        }
        boolean waits =
                state.equals(NodeStatus.WAITING) && who.membership().members().contains(newcomer);
        return waits
                ? Optional.empty()
                : Optional.of(Outcome.rejected(
                        Reason.NOT_JOINING, there + " and is not waiting to be added as " + newcomer.name()));
    }

    // ---- whom this node serves

    private CompletableFuture<Outcome> drain() {
        boolean leads = view.leads();
        return (leads
                        ? group.handOver(new ClusterChange.HandOver(Optional.empty()))
                        : CompletableFuture.completedFuture(done()))
                .thenCompose(outcome -> {
                    if (!(outcome instanceof Outcome.Applied)) {
                        return CompletableFuture.completedFuture(outcome);
                    }
                    view.drain(true);
                    clients.sendElsewhere();
                    CompletableFuture<Outcome> drained = new CompletableFuture<>();
                    awaitEmpty(MOST_LOOKS, drained);
                    return drained;
                });
    }

    private void awaitEmpty(int looksLeft, CompletableFuture<Outcome> drained) {
        long served = clients.servedCount();
        if (served == 0) {
            drained.complete(done());
        } else if (looksLeft == 0) {
            drained.complete(Outcome.rejected(
                    Reason.BUSY, served + " clients of " + view.self() + " still wait for answers; ask again"));
        } else {
            timer.schedule(BETWEEN_LOOKS_MILLIS, () -> awaitEmpty(looksLeft - 1, drained));
        }
    }

    private CompletableFuture<Outcome> undrain() {
        view.drain(false);
        return CompletableFuture.completedFuture(done());
    }

    private Outcome done() {
        return new Outcome.Applied(Position.NONE, StatusCodec.encode(view.membership()));
    }
}
