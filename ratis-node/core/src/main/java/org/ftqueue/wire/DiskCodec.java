package org.ftqueue.wire;

import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.report.NodeDisk;

/** The reply to {@link ClientFrame.AskDisk}; a golden file has its bytes. */
public final class DiskCodec {
    private DiskCodec() {}

    /** Returns the bytes of the reply. */
    public static byte[] encode(NodeDisk disk) {
        return new WireWriter(9).u64(disk.fsyncNanos()).flag(disk.slow()).toByteArray();
    }

    /** Reads a whole reply. */
    public static NodeDisk decode(byte[] reply) {
        return new WireReader(reply).whole("disk", in -> new NodeDisk(in.count64("fsync time"), in.flag("slow")));
    }
}
