package org.ftqueue.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.ClusterChanges;
import org.ftqueue.edge.binary.BinaryServer;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.ordering.raft.GroupChanges;
import org.ftqueue.ordering.raft.MemberSteps;

/** Carries out what operators want of this node, or of the cluster while this node leads. Any thread. */
final class ClusterOperator implements ClusterChanges {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private static final long BETWEEN_LOOKS_MILLIS = 10;
    private static final int MOST_LOOKS = 1_000;

    private final NodeView view;
    private final GroupChanges group;
    private final LevelChange levels;
    private final CertificateRecorder certificates;
    private final BinaryServer clients;
    private final Sockets sockets;
    private final EventThread timer;

    ClusterOperator(
            NodeView view,
            GroupChanges group,
            LevelChange levels,
            CertificateRecorder certificates,
            BinaryServer clients,
            Sockets sockets) {
        this.certificates = certificates;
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
                    .thenApply(outcome -> new MemberSteps(members).explained(outcome, view.membership()))
                    .thenCompose(this::settled);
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
        return noteLeaving(change)
                .thenCompose(noted -> group.newcomer(change)
                        .map(newcomer -> add(newcomer, change))
                        .orElseGet(() -> group.change(
                                change, () -> certificates.settle().thenApply(ignored -> Optional.empty()))));
    }

    /** A member that still runs may have renewed its certificate a moment ago. */
    private CompletableFuture<?> noteLeaving(ClusterChange.Members change) {
        List<String> leaving = new MemberSteps(change).leaving();
        return view.membership().members().stream()
                .filter(member -> leaving.contains(member.name()) && group.hears(member.id()))
                .findFirst()
                .map(certificates::noteCurrent)
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** Only a node that waits for that may be added, or two clusters would share a node. */
    private CompletableFuture<Outcome> add(Member newcomer, ClusterChange.Members change) {
        NodeAddress address;
        try {
            address = NodeAddress.parse(newcomer.endpoints().binary()).as(sockets.tls());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Outcome.rejected(Reason.MALFORMED, "the new node has no address"));
        }
        return NodeProbe.status(sockets, address, ANSWER_TIME)
                .thenCombine(
                        certificates.introduction(address),
                        (status, there) -> notJoining(newcomer, status.state(), there.who())
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(() ->
                                        group.change(change, () -> certificates.admit(newcomer, there.certificate()))))
                .exceptionally(silent -> CompletableFuture.completedFuture(unreachable(newcomer, address, silent)))
                .thenCompose(outcome -> outcome);
    }

    private static Outcome unreachable(Member newcomer, NodeAddress address, Throwable silent) {
        return Outcome.rejected(
                Reason.NOT_JOINING,
                silent.getCause() instanceof RejectedException distrust
                        ? newcomer.id() + " cannot be added: " + distrust.getMessage()
                        : newcomer.id() + " cannot be reached at " + address + " from this node");
    }

    /** Completes when the certificates of a member that has left are revoked. Whoever asks again waits for that too. */
    private CompletableFuture<Outcome> settled(Outcome outcome) {
        return certificates.settle().thenApply(failure -> {
            if (failure.isEmpty() || !(outcome instanceof Outcome.Applied)) {
                return outcome;
            }
            String line = "the members were changed, but the certificates of a former member are not revoked yet";
            return failure.get() instanceof Outcome.Rejected refusal
                            && !refusal.reason().passing()
                    ? Outcome.rejected(
                            refusal.reason(), line + ": " + refusal.hint() + "; the leader then revokes them")
                    : new Outcome.Unknown(line);
        });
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
