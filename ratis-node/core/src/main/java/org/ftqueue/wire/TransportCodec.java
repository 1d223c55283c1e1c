package org.ftqueue.wire;

import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.report.RaftTransport;

/** The reply to {@link ClientFrame.AskTransport}; a golden file has its bytes. */
public final class TransportCodec {
    private TransportCodec() {}

    /** Returns the bytes of the reply. */
    public static byte[] encode(RaftTransport transport) {
        return new WireWriter(1).flag(transport == RaftTransport.GRPC).toByteArray();
    }

    /** Reads a whole reply. */
    public static RaftTransport decode(byte[] reply) {
        return new WireReader(reply).whole("transport", in -> RaftTransport.of(in.flag("gRPC")));
    }
}
