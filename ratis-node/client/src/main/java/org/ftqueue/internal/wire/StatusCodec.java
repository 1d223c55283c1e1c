package org.ftqueue.internal.wire;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.cluster.StateCopy;

/** Replies to {@link ClientFrame.AskStatus}, {@link ClientFrame.AskMembers} and {@link ClientFrame.AskDigest}. */
public final class StatusCodec {
    private static final int MAX_PEERS = 256;
    private static final UUID NO_CLUSTER = new UUID(0, 0);

    private StatusCodec() {}

    /** @param version of the protocol: clients of the first one do not expect levels */
    public static byte[] encode(NodeStatus status, int version) {
        return encode(status, version, false);
    }

    /** Encodes the reply to {@link ClientFrame.AskStatus}; {@code withSqs} adds an address to each peer. */
    public static byte[] encode(NodeStatus status, int version, boolean withSqs) {
        WireWriter out = new WireWriter(512);
        clusterId(out.text8(status.cluster()), status.clusterId());
        out.text8(status.id().value()).u64(status.pid()).text8(status.version());
        out.text8(status.state()).text8(status.role()).u64(status.term());
        out.text8(status.leader().map(NodeId::value).orElse(""));
        out.u64(status.appliedIndex()).u64(status.committedIndex()).u64(status.snapshotIndex());
        out.u64(status.sessions()).u64(status.queues()).u64(status.items());
        out.u64(status.pending()).u64(status.uptimeMillis());
        out.u16(status.peers().size());
        for (NodeStatus.Peer peer : status.peers()) {
            endpoints(out.text8(peer.id().value()), peer.endpoints()).u64(peer.lastHeardMillis());
            if (withSqs) {
                out.text8(peer.sqs().orElse(""));
            }
        }
        if (version > FrameCodec.FIRST_VERSION) {
            LevelCodec.write(out, status.levels());
        }
        return out.toByteArray();
    }

    private static WireWriter endpoints(WireWriter out, Endpoints endpoints) {
        return out.text8(endpoints.raft())
                .text8(endpoints.binary())
                .text8(endpoints.grpc().orElse(""))
                .text8(endpoints.line().orElse(""))
                .text8(endpoints.http().orElse(""));
    }

    public static NodeStatus decodeStatus(byte[] reply) {
        return decodeStatus(reply, false);
    }

    /** Decodes the reply to an {@link ClientFrame.AskStatus} with this value of {@code withSqs}. */
    public static NodeStatus decodeStatus(byte[] reply, boolean withSqs) {
        return new WireReader(reply).whole("status", in -> status(in, withSqs));
    }

    private static NodeStatus status(WireReader in, boolean withSqs) {
        return new NodeStatus(
                in.text8("cluster"),
                clusterId(in),
                node(in.text8("id")),
                in.i64("pid"),
                in.text8("version"),
                in.text8("state"),
                in.text8("role"),
                in.i64("term"),
                nodeOrNone(in, "leader"),
                in.i64("applied"),
                in.i64("committed"),
                in.i64("snapshot"),
                in.i64("sessions"),
                in.i64("queues"),
                in.i64("items"),
                in.i64("pending"),
                in.i64("uptime"),
                in.list(peerCount(in), each -> peer(each, withSqs)),
                // A node of the first release, or one that was asked in its words, ends here.
                in.remaining() == 0 ? NodeLevels.FIRST : LevelCodec.readNodeLevels(in));
    }

    private static NodeStatus.Peer peer(WireReader in, boolean withSqs) {
        return new NodeStatus.Peer(
                node(in.text8("peer id")),
                endpoints(in),
                in.i64("last heard"),
                ifAny(withSqs ? in.text8("sqs address") : ""));
    }

    static WireWriter clusterId(WireWriter out, Optional<UUID> id) {
        return out.uuid(id.orElse(NO_CLUSTER));
    }

