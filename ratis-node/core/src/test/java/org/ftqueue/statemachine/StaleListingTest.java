package org.ftqueue.statemachine;

import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.util.Optional;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** A stale read runs on the thread that serves other connections, and nothing paces it. */
class StaleListingTest extends ReplicaRig {
    @Test
    void itemsAreNotListedByAStaleRead() {
        deliver(Rig.raiseLevel());
        apply(Rig.create("jobs"));
        Query search = new Query.Items(QueueRef.of(1), ItemFilter.ALL.matching("x"), Optional.empty(), 1, 0);

        assertRejected(Reason.MALFORMED, replica.staleRead(Machine.QUEUE, QueueOps.encode(search)));
    }
}
