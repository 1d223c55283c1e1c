package org.ftqueue.observe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.NodeStatus;

/**
 * Whether a node should be restarted, and whether it should be sent requests.
 *
 * @param live  fails if only a new process can help; never because of other nodes
 * @param ready fails while requests to this node would wait or be turned away
 * @param room  fails while there is little room. That does not make a node unready: what takes away is how room is made
 * @param backlog only checks that fail: of chunks and of the queues that wait for them. The node serves all else, and stays ready
 */
public record Health(List<Check> live, List<Check> ready, Check room, List<Check> backlog) {
    /** A follower that applies one entry after the other is a few behind; this many means that it catches up. */
    public static final long FEW_ENTRIES = 1_000;

    private static final String QUEUES = "queues";

    public Health {
        live = List.copyOf(live);
        ready = List.copyOf(ready);
        backlog = List.copyOf(backlog);
    }

    /** Of a node that lacks no chunk. */
    public Health(List<Check> live, List<Check> ready, Check room) {
        this(live, ready, room, List.of());
    }

    /**
     * One thing that was looked at.
     *
     * @param failure one line that says what is wrong; empty if nothing is
     */
    public record Check(String name, Optional<String> failure) {

        static Check of(String name, boolean passed, String failure) {
            return new Check(name, passed ? Optional.empty() : Optional.of(failure));
        }

        public boolean passed() {
            return failure.isEmpty();
        }
    }

    /** @param patience a node that was not heard for longer is taken for lost */
    public static Health of(NodeState nodeState, Duration patience) {
        Check raft = raft(nodeState.status());
        List<Check> ready = new ArrayList<>(
                List.of(raft, started(nodeState.status()), leader(nodeState, patience), applied(nodeState)));
        if (nodeState.progress().failure().isPresent()) {
            ready.add(new Check("progress", nodeState.progress().failure()));
        }
        return new Health(
                List.of(raft),
                ready,
                new Check("room", nodeState.shortage()),
                Stream.of(chunks(nodeState.chunks()), queues(nodeState.backlog()))
                        .filter(check -> !check.passed())
                        .toList());
    }

    /** Returns this with a first check of readiness that fails with this line, if there is one. */
    public Health waitingFor(Optional<String> founders) {
        return founders.isEmpty()
                ? this
                : new Health(
                        live,
                        Stream.concat(Stream.of(new Check("cluster", founders)), ready.stream())
                                .toList(),
                        room,
                        backlog);
    }

    private static Check chunks(ChunkFigures chunks) {
        return Check.of(
                "chunks",
                chunks.missing() == 0,
                "damaged or missing here, and requested from the other nodes: "
                        + some(chunks.someMissing(), ", ", chunks.missing()));
    }

    private static Check queues(BacklogFigures backlog) {
        return Check.of(
                QUEUES, backlog.stalledQueues() == 0, some(backlog.someStalled(), "; ", backlog.stalledQueues()));
    }

    /** Returns the line of a failed check for a caller who may see no queue. */
    public static String withoutQueues(Check failed) {
        return failed.name().equals(QUEUES)
                ? "a queue waits for a chunk that no node has; 'ftq doctor' names it"
                : failed.failure().orElseThrow();
    }

    private static String some(List<String> named, String separator, int all) {
        return String.join(separator, named)
                + (all > named.size() ? separator + "and " + (all - named.size()) + " more" : "");
    }

    public static boolean passed(List<Check> checks) {
        return checks.stream().allMatch(Check::passed);
    }

    /** Raft can close itself while the process and the server around it live on. */
    private static Check raft(NodeStatus status) {
        return Check.of("raft", !status.state().equals("closed"), "Raft is closed on this node; restart the process");
    }

    private static Check started(NodeStatus status) {
        return switch (status.state()) {
            case "starting" -> Check.of("started", false, "the node is starting");
            case "installing-snapshot" -> Check.of("started", false, "the node is installing a snapshot of its leader");
            case NodeStatus.WAITING -> Check.of("started", false, "the node waits to be added to the cluster");
            case NodeStatus.LEAVING -> Check.of("started", false, "the node is being removed from the cluster");
            case "drained" -> Check.of("started", false, "the node is about to stop and serves no clients");
            default -> Check.of("started", true, "");
        };
    }

    private static Check leader(NodeState nodeState, Duration patience) {
        NodeStatus status = nodeState.status();
        if (status.leader().isEmpty()) {
            return Check.of(
                    "leader",
                    false,
                    "no leader is known in term " + status.term() + ": no quorum, or an election is in progress");
        }
        if (!status.leader().get().equals(status.id())) {
            return follows(status, status.leader().get(), patience.toMillis());
        }
        Check majority = majority(status, patience.toMillis());
        return majority.passed() ? orders(nodeState) : majority;
    }

    /** A leader that has just been elected does not yet, one that hands over does not any more. */
    private static Check orders(NodeState nodeState) {
        return Check.of(
                "leader",
                nodeState.accepting(),
                "this node leads, but accepts no requests while it takes over or transfers the leadership");
    }

    private static Check majority(NodeStatus status, long patienceMillis) {
        long heard = status.peers().stream()
                .filter(peer -> heardWithin(peer.lastHeardMillis(), patienceMillis))
                .count();
        int nodes = status.peers().size();
        return Check.of(
                "leader",
                2 * heard > nodes,
                "this node leads, but in the last " + patienceMillis + " ms it heard from only " + heard + " of "
                        + nodes + " nodes, itself included");
    }

    private static Check follows(NodeStatus status, NodeId leader, long patienceMillis) {
        long millis = status.peers().stream()
                .filter(peer -> peer.id().equals(leader))
                .mapToLong(NodeStatus.Peer::lastHeardMillis)
                .findFirst()
                .orElse(-1);
        String failure = millis < 0
                ? "the leader " + leader + " has not been heard from yet"
                : "the leader " + leader + " was last heard " + millis + " ms ago, more than " + patienceMillis;
        return Check.of("leader", heardWithin(millis, patienceMillis), failure);
    }

    private static boolean heardWithin(long millis, long patienceMillis) {
        return millis >= 0 && millis <= patienceMillis;
    }

    private static Check applied(NodeState nodeState) {
        long behind =
                nodeState.raft().knownCommittedIndex() - nodeState.status().appliedIndex();
        return Check.of(
                "applied",
                behind <= FEW_ENTRIES,
                "applied through entry " + nodeState.status().appliedIndex() + ", " + behind
                        + " entries behind what is committed");
    }
}
