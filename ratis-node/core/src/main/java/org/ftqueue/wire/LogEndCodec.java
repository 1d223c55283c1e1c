package org.ftqueue.wire;

import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The reply to {@link ClientFrame.AskLogEnd}; a golden file has its bytes. */
public final class LogEndCodec {
    private LogEndCodec() {}

    /** Returns the bytes of the reply. */
    public static byte[] encode(LogEnd end) {
        return new WireWriter(16).u64(end.index()).u64(end.term()).toByteArray();
    }

    /** Reads a whole reply; throws {@link WireException} if it is malformed. */
    public static LogEnd decode(byte[] reply) {
        return new WireReader(reply).whole("log end", in -> new LogEnd(in.count64("index"), in.count64("term")));
    }
}
