package org.ftqueue.internal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.NodeId;

/**
 * How one node sees itself and its peers at one moment.
 *
 * @param clusterId      empty until the cluster is founded
 * @param state          {@code starting}, {@value #WAITING} (to be added to the cluster), {@code running}, {@code drained}
 *                       (serves no clients), {@value #LEAVING}, {@value #STALLED}, {@code electing}, {@code installing-snapshot} or {@code closed}
 * @param role           {@code leader}, {@code follower}, {@code candidate} or {@code none}
 * @param leader         whom this node believes to lead
 * @param appliedIndex   index of the last entry applied here; equals {@code committedIndex} when nothing is on the way
 * @param committedIndex index of the last entry known to be on stable storage at a majority
 * @param snapshotIndex  index of the last durable snapshot, -1 if there is none
 * @param queues         with access control, only the queues that the caller may read; {@code items} counts the items of those
 * @param pending        requests waiting in this node to be ordered
 * @param levels         {@link NodeLevels#FIRST} of a node of the first release
 */
public record NodeStatus(
        String cluster,
        Optional<UUID> clusterId,
        NodeId id,
        long pid,
        String version,
        String state,
        String role,
        long term,
        Optional<NodeId> leader,
        long appliedIndex,
        long committedIndex,
        long snapshotIndex,
        long sessions,
        long queues,
        long items,
        long pending,
        long uptimeMillis,
        List<Peer> peers,
        NodeLevels levels) {

    /** State of a node that does not belong to the cluster yet. */
    public static final String WAITING = "waiting";

    /** State of a node that is being removed. It still votes, and exits when it learns that the removal is committed. */
    public static final String LEAVING = "leaving";

    /** The state of a node that has been waiting for its disk for seconds. */
    public static final String STALLED = "stalled";

    /**
     * @param lastHeardMillis milliseconds since this node last heard it, 0 for itself, -1 if it does not know
     * @param sqs             its SQS port as {@code host:port}, by the configuration of the node that answers; empty if it has none
     */
    public record Peer(NodeId id, Endpoints endpoints, long lastHeardMillis, Optional<String> sqs) {
        /** Creates one without an SQS port. */
        public Peer(NodeId id, Endpoints endpoints, long lastHeardMillis) {
            this(id, endpoints, lastHeardMillis, Optional.empty());
        }
    }

    public NodeStatus {
        peers = List.copyOf(peers);
    }
}
