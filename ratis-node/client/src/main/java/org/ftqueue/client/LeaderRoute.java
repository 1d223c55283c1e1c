package org.ftqueue.client;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.env.EventThread;
import org.ftqueue.env.Randomness;
import org.ftqueue.wire.ClientFrame;
import org.ftqueue.wire.NodeFrame;
import org.ftqueue.wire.StatusCodec;

/**
 * Keeps a connection to the node that leads, or to one that forwards to it: tries the known nodes in turn, learns from
 * each who belongs to the cluster and who leads, and moves there once nothing is on the way. {@link ClusterCheck} says which
 * nodes may be used. Confined to one thread.
 */
final class LeaderRoute implements Route, NodeLink.Listener {
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** An election takes about half of it. */
    private static final long LOST_MILLIS = 500;

    private static final Randomness CHANCE = Randomness.system();

    /** Operations count from 1. */
    private static final long OWN_QUESTION = 0;

    /** Between two questions to a node that leads or follows in a cluster that is not founded yet. */
    private static final long FOUNDING_MILLIS = 100;

    private final ClientOptions options;
    private final EventThread thread;
    private final Listener listener;
    private final ClusterCheck cluster;

    /** Nodes to try, those that belong to the cluster by the latest news first. */
    private List<NodeAddress> nodes;

    private NodeLink link;
    private boolean ready;
    private NodeAddress moveTo;

    /** What the node said last of who leads. */
    private NodeFrame.Leader leader;

    /** Could not be reached from here; tried again when another term begins. */
    private final Set<NodeAddress> unreachable = new HashSet<>();

    /** The open question on this link asks for the cluster's id, not for its members. */
    private boolean askingForId;

    /** Its connection broke a moment ago. Others take a dead node for the leader for as long as it takes to elect another. */
    private NodeAddress lost;

    /** Those that have refused this client since one served it. */
    private final Set<NodeAddress> denying = new HashSet<>();

    private int nextNode;
    private int failures;
    private boolean closed;

    LeaderRoute(ClientOptions options, EventThread thread, Listener listener) {
        this.options = options;
        this.thread = thread;
        this.listener = listener;
        this.nodes = options.nodes();
        this.cluster = new ClusterCheck(nodes);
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
        NodeLink opening = NodeLink.connect(ClientThreads.SOCKETS, thread, address, options.name(), this);
        link = opening;
        leaveUnlessHeard(opening);
    }

    private NodeAddress next() {
        return nodes.get(nextNode++ % nodes.size());
    }

    /** A stopped process still accepts connections: its kernel does. Nothing was sent, so no other silence shows it. */
    private void leaveUnlessHeard(NodeLink opening) {
        // A busy thread may not have read yet what has come by now, so it does that first.
        thread.schedule(
                options.attemptTimeout().toMillis(),
                () -> thread.schedule(1, () -> {
                    if (link == opening && !ready) {
                        if (opening.takeHeard()) {
                            leaveUnlessHeard(opening);
                        } else {
                            leave(opening.address() + " does not answer");
                        }
                    }
                }));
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
    public void leave(String why) {
        if (link != null) {
            link.drop(why);
        }
    }

    @Override
    public void close() {
        closed = true;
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
        leader = now;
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
        Optional<UUID> before = cluster.id();
        cluster.refusal(link.address(), welcome, nodes).ifPresent(link::drop);
        if (!cluster.id().equals(before)) {
            // Members and terms of one cluster mean nothing in another.
            nodes = options.nodes();
            leader = null;
            before.ifPresent(former -> listener.replaced());
        }
    }

    /** A leader that cannot be reached from here is reached through the node that forwards. */
    private void follow() {
        if (options.followLeader()
                && cluster.id().isPresent()
                && !leader.address().isEmpty()) {
            NodeAddress address = link.address().another(leader.address());
            boolean away = !address.equals(link.address()) && !unreachable.contains(address) && !address.equals(lost);
            moveTo = away ? address : null;
        }
    }

    /** The clients of a dead leader spread over the other nodes, one of which leads next and need not forward to itself. */
    private void lose(NodeAddress address) {
        lost = address;
        nextNode = nodes.indexOf(address) + 1 + CHANCE.below(Math.max(1, nodes.size() - 1));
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
            nodes = Stream.concat(
                            StatusCodec.decodeMembership(applied.reply()).members().stream()
                                    .map(member -> link.address()
                                            .another(member.endpoints().binary())),
                            options.nodes().stream())
                    .distinct()
                    .toList();
        }
    }

    @Override
    public void burstEnded() {
        if (!moveIfQuiet()) {
            listener.burstEnded();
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
        if (!ready) {
            unreachable.add(link.address());
            cluster.failed(link.address());
            listener.unreachable(
                    "no node serves; " + cluster.foreignConfigured().orElse(why));
            if (link.denied() && denying.add(link.address()) && denying.containsAll(nodes)) {
                denying.clear();
                listener.denied(Reason.ACCESS_DENIED, why);
            } else if (cluster.isOutOfReach(nodes)) {
                listener.denied(
                        Reason.WRONG_CLUSTER,
                        cluster.foreignConfigured().orElseThrow()
                                + "; check the address, or start the client again to use that cluster");
            }
        } else if (moveTo == null && !closed) {
            lose(link.address());
        }
        link = null;
        ready = false;
        askingForId = false;
        listener.lost();
        if (!closed) {
            long pause = Math.min(FIRST_PAUSE_MILLIS << Math.min(failures, 6), LONGEST_PAUSE_MILLIS);
            thread.schedule(failures++ == 0 ? 0 : pause, this::open);
        }
    }
}