    static Optional<UUID> clusterId(WireReader in) {
        return Optional.of(in.uuid("cluster id")).filter(id -> !id.equals(NO_CLUSTER));
    }

    private static Endpoints endpoints(WireReader in) {
        String raft = in.text8("raft address");
        String binary = in.text8("binary address");
        Optional<String> grpc = ifAny(in.text8("grpc address"));
        Optional<String> line = ifAny(in.text8("line address"));
        Optional<String> http = ifAny(in.text8("http address"));
        return new Endpoints(raft, binary, grpc, line, http);
    }

    private static Optional<String> ifAny(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** Not quoted in the message: whatever a stranger sent as a name does not belong into our logs. */
    public static NodeId node(String name) {
        try {
            return new NodeId(name);
        } catch (IllegalArgumentException e) {
            throw new WireException("a name of " + name.length() + " characters is not a node id");
        }
    }

    static Optional<NodeId> nodeOrNone(WireReader in, String field) {
        return ifAny(in.text8(field)).map(StatusCodec::node);
    }

    static int peerCount(WireReader in) {
        int count = in.u16("nodes");
        if (count > MAX_PEERS) {
            throw new WireException("a cluster of " + count + " nodes");
        }
        return count;
    }

    public static byte[] encode(Membership membership) {
        WireWriter out = new WireWriter(256);
        out.uuid(membership.group()).u64(membership.index()).flag(membership.changing());
        out.u16(membership.members().size());
        for (Member member : membership.members()) {
            member(out, member).flag(membership.awaited().contains(member.id()));
        }
        return out.toByteArray();
    }

    public static Membership decodeMembership(byte[] reply) {
        WireReader in = new WireReader(reply);
        UUID group = in.uuid("group");
        long index = in.i64("index");
        boolean changing = in.flag("changing");
        int count = peerCount(in);
        List<Member> members = new ArrayList<>(count);
        Set<NodeId> awaited = new HashSet<>();
        for (int i = 0; i < count; i++) {
            Member member = member(in);
            members.add(member);
            if (in.flag("awaited")) {
                awaited.add(member.id());
            }
        }
        in.expectEnd("members");
        return new Membership(group, index, changing, members, awaited);
    }

    static WireWriter member(WireWriter out, Member member) {
        return endpoints(out.text8(member.id().value()).u32(member.incarnation()), member.endpoints());
    }

    static Member member(WireReader in) {
        NodeId id = node(in.text8("member id"));
        int incarnation = in.count32("incarnation", Integer.MAX_VALUE);
        if (incarnation == 0) {
            throw new WireException("incarnations count from 1");
        }
        return new Member(id, incarnation, endpoints(in));
    }

    public static byte[] encode(Digest digest) {
        WireWriter out = new WireWriter(80);
        return out.position(digest.position())
                .raw(digest.chain())
                .raw(digest.content())
                .toByteArray();
    }

    public static Digest decodeDigest(byte[] reply) {
        return new WireReader(reply).whole("digest", in -> {
            Position position = in.position("index", "ordinal");
            return new Digest(position, in.raw(Digest.BYTES, "chain"), in.raw(Digest.BYTES, "content"));
        });
    }

    public static byte[] encode(StateCopy copy) {
        WireWriter out = new WireWriter(57);
        out.u64(copy.index()).u64(copy.stampNanos()).u64(copy.bytes()).flag(copy.complete());
        copy.content().ifPresent(out::raw);
        return out.toByteArray();
    }

    public static StateCopy decodeCopy(byte[] reply) {
        WireReader in = new WireReader(reply);
        long index = in.count64("index");
        long stampNanos = in.count64("replicated time");
        long bytes = in.count64("bytes");
        Optional<byte[]> content =
                in.flag("complete") ? Optional.of(in.raw(Digest.BYTES, "content")) : Optional.empty();
        in.expectEnd("state copy");
        return new StateCopy(index, stampNanos, bytes, content);
    }
}
