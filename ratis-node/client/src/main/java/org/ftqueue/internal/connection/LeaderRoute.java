package org.ftqueue.internal.connection;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * Keeps a connection to the node that leads, or to one that forwards to it: tries the known nodes in turn, learns from
 * each who belongs to the cluster and who leads, and moves there once nothing is on the way. {@link ClusterCheck} says which
 * nodes may be used, and {@link KnownNodes} which addresses can be reached. Confined to one thread.
 */
final class LeaderRoute implements Route, NodeLink.Listener, KnownNodes.Listener {
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** An election takes about half of it. */
    private static final long LOST_MILLIS = 500;

    /** For the checks of other addresses, before the client returns to the one that has just failed it. */
    private static final long HEAD_START_MILLIS = 50;

    private static final Randomness CHANCE = Randomness.system();

    /** Operations count from 1. */
    private static final long OWN_QUESTION = 0;

    /** Between two questions to a node that leads or follows in a cluster that is not founded yet. */
    private static final long FOUNDING_MILLIS = 100;

    private final ClientOptions options;
    private final EventThread thread;
    private final Listener listener;
    private final ClusterCheck cluster;
    private final KnownNodes nodes;

    private final Standbys standbys;
    private final KeyWatch keys;
    private NodeLink link;
    private NodeId node;

    /** The term of the last leader that the client's own node has named. */
    private long ledTerm;

    /** The link is being dropped for a standby, so no other has to be opened. */
    private boolean replacing;

    /** A level never falls, but a node that has not applied its log tells a lower one. */
    private boolean hasNewestLevel;

    private boolean ready;
    private NodeAddress moveTo;

    /** What the node said last of who leads. */
    private NodeFrame.Leader leader;

    /** Could not be reached from here; tried again when another term begins, or by {@link #checkAgain}. */
    private final Set<NodeAddress> unreachable = new HashSet<>();

    /** The last leader that served this client itself. If it is not reached later, it may only have been overloaded. */
    private NodeAddress servingLeader;

    private EventThread.Timer recheck = () -> {};

    /** The open question on this link asks for the cluster's id, not for its members. */
    private boolean askingForId;

    /** Its connection broke a moment ago. Others take a dead node for the leader for as long as it takes to elect another. */
    private NodeAddress lost;

    /** Those that have refused this client since one served it. */
    private final Set<NodeAddress> denying = new HashSet<>();

    private volatile List<NodeAddress> members = List.of();
    private int nextNode;
    private int failures;
    private boolean closed;

    LeaderRoute(ClientOptions options, EventThread thread, Listener listener) {
        this.options = options;
        this.thread = thread;
        this.listener = listener;
        this.nodes = new KnownNodes(options, thread, this);
        this.standbys = new Standbys(thread, options.name());
        this.keys = new KeyWatch(options, thread, this::reconnect);
        this.cluster = new ClusterCheck(options.nodes());
    }

    @Override
    public void open() {
        if (closed) {
            return;
        }
        NodeAddress address = moveTo;
        if (address == null) {
            address = next();
        }
        if (address.equals(lost)) {
            address = next();
        }
        moveTo = null;
        link = NodeLink.connect(ClientThreads.SOCKETS, thread, address, options.name(), this);
        link.dropIfSilent(options.attemptTimeout());
    }

    private NodeAddress next() {
        List<NodeAddress> usable = nodes.usable();
        return usable.get(nextNode++ % usable.size());
    }

    @Override
    public boolean isReady() {
        return ready && moveTo == null;
    }

    @Override
    public boolean isMoving() {
        return moveTo != null;
    }

    @Override
    public boolean isLed() {
        return isReady()
                && leader.leader().isPresent()
                && (leader.leader().get().equals(node)
                        || lost == null
                        || !lost.hostAndPort().equals(leader.address()));
    }

    @Override
    public boolean takeHeard() {
        return link != null && link.takeHeard();
    }

    @Override
    public NodeAddress address() {
        return link.address();
    }

    @Override
    public boolean announcesItems() {
        return true;
    }

    @Override
    public boolean holdsTakes() {
        return isReady();
    }

    @Override
    public boolean hasNewestLevel() {
        return hasNewestLevel;
    }

    @Override
    public void heardOf(Level level) {
        hasNewestLevel |= level.isAtLeast(Level.NEWEST);
    }

    /** The configured nodes may all have been replaced, and their addresses may lead to another cluster. */
    @Override
    public Optional<ClientOptions> optionsOfASecond(ClientOptions own) {
        List<NodeAddress> known = Stream.concat(
                        ready ? Stream.of(link.address()) : Stream.empty(), nodes.usable().stream())
                .map(address -> address.inCluster(cluster.id()))
                .distinct()
                .toList();
        return Optional.of(new ClientOptions(
                known,
                own.deadline(),
                own.attemptTimeout(),
                own.maxOutstanding(),
                own.followLeader(),
                own.name(),
                own.onlyThese()));
    }

