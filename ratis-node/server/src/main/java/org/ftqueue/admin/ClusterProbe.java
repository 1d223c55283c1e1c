package org.ftqueue.admin;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.connection.ClientThreads;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.tls.Admission;

/**
 * Asks the nodes of one cluster for their status, and finds the way to each. Blocking; not thread-safe.
 *
 * <p>An address that a node reports can lead nowhere from here, or to another cluster, for example through a tunnel. So only the
 * configured addresses are taken as they are. At any other, only a node of the cluster that answered first counts; and if none answers
 * there soon, a node at a configured address is asked to {@linkplain NodeAddress.Relay relay} the connection.
 */
public final class ClusterProbe {
    /** For the direct connection, where the configured address is that of a proxy. Both ways are tried from then on. */
    private static final Duration HEAD_START = Duration.ofMillis(50);

    /** A load balancer gives each connection to another node, and one of them may be stopping. */
    private static final int ATTEMPTS_THROUGH_A_PROXY = 3;

    private final List<NodeAddress> configured;
    private final Duration timeout;
    private Optional<UUID> clusterId;

    /** The answers to the last {@link #ask}. */
    private Map<NodeAddress, Optional<NodeStatus>> latest = Map.of();

    private Optional<RejectedException> refusal = Optional.empty();

    /**
     * Creates a probe without connecting.
     *
     * @param configured the addresses that the user gave, at least one
     * @param timeout    for the answer of each node
     */
    public ClusterProbe(List<NodeAddress> configured, Duration timeout) {
        this.configured = List.copyOf(configured);
        this.timeout = timeout;
        this.clusterId = configured.get(0).clusterId();
    }

    /** Returns the id of the cluster; empty until a configured node has answered that knows it. */
    public Optional<UUID> clusterId() {
        return clusterId;
    }

    /** Returns the address that a node reported, to be reached with the same credentials as the configured ones. */
    public NodeAddress reported(String hostAndPort) {
        return configured.get(0).another(hostAndPort);
    }

    /** Returns the same address, at which a node of another cluster refuses the connection. */
    public NodeAddress pinned(NodeAddress node) {
        return node.clusterId().isPresent() ? node : node.inCluster(clusterId);
    }

    /**
     * Asks at all configured addresses at the same time, and returns the answers in their order; empty where no node answered. Behind a
     * load balancer, the next connection to such an address may reach another node: {@link #reach} finds a particular one.
     */
    public Map<NodeAddress, Optional<NodeStatus>> ask() {
        Map<NodeAddress, CompletableFuture<NodeProbe.Report>> asked = new LinkedHashMap<>();
        configured.forEach(node -> asked.computeIfAbsent(node, address -> NodeProbe.report(address, timeout)));
        Map<NodeAddress, Optional<NodeStatus>> answers = new LinkedHashMap<>();
        asked.forEach((node, future) -> {
            Optional<NodeProbe.Report> report = await(future);
            clusterId = clusterId.or(() -> report.flatMap(NodeProbe.Report::clusterId));
            answers.put(node, report.map(NodeProbe.Report::status));
        });
        latest = new LinkedHashMap<>(answers);
        refusal = answers.values().stream().anyMatch(Optional::isPresent)
                ? Optional.empty()
                : asked.values().stream()
                        .flatMap(future -> refusalOf(future).stream())
                        .findFirst();
        return answers;
    }

    /** Returns why a node has refused this client, if no node has answered the last {@link #ask}. */
    public Optional<RejectedException> refusal() {
        return refusal;
    }

    private static Optional<RejectedException> refusalOf(CompletableFuture<NodeProbe.Report> future) {
        return future.handle((report, failure) -> failure instanceof RejectedException refused
                        ? Optional.of(refused)
                        : Optional.<RejectedException>empty())
                .join();
    }

    /**
     * Asks these nodes at the same time, each directly or through a relay. Call {@link #ask} first.
     *
     * @param nodes the {@linkplain #reported reported} address of each, with its id
     * @return the answers in the same order, each under an address that leads to this very node; for a node that did not answer, an
     *     empty one under its reported address
     */
    public Map<NodeAddress, Optional<NodeStatus>> reach(Map<NodeAddress, NodeId> nodes) {
        Map<NodeAddress, CompletableFuture<NodeProbe.Report>> asked = new LinkedHashMap<>();
        nodes.forEach((address, id) -> asked.put(address, reach(address, id)));
        Map<NodeAddress, Optional<NodeStatus>> answers = new LinkedHashMap<>();
        asked.forEach((address, future) -> await(future)
                .ifPresentOrElse(
                        report -> answers.put(
                                report.address().relay().isPresent() ? report.address() : address,
                                Optional.of(report.status())),
                        () -> answers.put(address, Optional.empty())));
        return answers;
    }

