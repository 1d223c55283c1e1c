package org.ftqueue.it.bench;

import java.util.List;

/**
 * One row of {@link PeerSpeed}.
 *
 * @param outstanding requests in flight over all connections
 * @param backlog how many items wait when workers begin to take and acknowledge; 0 if the clients only push
 */
record ItemLoad(String name, int connections, int outstanding, int itemBytes, int backlog) {
    static final List<ItemLoad> ALL = List.of(
            new ItemLoad("push 4 bytes, 64 clients", 64, 64, 4, 0),
            new ItemLoad("push 4 bytes, 1 client", 1, 1, 4, 0),
            new ItemLoad("push 4 bytes, 4,096 in flight", 64, 4096, 4, 0),
            new ItemLoad("push 16 KiB, 64 clients", 64, 64, 16 << 10, 0),
            new ItemLoad("push 256 KiB, 64 clients", 64, 64, 256 << 10, 0),
            new ItemLoad("take and acknowledge 1 KiB, 64 workers", 64, 64, 1 << 10, 100_000),
            new ItemLoad("take and acknowledge 16 KiB, 64 workers", 64, 64, 16 << 10, 20_000));

    /** Returns the flag that chooses it. */
    String part() {
        return backlog > 0 ? "--workers" : itemBytes >= 1 << 10 ? "--large" : "--small";
    }
}
