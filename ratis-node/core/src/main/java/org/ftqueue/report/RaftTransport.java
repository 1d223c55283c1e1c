package org.ftqueue.report;

import java.util.Locale;

/** How the nodes of a cluster exchange Raft's messages. */
public enum RaftTransport {
    /** FTQueue's own frames over TCP, the default. */
    FRAMES,
    /** Ratis' gRPC transport, with {@code raft.throughGrpc}. */
    GRPC;

    /** Returns the transport for a value of {@code raft.throughGrpc}. */
    public static RaftTransport of(boolean throughGrpc) {
        return throughGrpc ? GRPC : FRAMES;
    }

    /** Returns the name in lower case, as options and output have it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
