package org.ftqueue.shell.targets;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.health.Availability;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;

/** The answers of a Raft cluster's nodes. */
public record RaftView(ClusterView nodes) implements TargetView {
    @Override
    public Optional<String> name() {
        return nodes.name();
    }

    @Override
    public boolean answers() {
        return !nodes.answering().isEmpty();
    }

    @Override
    public String state() {
        Availability availability = Health.of(nodes).availability();
        return availability == Availability.LED ? "running" : availability.words();
    }

    @Override
    public long progress() {
        return nodes.furthest().map(NodeStatus::appliedIndex).orElse(-1L);
    }

    @Override
    public boolean needsAllMembers() {
        return false;
    }

    @Override
    public Optional<String> causeOf(Failure failure, Optional<NodeId> only) {
        return only.flatMap(this::cutOff).or(() -> missingNodes(failure));
    }

    private Optional<String> cutOff(NodeId node) {
        boolean knowsNoLeader = Health.of(nodes).cutOff().contains(node.value())
                && nodes.status(node).flatMap(NodeStatus::leader).isEmpty();
        return nodes.leader()
                .filter(leader -> knowsNoLeader)
                .map(leader -> node + " knows no leader: it does not hear " + leader.id() + ", which leads the others");
    }

    private Optional<String> missingNodes(Failure failure) {
        String silent = String.join(", ", nodes.notAnswering());
        // Other failures name the nodes already.
        if (!answers() && failure.getCause() instanceof OutcomeUnknownException) {
            return Optional.of("no node answers: " + silent);
        }
        int needed = nodes.members().size() / 2 + 1;
        return Health.of(nodes).availability() == Availability.NO_QUORUM
                ? Optional.of("no quorum: " + nodes.countOfAnswering() + ", " + needed + " are needed; not answering: "
                        + silent)
                : Optional.empty();
    }

    @Override
    public List<Copy> copies(Invocation shell) {
        return nodes.members().stream()
                .map(node -> new Copy(
                        node.id().map(NodeId::value),
                        node.status().isPresent(),
                        index -> NodeProbe.digest(node.address(), index, Invocation.NODE_PATIENCE)
                                .thenApply(Optional::of)))
                .toList();
    }

    @Override
    public LocalCluster processesIn(Path directory) throws IOException {
        return LocalCluster.open(LocalDirectory.at(directory));
    }
}
