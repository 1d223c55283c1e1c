package org.ftqueue.statemachine.queue;

import java.util.Optional;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ChunkOwner;
import org.ftqueue.statemachine.machine.StateMachine;

/** The queues at one moment. */
public interface FrozenQueues extends StateMachine.Frozen {
    /** Returns the chunks that they need. Passes over all queues. */
    ChunkList chunks();

    /** Returns the first queue that has an item in this chunk. Passes over all queues. */
    Optional<ChunkOwner> queueWith(ChunkName chunk);
}
