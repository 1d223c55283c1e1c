package org.ftqueue.internal.wire;

import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.ClusterChange;

/** What an operator wants to be otherwise, to bytes and back. */
final class ChangeCodec {
    private static final int MEMBERS = 1;
    private static final int HAND_OVER = 2;
    private static final int DRAIN = 3;
    private static final int UPGRADE = 4;

    private ChangeCodec() {}

    static void write(WireWriter out, ClusterChange change) {
        if (change instanceof ClusterChange.Members members) {
            out.u8(MEMBERS).flag(members.force()).u16(members.before().size());
            members.before().forEach(out::text8);
            out.u16(members.after().size());
            members.after().forEach(member -> StatusCodec.member(out, member));
        } else if (change instanceof ClusterChange.HandOver handOver) {
            out.u8(HAND_OVER).text8(handOver.to().map(NodeId::value).orElse(""));
        } else if (change instanceof ClusterChange.Drain drain) {
            out.u8(DRAIN).text8(drain.node().value()).flag(drain.drained());
        } else if (change instanceof ClusterChange.Upgrade) {
            out.u8(UPGRADE);
        }
    }

    static ClusterChange read(WireReader in) {
        int kind = in.u8("change");
        return switch (kind) {
            case MEMBERS -> {
                boolean force = in.flag("force");
                List<String> before = in.list(StatusCodec.peerCount(in), each -> each.text8("member"));
                yield new ClusterChange.Members(before, in.list(StatusCodec.peerCount(in), StatusCodec::member), force);
            }
            case HAND_OVER -> new ClusterChange.HandOver(StatusCodec.nodeOrNone(in, "node"));
            case DRAIN -> new ClusterChange.Drain(StatusCodec.node(in.text8("node")), in.flag("drained"));
            case UPGRADE -> new ClusterChange.Upgrade();
            default -> throw new WireException("change " + kind + " does not exist");
        };
    }
}
