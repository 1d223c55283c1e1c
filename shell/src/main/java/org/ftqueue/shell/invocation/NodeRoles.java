package org.ftqueue.shell.invocation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;

/**
 * Finds the nodes that the names in one command mean. A role that no node has, as during an election, is waited for until the
 * deadline. Each further {@code follower} is another node. For the thread of the command only.
 */
public final class NodeRoles {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private final Supplier<ClusterView> look;
    private final Supplier<NodeId> last;
    private final Duration timeout;
    private final List<NodeId> named = new ArrayList<>();

    NodeRoles(Supplier<ClusterView> look, Supplier<NodeId> last, Duration timeout) {
        this.look = look;
        this.last = last;
        this.timeout = timeout;
    }

    /** Returns the roles in the cluster that the command goes to. */
    public static NodeRoles of(Invocation shell) {
        Supplier<NodeId> last = () -> shell.state()
                .last()
                .filter(victim -> {
                    LocalDirectory directory = new LocalDirectory(victim.directory());
                    return LocalCluster.existsIn(directory)
                            && LocalCluster.open(directory).choice().meets(shell.cluster());
                })
                .map(victim -> NodeId.parse(victim.id()))
                .orElseThrow(ShellState::noLast);
        return new NodeRoles(shell::view, last, shell.deadline());
    }

    /** Returns the roles in a cluster of this machine. A {@code follower} is none of the nodes that other {@code names} mean. */
    public static NodeRoles of(Invocation shell, LocalCluster cluster, List<NodeName> names) {
        NodeRoles roles = new NodeRoles(
                cluster::view, () -> NodeId.parse(shell.state().lastIn(cluster.root())), shell.deadline());
        names.stream()
                .filter(name -> name instanceof NodeName.Id || name == NodeName.Role.LAST)
                .forEach(roles::find);
        return roles;
    }

    /**
     * Returns the node with this name. An id is returned unchecked.
     *
     * @throws Failure if no node has the role
     */
    public NodeId find(NodeName name) {
        NodeId id = name instanceof NodeName.Id given ? given.id() : find((NodeName.Role) name);
        named.add(id);
        return id;
    }

    private NodeId find(NodeName.Role role) {
        return switch (role) {
            case LEADER -> await(this::leader, "no node leads at the moment");
            case FOLLOWER ->
                await(
                        this::follower,
                        "no leader hears " + (named.isEmpty() ? "a" : "another") + " follower at the moment");
            case LAST -> last.get();
        };
    }

    private Optional<NodeId> leader(Duration waited) {
        return look.get().leader().map(NodeStatus::id);
    }

    /** Only an answer since this command began counts: a node that the previous command has cut off was heard just before. */
    private Optional<NodeId> follower(Duration waited) {
        ClusterView view = look.get();
        return view.answering().stream()
                .filter(status -> status.role().equals("follower") && !named.contains(status.id()))
                .map(NodeStatus::id)
                .filter(id -> view.lastHeardMillis(id).orElse(Long.MAX_VALUE) < waited.toMillis())
                .findFirst();
    }

    private NodeId await(Function<Duration, Optional<NodeId>> attempt, String missing) {
        long startNanos = System.nanoTime();
        while (true) {
            Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
            Optional<NodeId> found = attempt.apply(waited);
            if (found.isPresent()) {
                return found.get();
            }
            if (waited.compareTo(timeout) >= 0) {
                throw new Failure(ExitCode.UNAVAILABLE, missing);
            }
            try {
                Thread.sleep(BETWEEN_LOOKS.toMillis());
            } catch (InterruptedException e) {
                throw Failures.of(e);
            }
        }
    }
}