    @Override
    public void send(ClientFrame frame) {
        link.send(frame);
    }

    @Override
    public void flush() {
        if (link != null) {
            link.flush();
        }
    }

    @Override
    public void seekNewerLeader(boolean silent) {
        if (!ready || cluster.id().isEmpty()) {
            return;
        }
        if (silent && standbys.needsMore(nodes.enoughOthers())) {
            standbys.extend(nodes.alternativesTo(link.address()), cluster.id().get(), node);
        }
        standbys.takeNewerThan(ledTerm).ifPresent(this::replaceLink);
    }

    /** Keeps the standby's connection: through a load balancer, a new one might lead to the silent node again. */
    private void replaceLink(Standbys.Standby standby) {
        replacing = true;
        link.drop("another node knows a newer leader");
        replacing = false;
        moveTo = null;
        link = standby.link();
        link.handTo(this);
        welcomed(standby.welcome());
        leader(standby.leader());
        burstEnded();
    }

    @Override
    public void leave(String why) {
        if (link != null) {
            link.drop(why);
        }
    }

    @Override
    public void close() {
        closed = true;
        recheck.cancel();
        nodes.forget();
        leave("the client was closed");
    }

    @Override
    public void frame(NodeFrame frame) {
        if (frame instanceof NodeFrame.Answer answer && answer.correlation() == OWN_QUESTION) {
            if (askingForId) {
                learnId(answer.outcome());
            } else {
                learn(answer.outcome());
            }
        } else if (frame instanceof NodeFrame.Answer answer) {
            listener.answered(answer.correlation(), answer.outcome());
        } else if (frame instanceof NodeFrame.Ready item) {
            listener.itemReady(item.correlation(), item.ticket());
        } else if (frame instanceof NodeFrame.Message || frame instanceof NodeFrame.LoginEnded) {
            listener.pushed(frame);
        } else if (frame instanceof NodeFrame.Leader leader) {
            leader(leader);
        } else if (frame instanceof NodeFrame.Welcome welcome) {
            welcomed(welcome);
        }
    }

    /** The first one after a welcome also says that the node is ready for requests. */
    private void leader(NodeFrame.Leader now) {
        ready = true;
        denying.clear();
        failures = 0;
        if (leader == null || now.term() != leader.term()) {
            unreachable.clear();
        }
        unreachable.remove(link.address());
        nodes.served(link.address());
        servingLeader = now.leader().filter(id -> id.equals(node)).isPresent() ? link.address() : servingLeader;
        leader = now;
        ledTerm = now.leader().isPresent() ? now.term() : ledTerm;
        explore();
        listener.ready();
    }

    /** Uses the addresses that the node reports; before that, asks for the id by which their cluster is recognised. */
    private void explore() {
        if (cluster.id().isPresent()) {
            follow();
            if (!options.onlyThese()) {
                // It comes whenever the members change, too; in the end none may be left of those that the client was
                // told.
                link.send(new ClientFrame.AskMembers(OWN_QUESTION));
            }
        } else if (!askingForId && leader.leader().isPresent()) {
            askingForId = true;
            link.send(new ClientFrame.AskStatus(OWN_QUESTION));
        }
    }

