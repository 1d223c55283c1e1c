package org.ftqueue.ordering.space;

import java.io.IOException;
import org.ftqueue.ordering.ChunkName;

/** Says that a snapshot was not written, since the log that it replaces has this node's only copy of the items in a chunk. */
public final class LogStillNeededException extends IOException {
    private static final long serialVersionUID = 1;

    public LogStillNeededException(ChunkName chunk) {
        super("the snapshot waits for chunk " + chunk + ", which is damaged or missing here"
                + " (if no other node has it, restart this node, which makes it again from its Raft log)");
    }
}
