package org.ftqueue.it.bench;

import java.io.IOException;
import org.ftqueue.it.link.Links;

/** A system whose nodes can reach each other through {@link Links}. Nodes are numbered from 0. Methods block. */
public interface LinkedSystem extends MeasuredSystem {
    int NODES = 3;

    /**
     * Returns the links between the nodes, on which node 0 has the number 1.
     *
     * @throws IllegalStateException if the system was started without links
     */
    Links links();

    /** Waits for a leader and returns its number. */
    int leader() throws IOException;

    /** Opens connections to this node only, through no link. */
    Target.Purgeable connectTo(int node, int connections) throws IOException;
}
