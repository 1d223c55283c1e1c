package org.ftqueue.observe;

import java.util.Optional;

/**
 * Whether a node gets its work done.
 *
 * @param diskWaitMillis how long the node's oldest unfinished write, or the work that depends on it, has waited
 * @param stalled        whether that is so long that the node counts as failed
 * @param failure        one line if the node makes no progress, because it is stalled or because of other nodes
 */
public record Progress(long diskWaitMillis, boolean stalled, Optional<String> failure) {
    /** Of a node that waits for nothing. */
    public static final Progress OK = new Progress(0, false, Optional.empty());
}
