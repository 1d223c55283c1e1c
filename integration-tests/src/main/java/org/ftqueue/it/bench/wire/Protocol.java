package org.ftqueue.it.bench.wire;

import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Endpoints;

/** What a node speaks with its clients, on a port each. */
enum Protocol {
    BINARY("binary"),
    GRPC("gRPC"),
    LINE("line");

    private final String title;

    Protocol(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    NodeAddress address(Endpoints node) {
        return NodeAddress.parse(
                switch (this) {
                    case BINARY -> node.binary();
                    case GRPC -> node.grpc().orElseThrow();
                    case LINE -> node.line().orElseThrow();
                });
    }
}
