package org.ftqueue.node;

/** What a node does when its data directory is empty. */
public enum StartMode {
    /** Does not start: a disk that is not mounted looks the same. */
    REFUSE,
    /** Begins a new cluster, together with the other nodes of its configuration. */
    BOOTSTRAP,
    /** Waits to be added to a running cluster, as a new node or in place of the one that had its id. */
    JOIN
}
