package org.ftqueue.it.campaign;

import java.util.Arrays;
import java.util.Locale;

/** How the nodes of a run talk to each other. */
public enum Transport {
    /** FTQueue's own frames, the default. */
    FRAMES,
    /** Ratis' gRPC, as with {@code raft.throughGrpc}. */
    GRPC;

    /** Returns the transport with this name, or throws {@link IllegalArgumentException}. */
    static Transport parse(String name) {
        return Arrays.stream(values())
                .filter(transport -> transport.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + name + "' is no transport; use frames or grpc"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
