package org.ftqueue.shell.environment;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;

/** Clusters of three nodes as they could answer. */
public final class Views {
    static final UUID CLUSTER = new UUID(1, 2);

    private Views() {}

    public static ClusterView of(ClusterView.Member... members) {
        return new ClusterView(List.of(members));
    }

    /** n1 leads in term 7, and all is well. */
    public static ClusterView healthy() {
        return of(
                member(Node.of(1).leads().hears(0, 12, 8)),
                member(Node.of(2).hears(5, 0, -1)),
                member(Node.of(3).hears(6, -1, 0)));
    }

    private static Endpoints endpoints(int number) {
        return new Endpoints(
                "127.0.0.1:710" + number,
                "127.0.0.1:720" + number,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public static ClusterView.Member member(Node node) {
        return new ClusterView.Member(
                Optional.of(id(node.number)),
                Optional.of(endpoints(node.number)),
                new NodeAddress("127.0.0.1", 7200 + node.number),
                Optional.of(node.status()));
    }

    public static ClusterView.Member dead(int number) {
        return new ClusterView.Member(
                Optional.of(id(number)),
                Optional.of(endpoints(number)),
                new NodeAddress("127.0.0.1", 7200 + number),
                Optional.empty());
    }

    public static NodeId id(int number) {
        return NodeId.parse(Integer.toString(number));
    }

    /** A node in term 7 that follows n1 and has applied all 100 entries, unless something else is said. */
    public static final class Node {
        private final int number;
        private Optional<UUID> clusterId = Optional.of(CLUSTER);
        private String version = "0.1.0";
        private String state = "running";
        private String role = "follower";
        private long term = 7;
        private Optional<NodeId> leader = Optional.of(id(1));
        private long applied = 100;
        private long pid;
        private int pending;
        private int sessions;
        private NodeLevels levels = NodeLevels.FIRST;
        private long[] heard = {1, 1, 1};

        private Node(int number) {
            this.number = number;
            this.pid = 4_000 + number;
        }

        public static Node of(int number) {
            return new Node(number);
        }

        public Node leads() {
            role = "leader";
            leader = Optional.of(id(number));
            return this;
        }

        public Node follows(String other) {
            leader = Optional.of(NodeId.parse(other));
            return this;
        }

        /** @param millis since it heard n1, n2 and n3; negative for never */
        public Node hears(long... millis) {
            heard = millis;
            return this;
        }

        public Node candidate() {
            state = "electing";
            role = "candidate";
            leader = Optional.empty();
            return this;
        }

        public Node inTerm(long newTerm) {
            term = newTerm;
            return this;
        }

        public Node applied(long index) {
            applied = index;
            return this;
        }

        public Node pid(long newPid) {
            pid = newPid;
            return this;
        }

        public Node pending(int requests) {
            pending = requests;
            return this;
        }

        public Node sessions(int open) {
            sessions = open;
            return this;
        }

        public Node levels(NodeLevels newLevels) {
            levels = newLevels;
            return this;
        }

        public Node version(String newVersion) {
            version = newVersion;
            return this;
        }

        public Node clusterId(Optional<UUID> newId) {
            clusterId = newId;
            return this;
        }

        public Node state(String newState) {
            state = newState;
            return this;
        }

        NodeStatus status() {
            List<NodeStatus.Peer> peers = IntStream.rangeClosed(1, heard.length)
                    .mapToObj(peer -> new NodeStatus.Peer(id(peer), endpoints(peer), heard[peer - 1]))
                    .toList();
            return new NodeStatus(
                    "demo",
                    clusterId,
                    id(number),
                    pid,
                    version,
                    state,
                    role,
                    term,
                    leader,
                    applied,
                    100,
                    -1,
                    sessions,
                    2,
                    40,
                    pending,
                    60_000,
                    peers,
                    levels);
        }
    }
}
