package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.ftqueue.ordering.raft.PeerMessages;
import org.ftqueue.ordering.raft.rpc.LogPins;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.raft.rpc.RequestHeader;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;

/**
 * What a node adds to Raft's own requests, for both transports.
 *
 * @param messages answers what other nodes send with {@link PeerMessages}
 * @param forks    empty if nobody notes what the server applies
 * @param copies   the same
 */
public record PeerServices(
        Answering messages,
        SnapshotChunks chunks,
        LogPins pins,
        LogSpace space,
        StallGate gate,
        Optional<ForkGuard> forks,
        Optional<OlderCopies> copies) {
    private static final String KEY = "ftq.services";

    /** Of a server whose progress nobody watches. */
    public PeerServices(Answering messages, SnapshotChunks chunks, LogPins pins, LogSpace space) {
        this(messages, chunks, pins, space, new StallGate(), Optional.empty(), Optional.empty());
    }

    /** Answers the messages of other nodes. Called on a thread of the transport, several at once; may block. */
    @FunctionalInterface
    public interface Answering {
        /**
         * Returns the answer.
         *
         * @param header names the sender, whom TLS has proved if it is on, and the Raft group
         * @throws IOException the reason of a refusal, in one line
         */
        ByteString answer(RaftRpcRequestProto header, ByteString message) throws IOException;
    }

    /** Returns the services of a server that has no chunks. */
    public static PeerServices none() {
        return new PeerServices(
                (header, message) -> {
                    throw new IOException(RaftPeerId.valueOf(header.getReplyId()) + " takes only requests of Raft");
                },
                SnapshotChunks.NONE,
                new LogPins(),
                LogSpace.UNLIMITED);
    }

    /** Adds them to the parameters of a Raft server, which {@link RecipientCheck#parameters} has made. */
    public void addTo(Parameters parameters) {
        parameters.put(KEY, this, PeerServices.class);
    }

    public static PeerServices of(Parameters parameters) {
        return Optional.ofNullable(parameters.get(KEY, PeerServices.class)).orElseGet(PeerServices::none);
    }

    /** Answers a call that {@link RecipientCheck} has let pass. Blocks. */
    public BytesValue answer(RaftRpcRequestProto call) throws IOException {
        return BytesValue.of(messages.answer(call, RequestHeader.message(call)));
    }
}
