package org.ftqueue.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * Changes a cluster through the node that leads it, and goes on with the next one when that loses its leadership: a change
 * says what it was made for, so that asking again never does it twice. Blocking; not safe for use by several threads.
 */
public final class ClusterAdmin {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final long BETWEEN_ATTEMPTS_MILLIS = 50;

    private final Clock clock;
    private final Duration deadline;
    private final ClusterProbe probe;
    private long deadlineNanos;

    /** The reported address of every node that was heard of so far. */
    private final Map<NodeAddress, NodeId> known = new LinkedHashMap<>();

    /** How each node was reached last; behind a proxy that is through another node. */
    private final Map<NodeId, NodeAddress> answeredAt = new HashMap<>();

    /** @param deadline for everything that this object is asked; it starts again while a new node gets more of the backlog */
    public ClusterAdmin(List<NodeAddress> nodes, Duration deadline) {
        this(nodes, deadline, Clock.system());
    }

    ClusterAdmin(List<NodeAddress> nodes, Duration deadline, Clock clock) {
        this.clock = clock;
        this.probe = new ClusterProbe(nodes, PROBE_TIMEOUT);
        this.deadline = deadline;
        this.deadlineNanos = clock.monotonicNanos() + deadline.toNanos();
    }

    /** Who belongs to the cluster, as its leader has it; {@link UnavailableException} while there is none. */
    public Membership members() throws InterruptedException {
        while (true) {
            Optional<Membership> members =
                    leader().flatMap(leader -> answer(NodeProbe.membership(leader, PROBE_TIMEOUT)));
            if (members.isPresent()) {
                return members.get();
            }
            pause("no leader answered with the list of members");
        }
    }

    /**
     * Who waits at this address to be added.
     *
     * @throws UnavailableException if nobody answers there
     * @throws RejectedException    if it belongs to the cluster already, does not know yet who it is, or has a revoked certificate
     */
    public Member waitingAt(NodeAddress address, Membership members) throws InterruptedException {
        return newcomerAt(address, members, false);
    }

    /** As {@link #waitingAt}, but also returns a node that was added already. A founding member is refused. */
    public Member waitingOrAddedAt(NodeAddress address, Membership members) throws InterruptedException {
        return newcomerAt(address, members, true);
    }

    private Member newcomerAt(NodeAddress address, Membership members, boolean mayBeAdded) throws InterruptedException {
        while (true) {
            String why = "no node answers at " + address;
            try {
                NodeProbe.Report report = probe.find(address).join();
                Membership membership =
                        NodeProbe.membership(report.address(), PROBE_TIMEOUT).join();
                if (!isStarting(report.status())) {
                    return membership
                            .member(report.status().id())
                            .filter(there -> mayBeAdded
                                    && there.incarnation() > 1
                                    && members.members().contains(there))
                            .orElseGet(() -> waiting(address, report.status(), membership, members));
                }
            } catch (CompletionException silent) {
                Optional<String> revocation = Admission.revocationIn(String.valueOf(silent.getMessage()));
                if (revocation.isPresent()) {
                    throw new RejectedException(
                            Reason.NOT_JOINING, "the node at " + address + " cannot be added: " + revocation.get());
                }
                if (silent.getCause() instanceof RejectedException refusal) {
                    why += ": " + refusal.getMessage();
                }
            }
            pause(why);
        }
    }

    private static Member waiting(NodeAddress address, NodeStatus status, Membership itsOwn, Membership members) {
        NodeId id = status.id();
        Member there = itsOwn.member(id).orElse(null);
        if (members.members().contains(there)) {
            throw new RejectedException(Reason.NOT_JOINING, id + " at " + address + " is a member already");
        }
        if (there == null || !status.state().equals(NodeStatus.WAITING)) {
            throw new RejectedException(
                    Reason.NOT_JOINING,
                    id + " at " + address + " is not waiting to be added; start it with 'ftq node start --join'");
        }
        return there;
    }

    private static boolean isStarting(NodeStatus status) {
        return status.state().equals("starting");
    }

