package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.ftqueue.ordering.raft.PeerMessages;
import org.ftqueue.ordering.raft.guard.ForkGuard;

/**
 * What every request from node to node begins with: who sends it, to whom, and in which Raft group. The id of the cluster is
 * one field more, which Ratis does not know and passes on unread.
 */
public final class RequestHeader {
    private static final int CLUSTER_ID = 1_001;
    private static final int CLUSTER_ID_BYTES = 16;

    /** A header with this field is a whole request: one of the {@link PeerMessages}. */
    private static final int MESSAGE = 1_002;

    /** A proof of the secret of the sender's user. */
    private static final int PROOF = 1_020;

    /** The terms that a leader has applied; see {@link ForkGuard}. */
    private static final int TERMS = 1_010;

    /**
     * Every kind of request, by its own methods: a field that is found by its name needs the descriptions of all messages, and an
     * election would wait a tenth of a second until they are loaded.
     */
    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(RaftRpcRequestProto.class, request -> request, (request, header) -> header),
            new Kind<>(
                    AppendEntriesRequestProto.class,
                    AppendEntriesRequestProto::getServerRequest,
                    (request, header) ->
                            request.toBuilder().setServerRequest(header).build()),
            new Kind<>(
                    RequestVoteRequestProto.class,
                    RequestVoteRequestProto::getServerRequest,
                    (request, header) ->
                            request.toBuilder().setServerRequest(header).build()),
            new Kind<>(
                    StartLeaderElectionRequestProto.class,
                    StartLeaderElectionRequestProto::getServerRequest,
                    (request, header) ->
                            request.toBuilder().setServerRequest(header).build()),
            new Kind<>(
                    InstallSnapshotRequestProto.class,
                    InstallSnapshotRequestProto::getServerRequest,
                    (request, header) ->
                            request.toBuilder().setServerRequest(header).build()),
            new Kind<>(
                    ReadIndexRequestProto.class,
                    ReadIndexRequestProto::getServerRequest,
                    (request, header) ->
                            request.toBuilder().setServerRequest(header).build()));

    private record Kind<M>(
            Class<M> type, Function<M, RaftRpcRequestProto> header, BiFunction<M, RaftRpcRequestProto, M> with) {
        RaftRpcRequestProto headerOf(Object request) {
            return header.apply(type.cast(request));
        }

        Object with(Object request, RaftRpcRequestProto changed) {
            return with.apply(type.cast(request), changed);
        }
    }

    private RequestHeader() {}

    private static Optional<Kind<?>> kind(Object message) {
        for (Kind<?> kind : KINDS) {
            if (kind.type.isInstance(message)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** Empty for what nodes do not send to each other. */
    public static Optional<RaftRpcRequestProto> of(Object message) {
        return kind(message).map(kind -> kind.headerOf(message));
    }

    static <M extends Message> M withClusterId(M request, UUID id) {
        ByteBuffer bytes = ByteBuffer.allocate(CLUSTER_ID_BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits());
        return withField(request, CLUSTER_ID, ByteString.copyFrom(bytes.flip()));
    }

    static <M extends Message> M withProof(M request, String proof) {
        return withField(request, PROOF, ByteString.copyFromUtf8(proof));
    }

    /** Returns what {@link #withProof} added; no characters if there is nothing. */
    public static String proof(Object request) {
        return of(request).stream()
                .flatMap(header -> header.getUnknownFields().getField(PROOF).getLengthDelimitedList().stream())
                .map(ByteString::toStringUtf8)
                .findFirst()
                .orElse("");
    }

    @SuppressWarnings("unchecked")
    private static <M extends Message> M withField(M request, int field, ByteString content) {
        Kind<?> kind = kind(request).orElseThrow();
        return (M) kind.with(request, with(kind.headerOf(request), field, content));
    }

    private static RaftRpcRequestProto with(RaftRpcRequestProto header, int field, ByteString content) {
        return header.toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder(header.getUnknownFields())
                        .addField(
                                field,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(content)
                                        .build())
                        .build())
                .build();
    }

    public static RaftRpcRequestProto withMessage(RaftRpcRequestProto header, ByteString message) {
        return with(header, MESSAGE, message);
    }

    public static RaftRpcRequestProto withTerms(RaftRpcRequestProto header, byte[] terms) {
        return with(header, TERMS, ByteString.copyFrom(terms));
    }

    /** Returns what {@link #withTerms} added; no bytes if there is nothing. */
    public static byte[] terms(RaftRpcRequestProto header) {
        List<ByteString> sent = header.getUnknownFields().getField(TERMS).getLengthDelimitedList();
        return (sent.isEmpty() ? ByteString.EMPTY : sent.get(0)).toByteArray();
    }

    /** Returns what {@link #withMessage} added; no bytes if there is nothing. */
    public static ByteString message(RaftRpcRequestProto header) {
        List<ByteString> sent = header.getUnknownFields().getField(MESSAGE).getLengthDelimitedList();
        return sent.isEmpty() ? ByteString.EMPTY : sent.get(0);
    }

    /**
     * Empty if the sender does not know its cluster's id yet.
     *
     * @throws IOException if it cannot be one
     */
    static Optional<UUID> clusterId(RaftRpcRequestProto header) throws IOException {
        List<ByteString> sent = header.getUnknownFields().getField(CLUSTER_ID).getLengthDelimitedList();
        if (sent.isEmpty()) {
            return Optional.empty();
        }
        ByteBuffer bytes = sent.get(0).asReadOnlyByteBuffer();
        if (bytes.remaining() != CLUSTER_ID_BYTES) {
            throw new IOException("a cluster id has " + CLUSTER_ID_BYTES + " bytes, not " + bytes.remaining());
        }
        return Optional.of(new UUID(bytes.getLong(), bytes.getLong()));
    }
}
