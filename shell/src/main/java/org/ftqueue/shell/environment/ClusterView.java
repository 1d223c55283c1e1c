package org.ftqueue.shell.environment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.admin.ClusterProbe;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeStatus;

/**
 * The nodes of a cluster as they answered, one by one, at about one moment. Not a consistent cut.
 *
 * @param members every node that is known, in order of ids; those without an id last
 * @param electionTimeout the longest election timeout of the nodes
 * @param refusal why a node has refused this user or certificate; empty if any configured node has answered
 */
public record ClusterView(List<Member> members, Duration electionTimeout, Optional<String> refusal) {
    /** @param status empty if the node did not answer in time */
    public record Member(
            Optional<NodeId> id, Optional<Endpoints> endpoints, NodeAddress address, Optional<NodeStatus> status) {
        /** Its id, or the address under which it was asked while its id is not known. */
        public String name() {
            return id.map(NodeId::value).orElse(address.toString());
        }

        private boolean isAtOwnAddress() {
            return endpoints.map(Endpoints::binary).equals(Optional.of(address.hostAndPort()));
        }
    }

    public ClusterView {
        members = List.copyOf(members);
    }

    /** Creates the view of a cluster that refuses nobody. */
    public ClusterView(List<Member> members, Duration electionTimeout) {
        this(members, electionTimeout, Optional.empty());
    }

    /** Creates the view of a cluster with the default election timeouts. */
    public ClusterView(List<Member> members) {
        this(members, electionTimeout(Optional.empty()));
    }

    /** Returns the longest election timeout in the cluster's file; the default if only addresses are known. */
    public static Duration electionTimeout(Optional<ClusterConfig> config) {
        return Duration.ofMillis(
                config.map(ClusterConfig::raft).orElse(RaftConfig.DEFAULT).electionTimeoutMaxMillis());
    }

    /** Asks all nodes at the same time; those that the choice does not name are learned from those that it does. */
    public static ClusterView of(ClusterChoice choice, Duration timeout) {
        ClusterProbe probe = new ClusterProbe(choice.nodes(), timeout);
        Map<NodeAddress, Optional<NodeStatus>> answers = probe.ask();
        Map<NodeAddress, NodeStatus.Peer> known = new HashMap<>();
        Map<NodeAddress, NodeId> next = new LinkedHashMap<>();
        do {
            probe.reach(next).forEach(answers::putIfAbsent);
            next.clear();
            for (Optional<NodeStatus> answer : answers.values()) {
                for (NodeStatus.Peer peer : answer.map(NodeStatus::peers).orElse(List.of())) {
                    NodeAddress address = probe.reported(peer.endpoints().binary());
                    if (known.put(address, peer) == null) {
                        next.put(address, peer.id());
                    }
                }
            }
        } while (!next.isEmpty());
        Optional<NodeStatus> informed = bestInformed(answers.values());
        if (informed.isPresent()) {
            // Who was removed may still answer, and still be known to somebody who was away.
            known.clear();
            informed.get()
                    .peers()
                    .forEach(peer -> known.put(probe.reported(peer.endpoints().binary()), peer));
            Set<NodeId> members =
                    known.values().stream().map(NodeStatus.Peer::id).collect(Collectors.toSet());
            answers.values()
                    .removeIf(answer ->
                            answer.isPresent() && !members.contains(answer.get().id()));
        } else {
            choice.config()
                    .ifPresent(config -> config.nodes()
                            .forEach(node -> known.putIfAbsent(
                                    probe.reported(node.binaryAddress()),
                                    new NodeStatus.Peer(node.id(), node.endpoints(), -1))));
        }
        return new ClusterView(
                members(answers, known, probe),
                electionTimeout(choice.config()),
                probe.refusal().map(Throwable::getMessage));
    }

    /** Whose word counts on who belongs to the cluster. */
    private static Optional<NodeStatus> bestInformed(Collection<Optional<NodeStatus>> answers) {
        return answers.stream()
                .flatMap(Optional::stream)
                .filter(status -> !status.peers().isEmpty() && !status.state().equals(NodeStatus.WAITING))
                .max(Comparator.comparing(NodeStatus::term)
                        .thenComparing(status -> status.role().equals("leader"))
                        .thenComparing(NodeStatus::appliedIndex));
    }

