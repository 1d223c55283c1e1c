package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.ftqueue.observe.EventLog;

/**
 * Refuses requests that are meant for another node, or come from one of another cluster, over both transports.
 *
 * <p>A node that replaces one whose disk was lost may stand where that stood, and until it has taken its place the leader sends
 * to both. And the Raft group follows from the name of a cluster, so two clusters of one name could take each other's entries.
 * Ratis looks at neither. A node that has never been in a cluster does not know its id yet, and is served. Thread-safe.
 */
public final class RecipientCheck {
    private static final String KEY = "ftq.addressee";

    private final RaftPeerId self;
    private final Supplier<Optional<UUID>> clusterId;
    private final Supplier<Optional<UUID>> signature;
    private final EventLog events;
    private final Participants participants = new Participants();
    private final AtomicBoolean strangerNamed = new AtomicBoolean();

    /**
     * @param clusterId of the cluster that this node belongs to, once that is certain; asked for each request
     * @param signature the same, or what this node's log says before it is certain. A leader with another id is right then, and
     *                  to be followed; but whoever knows better must not follow this node
     * @param events    told once when a node of another cluster calls
     */
    public RecipientCheck(
            RaftPeerId self, Supplier<Optional<UUID>> clusterId, Supplier<Optional<UUID>> signature, EventLog events) {
        this.self = self;
        this.clusterId = clusterId;
        this.signature = signature;
        this.events = events;
    }

    /** For a Raft server that checks with this whom it answers. */
    public Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(KEY, this, RecipientCheck.class);
        return parameters;
    }

    public static RecipientCheck of(Parameters parameters) {
        return parameters.getNonNull(KEY, RecipientCheck.class);
    }

    /** Returns the nodes that have taken part. Each caller that passes this check is among them. */
    public Participants participants() {
        return participants;
    }

    public EventLog events() {
        return events;
    }

    /** A request of this node as it is to be sent. */
    public <M extends Message> M signed(M request) {
        return signature
                .get()
                .map(id -> RequestHeader.withClusterId(request, id))
                .orElse(request);
    }

    /**
     * Returns the request if this node takes part in what it asks for.
     *
     * @throws IOException that says why not
     */
    public <M> M requireMeant(M request) throws IOException {
        Optional<RaftRpcRequestProto> header = RequestHeader.of(request);
        if (header.isPresent()) {
            requireMeant(header.get());
        }
        return request;
    }

    private void requireMeant(RaftRpcRequestProto header) throws IOException {
        if (!self.toByteString().equals(header.getReplyId())) {
            throw new IOException("this is " + self);
        }
        Optional<UUID> ours = clusterId.get();
        Optional<UUID> theirs = RequestHeader.clusterId(header);
        if (ours.isPresent() && theirs.isPresent() && !ours.equals(theirs)) {
            String why = "node " + self + " belongs to cluster " + ours.get() + ", and "
                    + RaftPeerId.valueOf(header.getRequestorId()) + " to another one, " + theirs.get();
            if (!strangerNamed.getAndSet(true)) {
                events.notice(why
                        + ", so they do not replicate to each other. Move the data directory of the node that is in the wrong"
                        + " cluster aside, and start that node on an empty directory with --join");
            }
            throw new IOException(why);
        }
        participants.add(header.getRequestorId());
    }
}
