package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.leader.Batch;

/**
 * Hands entries to Ratis, in process, and answers the requests of those that fail. What never reached the log of this node is
 * refused for certain; of anything else the outcome is open.
 */
final class EntrySubmission {
    private final ClientId ownClient;
    private final RaftPeerId server;
    private final RaftGroupId group;
    private final Listener listener;
    private volatile RaftClientAsynchronousProtocol log;

    /** Both are called for each entry that fails, on any thread. */
    interface Listener {
        /** Before its requests are answered. */
        void failed(Throwable cause);

        /** Afterwards. */
        void finished(Batch batch);
    }

    EntrySubmission(ClientId ownClient, RaftPeerId server, RaftGroupId group, Listener listener) {
        this.ownClient = ownClient;
        this.server = server;
        this.group = group;
        this.listener = listener;
    }

    /** From now on there is a log. */
    void open(RaftClientAsynchronousProtocol opened) {
        log = opened;
    }

    boolean isOpen() {
        return log != null;
    }

    void submit(Batch batch) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(ownClient)
                .setServerId(server)
                .setGroupId(group)
                .setCallId(batch.callId())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(batch.bytes())))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            log.submitClientRequestAsync(request).whenComplete((reply, failure) -> replied(batch, reply, failure));
        } catch (IOException | RuntimeException e) {
            failed(batch, e);
        }
    }

    /** A success was answered when the entry was applied. */
    private void replied(Batch batch, RaftClientReply reply, Throwable failure) {
        if (failure != null) {
            boolean wrapped = failure instanceof CompletionException && failure.getCause() != null;
            failed(batch, wrapped ? failure.getCause() : failure);
        } else if (!reply.isSuccess()) {
            failed(batch, reply.getException());
        }
    }

    private void failed(Batch batch, Throwable cause) {
        listener.failed(cause);
        batch.fail(outcome(batch, cause));
        listener.finished(batch);
    }

    private static Outcome outcome(Batch batch, Throwable cause) {
        if (batch.mayBeLogged()) {
            return new Outcome.Unknown("the node lost its leadership while the request was in flight ("
                    + (cause == null ? "no reason given" : cause.getClass().getSimpleName()) + ")");
        }
        return cause instanceof ResourceUnavailableException
                ? Outcome.rejected(
                        Reason.BUSY,
                        "the leader has too much data in flight to the followers; send the request again later")
                : Outcome.rejected(Reason.NO_LEADER, "this node does not lead");
    }
}