    private static List<Member> members(
            Map<NodeAddress, Optional<NodeStatus>> answers,
            Map<NodeAddress, NodeStatus.Peer> known,
            ClusterProbe probe) {
        Map<NodeId, Member> byId = new HashMap<>();
        List<Member> nameless = new ArrayList<>();
        answers.forEach((address, status) -> {
            Optional<NodeStatus.Peer> peer = Optional.ofNullable(known.get(address));
            Optional<NodeId> id = status.map(NodeStatus::id).or(() -> peer.map(NodeStatus.Peer::id));
            Optional<Endpoints> endpoints = id.flatMap(name -> known.values().stream()
                    .filter(candidate -> candidate.id().equals(name))
                    .map(NodeStatus.Peer::endpoints)
                    .findFirst());
            NodeAddress pinned = status.flatMap(NodeStatus::clusterId)
                    .map(cluster -> address.inCluster(Optional.of(cluster)))
                    .orElseGet(() -> probe.pinned(address));
            Member member = new Member(id, endpoints, pinned, status);
            if (id.isEmpty()) {
                nameless.add(member);
            } else {
                // Two addresses of one node are one row: the one that answers, and its own before a load balancer's.
                byId.merge(
                        id.get(),
                        member,
                        (a, b) -> a.status().isEmpty() || (b.status().isPresent() && b.isAtOwnAddress()) ? b : a);
            }
        });
        List<Member> members = new ArrayList<>(byId.values());
        members.sort(Comparator.comparing(member -> member.id().orElseThrow()));
        // Once one node answered, the members are known; other addresses of the same nodes are no members.
        if (answers.values().stream().noneMatch(Optional::isPresent)) {
            members.addAll(nameless);
        }
        return members;
    }

    /** Returns the SQS address of a node: by its own configuration if it answers, otherwise by that of another node. */
    public Optional<String> sqsAddress(NodeId id) {
        return status(id)
                .map(Stream::of)
                .orElseGet(() -> members.stream().flatMap(member -> member.status().stream()))
                .flatMap(status -> status.peers().stream())
                .filter(peer -> peer.id().equals(id))
                .flatMap(peer -> peer.sqs().stream())
                .findFirst();
    }

    /** The same nodes, none of which answers. */
    public ClusterView silent() {
        return new ClusterView(
                members.stream()
                        .map(member -> new Member(member.id(), member.endpoints(), member.address(), Optional.empty()))
                        .toList(),
                electionTimeout);
    }

    public List<NodeStatus> answering() {
        return members.stream().flatMap(member -> member.status().stream()).toList();
    }

    /** Returns the address at which a node has given this answer. */
    public NodeAddress addressOf(NodeStatus answer) {
        return members.stream()
                .filter(member -> member.id().equals(Optional.of(answer.id())))
                .findFirst()
                .orElseThrow()
                .address();
    }

    /**
     * Sends a further question to all answering nodes at once. Blocks until each question has completed.
     *
     * @return the answers by the name of the node, in the order of the members; it lacks a node whose question has failed
     */
    public <T> Map<String, T> ask(Function<NodeAddress, CompletableFuture<T>> question) {
        Map<String, CompletableFuture<Optional<T>>> asked = new LinkedHashMap<>();
        for (NodeStatus node : answering()) {
            asked.put(
                    node.id().value(),
                    question.apply(addressOf(node)).handle((answer, failure) -> Optional.ofNullable(answer)));
        }
        Map<String, T> answers = new LinkedHashMap<>();
        asked.forEach((node, future) -> future.join().ifPresent(answer -> answers.put(node, answer)));
        return answers;
    }

    /** Those that do not answer, each as {@code n2 (127.0.0.1:7202)}, or its address alone while no id is known. */
    public List<String> notAnswering() {
        return members.stream()
                .filter(member -> member.status().isEmpty())
                .map(member -> {
                    String address = member.address().toString();
                    return member.id().map(id -> id + " (" + address + ")").orElse(address);
                })
                .toList();
    }

    /** {@code 2 of 5 nodes answer}. */
    public String countOfAnswering() {
        return answering().size() + " of " + members.size() + " nodes answer";
    }

    public Optional<String> name() {
        return answering().stream().map(NodeStatus::cluster).findFirst();
    }

    /** Empty until a node answers that knows it. */
    public Optional<UUID> clusterId() {
        return answering().stream()
                .flatMap(status -> status.clusterId().stream())
                .findFirst();
    }

    /** The node that leads: of several that think so, the one in the latest term. */
    public Optional<NodeStatus> leader() {
        return answering().stream()
                .filter(status -> status.role().equals("leader"))
                .max(Comparator.comparingLong(NodeStatus::term));
    }

    /** The node that has applied most. */
    public Optional<NodeStatus> furthest() {
        return answering().stream().max(Comparator.comparingLong(NodeStatus::appliedIndex));
    }

    /** Returns the highest index that an answering node knows to be committed; 0 if no node answers. */
    public long committedIndex() {
        return answering().stream().mapToLong(NodeStatus::committedIndex).max().orElse(0);
    }

    /** Who knows most about the queues: the leader if there is one, or else the node that has applied most. */
    public Optional<NodeStatus> leaderOrFurthest() {
        return leader().or(this::furthest);
    }

    /** Empty if that node does not answer. */
    public Optional<NodeStatus> status(NodeId id) {
        return answering().stream().filter(status -> status.id().equals(id)).findFirst();
    }

    public boolean majorityAnswers() {
        return answering().size() > members.size() / 2;
    }

    /** How long ago the leader heard the node. */
    public OptionalLong lastHeardMillis(NodeId id) {
        return leader().stream()
                .flatMap(status -> status.peers().stream())
                .filter(peer -> peer.id().equals(id) && peer.lastHeardMillis() >= 0)
                .mapToLong(NodeStatus.Peer::lastHeardMillis)
                .findFirst();
    }
}