    private CompletableFuture<NodeProbe.Report> reach(NodeAddress address, NodeId id) {
        Optional<NodeStatus> known = statusAt(address);
        if (latest.containsKey(address) && known.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new UnavailableException(address + " did not answer the last status request"));
        }
        return known.filter(status -> status.id().equals(id))
                .map(status ->
                        CompletableFuture.completedFuture(new NodeProbe.Report(address, status.clusterId(), status)))
                .orElseGet(() -> race(pinned(address), Optional.of(id)));
    }

    /**
     * Asks the node at an address that the user named and that may be no member yet, directly or through a relay. The future fails if
     * no node answers.
     */
    CompletableFuture<NodeProbe.Report> find(NodeAddress address) {
        if (configured.contains(address)) {
            return NodeProbe.report(address, timeout);
        }
        ask();
        return race(address, Optional.empty());
    }

    /** Completes with the first answer on either way, or once both have failed with the relay's failure, unless a certificate is revoked. */
    private CompletableFuture<NodeProbe.Report> race(NodeAddress address, Optional<NodeId> id) {
        CompletableFuture<NodeProbe.Report> direct = askExactly(address, id, timeout);
        Optional<NodeAddress> entry = entry(id);
        if (entry.isEmpty()) {
            return direct;
        }
        NodeAddress relayed = pinned(address).through(entry.get(), id);
        Duration headStart = headStart(entry.get());
        int attempts = isOwnAddress(entry.get()) ? 1 : ATTEMPTS_THROUGH_A_PROXY;
        CompletableFuture<NodeProbe.Report> first = new CompletableFuture<>();
        CompletableFuture<Duration> relayTime = new CompletableFuture<>();
        direct.thenAccept(first::complete).exceptionally(failure -> {
            relayTime.complete(timeout);
            return null;
        });
        ClientThreads.next().schedule(headStart.toMillis(), () -> relayTime.complete(timeout.minus(headStart)));
        relayTime
                .thenCompose(time -> first.isDone() ? first : askRepeatedly(relayed, id, time, attempts))
                .thenAccept(first::complete)
                .exceptionally(failure -> {
                    direct.thenAccept(first::complete).exceptionally(alsoFailed -> {
                        boolean revoked = Admission.revocationIn(String.valueOf(alsoFailed.getMessage()))
                                .isPresent();
                        first.completeExceptionally(revoked ? alsoFailed : failure);
                        return null;
                    });
                    return null;
                });
        return first;
    }

    /** As {@link #askExactly}, and again after a failure while time is left. */
    private CompletableFuture<NodeProbe.Report> askRepeatedly(
            NodeAddress address, Optional<NodeId> id, Duration time, int attempts) {
        long startNanos = Clock.system().monotonicNanos();
        return askExactly(address, id, time).exceptionallyCompose(failure -> {
            Duration left = time.minusNanos(Clock.system().monotonicNanos() - startNanos);
            return attempts > 1 && left.compareTo(HEAD_START) > 0
                    ? askRepeatedly(address, id, left, attempts - 1)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    /** With an id, fails if another node answers, or one of another cluster. */
    private CompletableFuture<NodeProbe.Report> askExactly(NodeAddress address, Optional<NodeId> id, Duration time) {
        Optional<UUID> ours = clusterId;
        return NodeProbe.report(address, time).thenApply(report -> {
            boolean foreign =
                    report.clusterId().isPresent() && !report.clusterId().equals(ours);
            if (id.isPresent() && (foreign || !id.get().equals(report.status().id()))) {
                throw new UnavailableException("a node other than " + id.get() + " answers at " + address);
            }
            return report;
        });
    }

    /** Returns a configured address that answered, if possible as the wanted node, which then has nothing to relay. */
    private Optional<NodeAddress> entry(Optional<NodeId> wanted) {
        List<NodeAddress> answering = latest.keySet().stream()
                .filter(address -> statusAt(address)
                        .filter(status -> mayBeOurs(status.clusterId()))
                        .isPresent())
                .toList();
        return answering.stream()
                .filter(address -> statusAt(address).map(NodeStatus::id).equals(wanted))
                .findFirst()
                .or(() -> answering.stream().findFirst());
    }

    /** Where one node answers at its own address, the others probably do, too. */
    private Duration headStart(NodeAddress entry) {
        Duration half = timeout.dividedBy(2);
        return isOwnAddress(entry) || half.compareTo(HEAD_START) < 0 ? half : HEAD_START;
    }

    /** Returns whether a node reports this configured address, so that it is no proxy's. */
    private boolean isOwnAddress(NodeAddress entry) {
        return statusAt(entry).stream()
                .flatMap(status -> status.peers().stream())
                .anyMatch(peer -> peer.endpoints().binary().equals(entry.hostAndPort()));
    }

    private Optional<NodeStatus> statusAt(NodeAddress address) {
        return latest.getOrDefault(address, Optional.empty());
    }

    private static Optional<NodeProbe.Report> await(CompletableFuture<NodeProbe.Report> future) {
        return future.handle((report, silence) -> Optional.ofNullable(report)).join();
    }

    /** Tells whether a node with this cluster id can belong to this cluster; a node that is new has no id yet. */
    boolean mayBeOurs(Optional<UUID> id) {
        return id.isEmpty() || id.equals(clusterId);
    }
}
