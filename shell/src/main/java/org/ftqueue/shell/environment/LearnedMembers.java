package org.ftqueue.shell.environment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;

/**
 * The members of a cluster, for a remembered context. Behind a load balancer or a tunnel, their addresses lead nowhere from this machine,
 * or to another cluster. So the context uses them only if a node of this cluster has answered at one of them.
 *
 * @param members the addresses that the cluster reports, with the identity of the context; at least one
 */
public record LearnedMembers(UUID clusterId, List<NodeAddress> members) {
    /** A member that takes longer counts as unreachable. A command waits so long at most, once for each change of the members. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Returns what the view tells; empty unless the nodes of exactly one cluster have answered. */
    public static Optional<LearnedMembers> of(ClusterView view) {
        List<UUID> ids = view.answering().stream()
                .flatMap(status -> status.clusterId().stream())
                .distinct()
                .toList();
        List<NodeAddress> members = view.members().stream()
                .flatMap(member -> member.endpoints().stream()
                        .map(endpoints -> member.address().another(endpoints.binary())))
                .toList();
        return ids.size() == 1 && !members.isEmpty()
                ? Optional.of(new LearnedMembers(ids.get(0), members))
                : Optional.empty();
    }

    /** Returns what a client has heard; empty if that is nothing yet. */
    static Optional<LearnedMembers> of(List<NodeAddress> reported) {
        return reported.stream()
                .findFirst()
                .flatMap(NodeAddress::clusterId)
                .map(id -> new LearnedMembers(id, reported));
    }

    /** Stores them, if the choice came from a remembered context that has other members. Blocks then. */
    public void tell(ClusterChoice choice, KnownContexts contexts) {
        try {
            choice.context()
                    .filter(used -> used.name().isPresent() && !areIn(used))
                    // Another command may have changed or replaced it since the choice.
                    .filter(used ->
                            contexts.read(used.name().orElseThrow()).text().equals(used.text()))
                    .ifPresent(used -> contexts.update(used, addedTo(used)));
        } catch (Failure goneOrReadOnly) {
            // The context works as it did, and the command has succeeded.
        }
    }

    private boolean areIn(ContextFile context) {
        return isOfThisCluster(context) && context.get(ContextFile.Key.MEMBERS).equals(Optional.of(text()));
    }

    private boolean isOfThisCluster(ContextFile context) {
        return context.get(ContextFile.Key.CLUSTER_ID).equals(Optional.of(clusterId.toString()));
    }

    private String text() {
        return members.stream().map(NodeAddress::toString).sorted().collect(Collectors.joining(", "));
    }

    /** Returns the context with these members, and without the addresses of members that have left. Blocks on the network. */
    public ContextFile addedTo(ContextFile context) {
        boolean reachable = isOneReachable();
        List<NodeAddress> now = NodeAddress.parseList(text());
        List<NodeAddress> given = new ArrayList<>(context.addresses(ContextFile.Key.ADDRESSES));
        if (reachable && isOfThisCluster(context)) {
            List<NodeAddress> before = context.addresses(ContextFile.Key.REACHABLE);
            given.removeIf(address -> before.contains(address) && !now.contains(address));
        }
        return context.with(ContextFile.Key.ADDRESSES, NodeAddress.join(given.isEmpty() ? now : given))
                .with(ContextFile.Key.CLUSTER_ID, clusterId.toString())
                .with(ContextFile.Key.MEMBERS, text())
                .with(ContextFile.Key.REACHABLE, reachable ? text() : "");
    }

    private boolean isOneReachable() {
        Optional<UUID> id = Optional.of(clusterId);
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CompletableFuture<?>[] probes = members.stream()
                .map(member -> NodeProbe.status(member.inCluster(id), TIMEOUT)
                        .thenApply(status -> status.clusterId().equals(id) && result.complete(true)))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(probes)
                .handle((all, silence) -> result.getNow(false))
                .applyToEither(result, reached -> reached)
                .join();
    }
}
