package org.ftqueue.wire;

import java.util.List;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueSpace;

/** The reply to {@link ClientFrame.AskSpace}; a golden file has its bytes. */
public final class SpaceCodec {
    private SpaceCodec() {}

    /** Returns the bytes of the reply. */
    public static byte[] encode(NodeSpace space) {
        WireWriter out = new WireWriter(256);
        for (NodeSpace.Use use : List.of(space.heap(), space.disk())) {
            out.u64(use.usedBytes()).u64(use.limitBytes()).u64(use.reserveBytes());
        }
        for (List<QueueSpace> queues :
                List.of(space.largest().byHeap(), space.largest().byDisk())) {
            out.u8(queues.size());
            queues.forEach(queue ->
                    out.bytes8(queue.label().utf8()).u64(queue.heapBytes()).u64(queue.diskBytes()));
        }
        return out.toByteArray();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws WireException if the bytes are no such reply
     */
    public static NodeSpace decode(byte[] reply) {
        return new WireReader(reply)
                .whole("space", in -> new NodeSpace(use(in), use(in), new LargestQueues(queues(in), queues(in))));
    }

    private static NodeSpace.Use use(WireReader in) {
        return new NodeSpace.Use(in.count64("used"), in.count64("limit"), in.count64("reserve"));
    }

    private static List<QueueSpace> queues(WireReader in) {
        return in.list(
                in.u8("queue count"),
                each -> new QueueSpace(QueueFields.label(each), each.count64("heap"), each.count64("disk")));
    }
}
