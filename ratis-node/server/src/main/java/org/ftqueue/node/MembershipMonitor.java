package org.ftqueue.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.ordering.raft.RaftStatus;
import org.ftqueue.wire.CertificateNote;

/**
 * What a running node finds out about its place in the cluster, and writes into its {@code node.json}. The log says which
 * cluster this is and who belongs to it. Every other member is asked once who it is, and all of them again while nobody
 * leads: to remember whom this node has met, to name a stranger at a member's address, and to hear that this node was removed
 * while it was away, which Raft tells nobody. Their answers also feed {@link KnownMembers}. Confined to one thread.
 */
final class MembershipMonitor {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);
    private static final long AGAIN_MILLIS = 500;

    private final ClusterConfig config;
    private final Sockets sockets;
    private final EventThread thread;
    private final Executor background;
    private final RaftEngine engine;
    private final NodeView view;
    private final OwnIdentity identity;
    private final KnownMembers members;
    private final Reinstatements reinstatements;
    private final EventLog events;
    private final End end;
    private final BooleanSupplier behind;
    private final Set<NodeId> met = new HashSet<>();
    private final Set<String> told = new HashSet<>();

    /** Nodes of the configuration that belong to another cluster, of this name and with this node. */
    private final Set<NodeId> rivals = new HashSet<>();

    /** How it can end; any thread, and never blocks. */
    interface End {
        /** This node belongs to the cluster no more. */
        void removed();

        /** This node should not run here, for a reason in one line that also says what to do. */
        void misplaced(String why);

        /** What it has found out cannot be, or cannot be written down. */
        void halted(String why, Throwable cause);
    }

    /**
     * @param background writes files
     * @param behind     whether the node has yet to apply the log with which it started
     */
    MembershipMonitor(
            ClusterConfig config,
            Sockets sockets,
            EventThread thread,
            Executor background,
            RaftEngine engine,
            NodeView view,
            OwnIdentity identity,
            KnownMembers members,
            Reinstatements reinstatements,
            EventLog events,
            End end,
            BooleanSupplier behind) {
        this.config = config;
        this.sockets = sockets;
        this.thread = thread;
        this.background = background;
        this.engine = engine;
        this.view = view;
        this.identity = identity;
        this.members = members;
        this.reinstatements = reinstatements;
        this.events = events;
        this.end = end;
        this.behind = behind;
    }

    /** Any thread; once. */
    void begin() {
        thread.execute(this::look);
    }

    private void look() {
        RaftStatus raft = engine.status();
        Membership log = engine.membership();
        if (namesUsNoMore(log) && log.index() <= raft.committedIndex()) {
            end.removed();
            return;
        }
        view.foundedAs().ifPresent(this::founded);
        if (!identity.get().member()
                && identity.get().isNamedBy(log)
                && log.index() <= engine.status().committedIndex()) {
            remember(NodeIdentity::asMember, "node " + view.self() + " belongs to cluster " + view.cluster() + " now");
        }
        view.levelReached()
                .filter(level -> level.isAbove(identity.get().level()))
                .ifPresent(level ->
                        remember(who -> who.atLevel(level), "cluster " + view.cluster() + " is at level " + level));
        identity.get().awaited().stream().filter(engine::hasSeenFounder).forEach(this::rememberMet);
        lookAtAccessControl();
        // A node that is being added or removed keeps its leader's name even when that is gone.
        boolean mayMissNews = engine.leadership().leader().isEmpty()
                || !identity.get().member()
                || log.changing()
                || namesUsNoMore(log);
        Stream.of(log.members().stream(), configuredBeside(log), members.beyondLog().stream())
                .flatMap(some -> some)
                .distinct()
                .filter(member -> !member.id().equals(view.self()))
                .filter(member -> mayMissNews || !met.contains(member.id()))
                .forEach(this::ask);
        thread.schedule(AGAIN_MILLIS, this::look);
    }

    /** A node that begins with its log has to come to its end before it says that access control is off. */
    private void lookAtAccessControl() {
        boolean guarded = view.isAccessControlled();
        RaftStatus raft = engine.status();
        boolean known = guarded
                || raft.leader().isPresent() && raft.appliedIndex() >= raft.committedIndex() && !behind.getAsBoolean();
        if (known && guarded != identity.get().guarded()) {
            String news = guarded && view.takesPlainConnections()
                    ? "access control is on, and " + UnguardedPort.WHY
                    : "access control is " + (guarded ? "on" : "off");
            remember(who -> who.guarded(guarded), news);
        }
    }

    /** A log from another time may not know them, while they take this node for one of theirs. */
    private Stream<Member> configuredBeside(Membership log) {
        return config.nodes().stream()
                .filter(node -> log.member(node.id()).isEmpty())
                .map(node -> new Member(node.id(), 1, node.endpoints()));
    }

    private void founded(UUID clusterId) {
        Optional<UUID> known = identity.get().clusterId();
        if (known.isEmpty()) {
            remember(who -> who.withClusterId(clusterId), "node " + view.self() + " belongs to cluster " + clusterId);
        } else if (!known.get().equals(clusterId)) {
            end.halted("its log is that of cluster " + clusterId + ", its directory belongs to " + known.get(), null);
        }
    }

    private void ask(Member member) {
        AtomicReference<String> certified = new AtomicReference<>("");
        var unused = NodeProbe.introduction(
                        sockets,
                        addressOf(member),
                        ANSWER_TIME,
                        certificate ->
                                certified.set(CertificateName.of(certificate).name()))
                .whenComplete((who, failure) -> thread.execute(() -> {
                    if (failure == null) {
                        introduced(member, who);
                    } else if (member.id().value().equals(certified.get())) {
                        refused(member, String.valueOf(failure.getMessage()));
                    }
                }));
    }

    /** The members tell a node with a revoked certificate nothing else. They revoke it only when its removal is committed. */
    private void refused(Member by, String refusal) {
        String name = Member.nameOf(view.self(), identity.get().incarnation());
        if (Admission.tellsOf(name + CertificateNote.REMOVED, refusal) && members.believes(by.id())) {
            end.removed();
        }
    }

    private static NodeAddress addressOf(Member member) {
        HostAndPort address = HostAndPort.parse(member.endpoints().binary());
        return new NodeAddress(address.host(), address.port());
    }

    private void introduced(Member expected, NodeInfo who) {
        boolean believed = members.counts(expected.id(), who);
        endIfOutnumbered(expected.id(), who);
        Optional<UUID> ours = identity.get().clusterId();
        boolean bothFounded = ours.isPresent() && who.clusterId().isPresent();
        boolean another = !who.cluster().equals(view.cluster()) || bothFounded && !ours.equals(who.clusterId());
        if (another || !who.node().equals(expected.id())) {
            String line = "at " + expected.endpoints().binary() + ", the address of " + expected.id()
                    + ", another node answers: " + who.node() + " of " + (another ? "another cluster, " : "cluster ")
                    + who.cluster();
            if (told.add(line)) {
                events.notice(line);
            }
            return;
        }
        members.report(who);
        if (believed && engine.leadership().leader().isEmpty()) {
            reinstatements.ask(who.node(), addressOf(expected));
        }
        if (believed && isNewsOfRemoval(who.membership())) {
            endIfRemovalIsCommitted(expected, who);
        } else if (bothFounded && met.add(expected.id())) {
            rememberMet(expected.id());
        }
    }

    private void rememberMet(NodeId other) {
        remember(us -> us.met(other), "node " + view.self() + " has met " + other);
    }

    /**
     * Ends this node if most of the nodes that it was configured with are another cluster, which counts on it. They lose
     * nothing, and clients that know all of them must not be served here from another past.
     */
    private void endIfOutnumbered(NodeId other, NodeInfo who) {
        NodeIdentity us = identity.get();
        // A node that was restored from another backup has another group, and could never get a majority of its own.
        boolean competes = who.membership().group().equals(us.group())
                || engine.membership().member(other).isPresent();
        if (members.countsAgainstTheLog(other, who)
                && us.isOfAnotherClusterThan(who)
                && competes
                && who.membership().member(us.id()).isPresent()) {
            rivals.add(other);
        } else {
            rivals.remove(other);
        }
        if (2 * rivals.size() > config.nodes().size()) {
            end.misplaced(us.misplaced(other, who, config.dataOf(us.id())));
        }
    }

    /**
     * A new leader writes members without this node before a majority has agreed, and the next leader may discard them. The commit
     * index is asked first: members that the node reports afterwards, at or below that index, are committed.
     */
    private void endIfRemovalIsCommitted(Member witness, NodeInfo first) {
        NodeAddress address = addressOf(witness);
        NodeProbe.status(sockets, address, ANSWER_TIME)
                .thenCompose(status -> NodeProbe.introduction(sockets, address, ANSWER_TIME)
                        .thenAccept(who -> {
                            if (status.id().equals(first.node())
                                    && who.equals(first)
                                    && who.membership().index() <= status.committedIndex()) {
                                end.removed();
                            }
                        }));
    }

    private boolean isNewsOfRemoval(Membership reported) {
        return reported.index() >= engine.membership().index() && namesUsNoMore(reported);
    }

    private boolean namesUsNoMore(Membership membership) {
        NodeIdentity us = identity.get();
        return (us.member() || engine.belonged())
                && membership.index() >= 0
                && !membership.changing()
                && !us.isNamedBy(membership);
    }

    private void remember(UnaryOperator<NodeIdentity> change, String news) {
        background.execute(() -> {
            try {
                if (identity.learn(change)) {
                    events.notice(news);
                }
            } catch (IOException e) {
                end.halted("node.json cannot be written", e);
            }
        });
    }
}
