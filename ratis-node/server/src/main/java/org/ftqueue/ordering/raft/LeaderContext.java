package org.ftqueue.ordering.raft;

import java.util.function.Supplier;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.ordering.leader.EntryBatcher;

/**
 * What the engine does as long as its node leads: it orders requests. Any thread.
 *
 * @param look has another look soon at who leads, and whether it can
 */
record LeaderContext(
        Supplier<Membership> members,
        Supplier<RaftStatus> raft,
        LeadershipWatch watch,
        EntryBatcher batcher,
        Runnable look) {

    Membership membership() {
        return members.get();
    }

    RaftStatus status() {
        return raft.get();
    }

    boolean accepting() {
        return watch.accepting();
    }

    /** Turns requests away that come from now on; their senders keep them until another node leads. */
    void pause() {
        watch.pause();
        batcher.sendSoon();
    }

    void resume() {
        watch.resume();
        look.run();
    }

    /** Whether requests that were accepted are still on their way. */
    boolean busy() {
        return batcher.busy();
    }
}
