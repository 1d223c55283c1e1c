package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.LinkFault;
import org.ftqueue.shell.command.cluster.NodeTable;
import org.ftqueue.shell.command.cluster.StatusRemarks;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.NodeRoles;
import org.ftqueue.shell.invocation.ShellState;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.shell.local.LocalLinks.Link;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.targets.NetworkTarget;

/** A Raft cluster of this machine as a target. In addition to the faults of every target, its links can be cut and slowed. */
public record ClusterTarget(LocalCluster cluster) implements NetworkTarget<NodeId> {
    @Override
    public LocalCluster processes() {
        return cluster;
    }

    /** Returns the links between the nodes. Reads the cluster's file. */
    public LocalLinks links() {
        return LocalLinks.in(cluster.directory());
    }

    @Override
    public boolean allowsNetworkFaults() {
        return links().canBeDisturbed();
    }

    @Override
    public boolean hasNetworkFaults() throws IOException {
        return !links().faults().isEmpty();
    }

    @Override
    public NodeId member(String word, Invocation shell) {
        return members(List.of(NodeName.parse(word)), shell).get(0);
    }

    /** Returns the node of each name, in their order. Each further {@code follower} is another node. */
    public List<NodeId> members(List<NodeName> names, Invocation shell) {
        NodeRoles roles = NodeRoles.of(shell, cluster, names);
        List<NodeId> ids = names.stream().map(roles::find).toList();
        for (NodeId id : ids) {
            if (!cluster.ids().contains(id)) {
                String known = cluster.ids().stream().map(NodeId::value).collect(Collectors.joining(", "));
                throw Failure.usage("there is no node " + id + " in this cluster; there are " + known);
            }
        }
        return ids;
    }

    @Override
    public void printStatus(Invocation shell) throws IOException {
        ClusterView view = cluster.view();
        shell.print(NodeTable.of(cluster, view));
        StatusRemarks.transport(view, shell);
        StatusRemarks.cutOff(Health.of(view), shell.output());
        StandingFaults.remark(cluster, shell);
    }

    @Override
    public String howToStart(NodeId id) {
        return "'ftq local restart " + id + "' starts it";
    }

    @Override
    public Restarted restart(NodeId id, Invocation shell) throws IOException, InterruptedException {
        shell.state().beforeFault(Fault.of(Fault.Kind.DOWN, "restart", id.value()));
        Process process = cluster.restart(id, shell.environment());
        shell.state().repaired(Fault.Kind.DOWN, List.of(id.value()));
        boolean cutOff = links().isolated().contains(id);
        Optional<NodeStatus> status = cutOff ? Optional.empty() : Optional.of(cluster.awaitCaughtUp(id, process));
        return new Restarted(
                Result.one(
                        Field.everywhere("id", id),
                        Field.notPlain("pid", process.pid()),
                        Field.notPlain("role", status.map(NodeStatus::role)),
                        Field.notPlain("appliedIndex", status.map(NodeStatus::appliedIndex))),
                cutOff
                        ? Optional.of(id + " is cut off and cannot catch up; 'ftq local heal' restores its links")
                        : Optional.empty());
    }

    /** Also heals all links. */
    @Override
    public List<NodeId> stop(ShellState state) throws IOException, InterruptedException {
        List<NodeId> stopped = NetworkTarget.super.stop(state);
        heal(link -> true, state);
        healPrograms(state);
        return stopped;
    }

    /** Ends the isolation of all programs, also of those of other shells. */
    public void healPrograms(ShellState state) throws IOException, InterruptedException {
        new IsolatedPrograms(cluster.directory()).remove(mark -> true);
        state.repaired(Fault.Kind.NETWORK, state.programs().names());
    }

    /** Cuts or slows one link. */
    public void disturb(Link link, LinkFault fault, ShellState state) throws IOException, InterruptedException {
        String text = "link " + link.one() + " " + link.other() + " " + LocalLinkCommands.state(fault);
        state.beforeFault(new Fault(Fault.Kind.NETWORK, List.of(name(link)), text));
        links().set(Set.of(link), fault);
    }

    /** Cuts all links between these nodes and the others, and returns those links. */
    public List<Link> isolate(List<NodeId> nodes, ShellState state) throws IOException, InterruptedException {
        String names = nodes.stream().map(NodeId::value).collect(Collectors.joining(" "));
        List<Link> between = nodes.stream()
                .flatMap(inside -> cluster.ids().stream()
                        .filter(node -> !nodes.contains(node))
                        .map(outside -> Link.between(inside, outside)))
                .toList();
        if (between.isEmpty()) {
            throw Failure.usage("there is no other node to cut off from " + names);
        }
        state.beforeFault(new Fault(Fault.Kind.NETWORK, cluster.names(nodes), "isolate " + names));
        links().set(between, LinkFault.CUT);
        state.hit(new ShellState.Victim(
                cluster.root(), nodes.get(nodes.size() - 1).value()));
        return between;
    }

    /** Restores normal traffic on the chosen links. The isolation of a node is repaired when none of its links is cut. */
    public void heal(Predicate<Link> chosen, ShellState state) throws IOException, InterruptedException {
        LocalLinks links = links();
        List<Link> healed = links.all().keySet().stream().filter(chosen).toList();
        links.set(healed, LinkFault.NONE);
        Map<Link, LinkFault> left = links.faults();
        Stream<String> connected = cluster.ids().stream()
                .filter(node -> left.entrySet().stream()
                        .noneMatch(
                                link -> link.getValue().cut() && link.getKey().joins(node)))
                .map(NodeId::value);
        state.repaired(
                Fault.Kind.NETWORK,
                Stream.concat(connected, healed.stream().map(ClusterTarget::name))
                        .toList());
    }

    private static String name(Link link) {
        return link.one() + "–" + link.other();
    }
}
