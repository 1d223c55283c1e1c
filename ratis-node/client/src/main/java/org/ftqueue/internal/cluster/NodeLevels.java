package org.ftqueue.internal.cluster;

import java.util.Objects;

/**
 * What a node says about levels.
 *
 * @param cluster the level of its cluster, as far as the node has applied the log
 * @param node    the newest level that its version can do
 */
public record NodeLevels(Level cluster, Level node) {
    /** Of nodes of the first release, which say nothing. */
    public static final NodeLevels FIRST = new NodeLevels(Level.FIRST, Level.FIRST);

    public NodeLevels {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(node, "node");
    }
}
