package org.ftqueue.internal.wire;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Label;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.ClusterChange;

/** What a client, or a node that forwards for its clients, sends to a node. */
public sealed interface ClientFrame {

    /**
     * The first frame of a connection.
     *
     * @param nodeLink  the sender is a node of the cluster that forwards for its clients
     * @param clusterId if present, the node must belong to this cluster
     * @param name      who is there, or a proof of the user's secret
     * @param key       access key of the client; empty if it has none. Not in protocol version 1
     */
    record Hello(int version, boolean nodeLink, Optional<UUID> clusterId, String name, String key)
            implements ClientFrame {
        /** Of one without a key. */
        public Hello(int version, boolean nodeLink, Optional<UUID> clusterId, String name) {
            this(version, nodeLink, clusterId, name, "");
        }

        /** Without its secret. */
        @Override
        public String toString() {
            return "Hello of version " + version;
        }
    }

    /**
     * Orders an envelope; the node computes its fingerprint.
     *
     * @param lazy the sender does not wait for the answer, so an acknowledgement may wait for the next log entry. Since 0.8.0
     */
    record Submit(long correlation, Envelope envelope, boolean lazy) implements ClientFrame {
        /** Creates the frame that every release knows. */
        public Submit(long correlation, Envelope envelope) {
            this(correlation, envelope, false);
        }
    }

    /** Orders an envelope of somebody else's client, with the fingerprint that the first node computed. Nodes only. */
    record Forward(long correlation, Envelope envelope) implements ClientFrame {}

    /** Reads the applied state of the node that receives it. */
    record StaleRead(long correlation, Machine machine, byte[] query) implements ClientFrame {}

    /**
     * Asks to be told when the queue may hold an item.
     *
     * @param afterIndex the index at which the client saw it empty
     * @param ticket     0 at first; then the ticket of the {@link NodeFrame.Ready}, to keep the place in the line
     */
    record Await(long correlation, long afterIndex, long ticket, QueueRef queue) implements ClientFrame {}

    /**
     * Asks to be told when an item leaves its queue, or a batch ends. It is checked and cancelled as an {@link Await}. Since 0.4.0.
     *
     * @param query an encoded item-status or show-batch, which the client reads after it has sent this frame
     */
    record AwaitEnd(long correlation, byte[] query) implements ClientFrame {}

    /** Ends an {@link Await}, whether or not it was answered. */
    record CancelAwait(long correlation) implements ClientFrame {}

    /** Asks for the {@link org.ftqueue.internal.queue.WaitState} of the {@link Await} with this correlation. Since 0.3.0. */
    record CheckAwait(long correlation) implements ClientFrame {}

    /**
     * Lets the node submit a take behind a push to a queue of these {@link Await}s. It is answered only if the node does. Since 0.7.0.
     *
     * @param awaits their correlations; at most 255
     */
    record Hold(long correlation, List<Long> awaits, Envelope take) implements ClientFrame {}

    /** Asks for the {@link org.ftqueue.api.RejectionDetail} in each later rejection on this connection. Since 0.4.0. */
    record WantDetails() implements ClientFrame {}

    /**
     * Asks for the messages of a login's inbox with ids above {@code afterId}, those that wait and those that come, each
     * as a {@link NodeFrame.Message}, until {@link NodeFrame.LoginEnded}.
     */
    record Watch(long correlation, LoginId login, long afterId) implements ClientFrame {}

    /** Ends a {@link Watch}. */
    record CancelWatch(long correlation) implements ClientFrame {}

    /**
     * Asks how the node sees itself and its peers.
     *
     * @param withSqs also for their SQS addresses; only of a node that knows level 3
     */
    record AskStatus(long correlation, boolean withSqs) implements ClientFrame {
        /** Creates the question that every release answers. */
        public AskStatus(long correlation) {
            this(correlation, false);
        }
    }

    /** Asks who belongs to the cluster. */
    record AskMembers(long correlation) implements ClientFrame {}

    /** Asks how full heap and disk are. Only for a node whose newest level is at least 4. */
    record AskSpace(long correlation) implements ClientFrame {}

    /** Asks how fast the disk is. Only for a node whose newest level is at least 5. */
    record AskDisk(long correlation) implements ClientFrame {}

    /** Asks which transport the node uses for Raft. Nodes know it from 0.6.0 on. */
    record AskTransport(long correlation) implements ClientFrame {}

    /** Asks how far the clocks of the members are from the cluster's time of day. Nodes know it from 0.6.0 on. */
    record AskClocks(long correlation) implements ClientFrame {}

    /** Asks for the index and the term of the last entry in the node's log. Nodes know it from 0.9.0 on. */
    record AskLogEnd(long correlation) implements ClientFrame {}

    /** Asks for the workers that are connected to the node, of one queue or of all. Nodes know it from 0.9.0 on. */
    record AskWorkers(long correlation, Optional<Label> queue) implements ClientFrame {}

    /** Asks when the node last served a complete backup. Nodes know it from 0.10.0 on. */
    record AskBackups(long correlation) implements ClientFrame {}

    /** Asks the node to change something about the cluster. */
    record Change(long correlation, ClusterChange change) implements ClientFrame {}

    /** Asks for the digests that the node took at this index. */
    record AskDigest(long correlation, long index) implements ClientFrame {}

    /**
     * Asks the node to copy its whole state, as it is at this index or later, for this connection to read; asked again,
     * how far that has got.
     */
    record AskCopy(long correlation, long index) implements ClientFrame {}

    /** Reads the next part of the copy, from this byte on. */
    record ReadCopy(long correlation, long offset) implements ClientFrame {}

    /** Asks the node to connect to the binary port of another node, and from its answer on to copy all bytes between the two. */
    record Relay(long correlation, HostAndPort address) implements ClientFrame {}
}
