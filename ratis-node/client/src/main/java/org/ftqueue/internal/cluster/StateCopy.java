package org.ftqueue.internal.cluster;

import java.util.Optional;

/**
 * A copy of a node's whole replicated state, there to be read: a backup in the making.
 *
 * @param index      index of the last log entry in it
 * @param stampNanos its replicated time
 * @param bytes      how long it is; while it is being written, how far that has got
 * @param content    its content digest; empty while it is being written
 */
public record StateCopy(long index, long stampNanos, long bytes, Optional<byte[]> content) {

    /** Whether it can be read. */
    public boolean complete() {
        return content.isPresent();
    }
}