    /**
     * Lets one node go, or join, or both, if nobody has changed the members since {@code before}. Returns when that is
     * effective. Both take two steps; after an interruption, the same call makes the second.
     *
     * @param force also if too few of the nodes that are left answer
     * @throws RejectedException       nothing was changed, for this reason; or only the first step, which the message then says
     * @throws OutcomeUnknownException the time was up; {@link #members} tells what has become of it
     */
    public Membership change(Membership before, Optional<Member> leaving, Optional<Member> joining, boolean force)
            throws InterruptedException {
        return change(before, leaving, joining, force, progress -> {});
    }

    /**
     * Does the same, and tells how much of the backlog the joining node has.
     *
     * @param copying called on this thread, about once a second while the backlog is copied
     */
    public Membership change(
            Membership before,
            Optional<Member> leaving,
            Optional<Member> joining,
            boolean force,
            Consumer<CopyProgress> copying)
            throws InterruptedException {
        List<Member> after = new ArrayList<>(before.members());
        leaving.ifPresent(after::remove);
        joining.ifPresent(after::add);
        ClusterChange.Members change = new ClusterChange.Members(
                before.members().stream().map(Member::name).toList(), after, force);
        boolean doubtful = false;
        CopyProgress copied = null;
        while (true) {
            Outcome outcome = askLeader(change);
            if (outcome instanceof Outcome.Applied applied) {
                return StatusCodec.decodeMembership(applied.reply());
            }
            if (outcome instanceof Outcome.Unknown) {
                doubtful = true;
            } else if (outcome instanceof Outcome.Rejected busy && busy.reason() == Reason.BUSY) {
                if (busy.detail().orElse(null) instanceof CopyProgress now && !now.equals(copied)) {
                    copied = now;
                    deadlineNanos = clock.monotonicNanos() + deadline.toNanos();
                    copying.accept(now);
                }
            } else if (outcome instanceof Outcome.Rejected refusal
                    && !refusal.reason().passing()) {
                // Perhaps it was this very change, asked for before, that is going on or was made.
                boolean mine = doubtful && refusal.reason() == Reason.CHANGE_GOING_ON;
                if (doubtful && refusal.reason() == Reason.MEMBERS_DIFFER) {
                    Membership now = members();
                    if (new HashSet<>(now.members()).equals(new HashSet<>(after))) {
                        return now;
                    }
                }
                if (!mine) {
                    throw new RejectedException(refusal);
                }
            }
            pause(doubtful, outcome.toString());
        }
    }

    /** Lets this node lead, or another one than now; returns who leads then. */
    public NodeId handOver(Optional<NodeId> to) throws InterruptedException {
        NodeId before = leaderStatus(to.isEmpty()).flatMap(NodeStatus::leader).orElse(null);
        while (true) {
            Optional<NodeId> leader = leaderStatus(false).flatMap(NodeStatus::leader);
            boolean done = leader.isPresent()
                    && to.map(leader.get()::equals)
                            .orElse(before != null && !leader.get().equals(before));
            if (done) {
                return leader.get();
            }
            Outcome outcome = askLeader(new ClusterChange.HandOver(to));
            throwIfRefusedForGood(outcome);
            pause(
                    outcome instanceof Outcome.Applied
                            ? "the new leader does not accept requests yet"
                            : outcome.toString());
        }
    }

    /**
     * Raises the level of the cluster to the newest that all its nodes can do, and returns it.
     *
     * @throws RejectedException if a node cannot be asked
     */
    public Level upgrade() throws InterruptedException {
        while (true) {
            Outcome outcome = askLeader(new ClusterChange.Upgrade());
            if (outcome instanceof Outcome.Applied applied) {
                return LevelCodec.decode(applied.reply());
            }
            throwIfRefusedForGood(outcome);
            pause(outcome.toString());
        }
    }