    private void learnId(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            cluster.learn(StatusCodec.decodeStatus(applied.reply()).clusterId());
        }
        if (cluster.id().isPresent()) {
            askingForId = false;
            explore();
            return;
        }
        NodeLink asked = link;
        thread.schedule(FOUNDING_MILLIS, () -> {
            if (link == asked) {
                askingForId = false;
                explore();
                link.flush();
            }
        });
    }

    private void welcomed(NodeFrame.Welcome welcome) {
        node = welcome.node();
        keys.watch(link);
        Optional<UUID> before = cluster.id();
        Optional<String> refusal = cluster.refusal(link.address(), welcome, nodes.all());
        refusal.ifPresent(link::drop);
        if (!cluster.id().equals(before)) {
            // Members and terms of one cluster mean nothing in another.
            nodes.forget();
            leader = null;
            ledTerm = 0;
            hasNewestLevel = false;
            before.ifPresent(former -> listener.replaced());
        }
        if (refusal.isEmpty()) {
            heardOf(welcome.levels().cluster());
        }
    }

    /** A leader that cannot be reached from here is reached through the node that forwards. */
    private void follow() {
        if (options.followLeader()
                && cluster.id().isPresent()
                && !leader.address().isEmpty()) {
            NodeAddress address = link.address().another(leader.address());
            boolean away = !address.equals(link.address()) && !unreachable.contains(address) && !address.equals(lost);
            moveTo = away && nodes.isUsable(address) ? address : null;
            if (away) {
                nodes.check(address, cluster.id().get());
            }
            recheck.cancel();
            if (address.equals(servingLeader) && unreachable.contains(address)) {
                // After two to four attempt timeouts, so that the clients do not all return at once.
                long millis = options.attemptTimeout().toMillis() * (200 + CHANCE.below(200)) / 100;
                recheck = thread.schedule(millis, () -> checkAgain(address));
            }
        }
    }

    /** Without this, each overload would leave more clients with the followers, where a request costs twice. */
    private void checkAgain(NodeAddress address) {
        if (ready) {
            cluster.id().ifPresent(id -> nodes.checkAgain(address, id));
            follow();
        }
    }

    @Override
    public void reached(NodeAddress address) {
        if (address.equals(servingLeader)) {
            unreachable.remove(address);
        }
        if (ready) {
            follow();
            moveIfQuiet();
        } else if (moveTo == null && (link == null || !nodes.isReached(link.address()))) {
            moveTo = address;
            leave("another node answers");
        }
    }

    @Override
    public void notReached(NodeAddress address) {
        unreachable.add(address);
        if (!ready) {
            cluster.failed(address);
        } else if (address.equals(servingLeader)) {
            follow();
        }
    }

    /** The clients of a dead leader spread over the other nodes, one of which leads next and need not forward to itself. */
    private void lose(NodeAddress address) {
        lost = address;
        List<NodeAddress> usable = nodes.usable();
        nextNode = usable.indexOf(address) + 1 + CHANCE.below(Math.max(1, usable.size() - 1));
        thread.schedule(LOST_MILLIS, () -> {
            lost = address.equals(lost) ? null : lost;
            if (ready) {
                follow();
                moveIfQuiet();
            }
        });
    }

    private void learn(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            List<NodeAddress> reported = StatusCodec.decodeMembership(applied.reply()).members().stream()
                    .map(member -> link.address().another(member.endpoints().binary()))
                    .toList();
            nodes.report(reported);
            members = reported.stream()
                    .map(member -> member.inCluster(cluster.id()))
                    .toList();
        }
    }

    @Override
    public List<NodeAddress> members() {
        return members;
    }

    @Override
    public void burstEnded() {
        if (!moveIfQuiet()) {
            listener.burstEnded();
        }
    }

    /** Replaces the link by a new one to the same node, as soon as no request is in flight. */
    private void reconnect() {
        if (isReady()) {
            moveTo = link.address();
            moveIfQuiet();
        }
    }

    private boolean moveIfQuiet() {
        boolean moves = moveTo != null && listener.quiet();
        if (moves) {
            link.drop("the leader is elsewhere");
        }
        return moves;
    }

    @Override
    public void down(String why) {
        NodeAddress address = link.address();
        boolean failed = moveTo == null && !replacing;
        standbys.close();
        keys.stop();
        if (failed) {
            nodes.failed(address);
        }
        if (failed && !ready) {
            notServed(address, why);
        } else if (failed && !closed) {
            lose(address);
        }
        link = null;
        ready = false;
        askingForId = false;
        listener.lost();
        if (closed || replacing) {
            return;
        }
        long pause = failures == 0 ? 0 : Math.min(FIRST_PAUSE_MILLIS << Math.min(failures, 6), LONGEST_PAUSE_MILLIS);
        failures++;
        if (failed) {
            cluster.id().ifPresent(id -> nodes.all().forEach(other -> nodes.check(other, id)));
            boolean alone = nodes.isChecking() && List.of(address).containsAll(nodes.usable());
            pause = alone ? Math.max(pause, HEAD_START_MILLIS) : pause;
        }
        thread.schedule(pause, this::open);
    }

    private void notServed(NodeAddress address, String why) {
        unreachable.add(address);
        cluster.failed(address);
        listener.unreachable("no node serves; " + cluster.foreignConfigured().orElse(why));
        if (link.denied()) {
            denying.add(address);
        }
        if (link.denied() && denying.containsAll(nodes.usable()) && cluster.allFailed(nodes.all())) {
            denying.clear();
            listener.denied(Reason.ACCESS_DENIED, why);
        } else if (cluster.isOutOfReach(nodes.all())) {
            listener.denied(
                    Reason.WRONG_CLUSTER,
                    cluster.foreignConfigured().orElseThrow()
                            + "; check the address, or start the client again to use that cluster");
        }
    }
}
