package org.ftqueue.wire;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.report.NodeClocks;

/** The reply to {@link ClientFrame.AskClocks}; a golden file has its bytes. */
public final class ClocksCodec {
    private ClocksCodec() {}

    /** Returns the bytes of the reply. */
    public static byte[] encode(NodeClocks clocks) {
        WireWriter out = new WireWriter().u8(clocks.offsetMillis().size());
        clocks.offsetMillis().forEach((node, offset) -> out.text8(node.value()).u64(offset));
        return out.toByteArray();
    }

    /** Reads a whole reply. */
    public static NodeClocks decode(byte[] reply) {
        return new WireReader(reply).whole("clocks", in -> {
            Map<NodeId, Long> offsets = new HashMap<>();
            for (int left = in.u8("number of clocks"); left > 0; left--) {
                offsets.put(StatusCodec.node(in.text8("node id")), in.i64("offset"));
            }
            return new NodeClocks(offsets);
        });
    }
}
