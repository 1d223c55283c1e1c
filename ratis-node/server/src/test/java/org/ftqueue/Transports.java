package org.ftqueue;

import java.util.List;

/** Arguments for slow tests that apply to both transports between nodes. */
public final class Transports {
    private Transports() {}

    /** Returns the values of {@code raft.throughGrpc} to test: the default, and with large counts both. */
    public static List<Boolean> throughGrpc() {
        return Tier.sized(List.of(false), List.of(false, true));
    }
}
