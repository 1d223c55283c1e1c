package org.ftqueue.it.bench.peer;

import static org.ftqueue.it.bench.LinkedSystem.NODES;

import java.util.List;
import java.util.Optional;
import org.ftqueue.it.link.Link;
import org.ftqueue.it.link.Links;

/** The addresses at which the nodes of a peer reach each other: directly, or through links. Nodes are numbered from 0. */
final class PeerNetwork implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final Optional<Links> links;

    private PeerNetwork(Optional<Links> links) {
        this.links = links;
    }

    static PeerNetwork direct() {
        return new PeerNetwork(Optional.empty());
    }

    static PeerNetwork linked() {
        return new PeerNetwork(Optional.of(new Links()));
    }

    /** Returns the address at which a node listens for the others. */
    String home(int node) {
        return address(node, node);
    }

    /** Returns the address at which one node reaches another, or itself. */
    String address(int from, int to) {
        return links.isPresent() ? Links.address(link(from, to)) : LOOPBACK;
    }

    /** Returns one address at which all nodes reach this one, for systems that allow no more. They then share one link. */
    String advertised(int node) {
        return address((node + 1) % NODES, node);
    }

    /** Lets the other nodes reach these ports of a node. */
    void open(int node, Integer... ports) {
        for (int from = 0; from < NODES; from++) {
            if (from != node && links.isPresent()) {
                links.get().open(link(from, node), List.of(ports));
            }
        }
    }

    Links links() {
        return links.orElseThrow(() -> new IllegalStateException("these nodes have no links"));
    }

    private static Link link(int from, int to) {
        return new Link(from + 1, to + 1);
    }

    @Override
    public void close() {
        links.ifPresent(Links::close);
    }
}