    /** Lets the node serve no clients, or serve them again; returns when its clients have gone. */
    public void drain(Member node, boolean drained) throws InterruptedException {
        ClusterChange change = new ClusterChange.Drain(node.id(), drained);
        while (true) {
            answeredAt.clear();
            probe.ask();
            Outcome outcome = address(node.id(), node.endpoints())
                    .map(address -> ChangeRequest.send(address, change, left()).join())
                    .orElse(Outcome.rejected(
                            Reason.NO_LEADER,
                            node.id() + " does not answer at "
                                    + node.endpoints().binary()));
            if (outcome instanceof Outcome.Applied) {
                return;
            }
            throwIfRefusedForGood(outcome);
            pause(outcome.toString());
        }
    }

    private static void throwIfRefusedForGood(Outcome outcome) {
        if (outcome instanceof Outcome.Rejected refusal && !refusal.reason().passing()) {
            throw new RejectedException(refusal);
        }
    }

    // ---- the leader

    private Outcome askLeader(ClusterChange change) throws InterruptedException {
        Optional<NodeAddress> leader = leader();
        return leader.isPresent()
                ? ChangeRequest.send(leader.get(), change, left()).join()
                : Outcome.rejected(Reason.NO_LEADER, "no node leads");
    }

    private Optional<NodeAddress> leader() throws InterruptedException {
        return leaderStatus(false)
                .flatMap(status -> status.peers().stream()
                        .filter(peer -> status.leader().equals(Optional.of(peer.id())))
                        .flatMap(peer -> address(peer.id(), peer.endpoints()).stream())
                        .findFirst());
    }

    /** What the node of the latest term says that knows a leader; from all nodes that were heard of so far. */
    private Optional<NodeStatus> leaderStatus(boolean patiently) throws InterruptedException {
        while (true) {
            List<NodeStatus> answers = new ArrayList<>();
            answeredAt.clear();
            probe.ask()
                    .values()
                    .forEach(answer -> answer.filter(status -> probe.mayBeOurs(status.clusterId()))
                            .ifPresent(answers::add));
            if (known.isEmpty() && probe.refusal().isPresent()) {
                throw probe.refusal().get();
            }
            answers.addAll(reach(known));
            answers.forEach(status -> status.peers()
                    .forEach(peer -> known.put(probe.reported(peer.endpoints().binary()), peer.id())));
            Optional<NodeStatus> best = answers.stream()
                    .filter(status -> status.leader().isPresent())
                    .max(Comparator.comparingLong(NodeStatus::term));
            if (best.isPresent() || !patiently) {
                return best;
            }
            pause("no node leads");
        }
    }

    private static <T> Optional<T> answer(CompletableFuture<T> future) {
        try {
            return Optional.of(future.join());
        } catch (CompletionException silent) {
            return Optional.empty();
        }
    }

    /** Asks these nodes, and remembers the way to those that answer. */
    private List<NodeStatus> reach(Map<NodeAddress, NodeId> nodes) {
        List<NodeStatus> answers = new ArrayList<>();
        probe.reach(nodes)
                .forEach((address, answer) -> answer.filter(status -> probe.mayBeOurs(status.clusterId()))
                        .ifPresent(status -> {
                            answers.add(status);
                            answeredAt.putIfAbsent(status.id(), address);
                        }));
        return answers;
    }

    /** Where only this node of this cluster takes a request; empty if it does not answer, or the cluster's id is not known. */
    private Optional<NodeAddress> address(NodeId node, Endpoints endpoints) {
        if (!answeredAt.containsKey(node)) {
            reach(Map.of(probe.reported(endpoints.binary()), node));
        }
        return probe.clusterId().map(id -> answeredAt.get(node)).map(probe::pinned);
    }

    // ---- time

    private Duration left() {
        return Duration.ofNanos(Math.max(1, deadlineNanos - clock.monotonicNanos()));
    }

    private void pause(String why) throws InterruptedException {
        pause(false, why);
    }

    private void pause(boolean doubtful, String why) throws InterruptedException {
        if (clock.monotonicNanos() - deadlineNanos >= 0) {
            throw doubtful ? new OutcomeUnknownException(null, why) : new UnavailableException(why);
        }
        TimeUnit.MILLISECONDS.sleep(BETWEEN_ATTEMPTS_MILLIS);
    }
}
