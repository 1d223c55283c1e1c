package org.ftqueue.statemachine.queue.paging;

import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.items.QueueKind;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Chooses which ready items of one frozen queue come back from disk, for its {@link QueueKind}. Used once, on any thread. */
sealed interface ReadAhead permits NumberLoads, TurnLoads {

    /** Returns one that adds to these loads, for a queue that may have about so many bytes of ready items in the heap. */
    static ReadAhead of(QueueView queue, Loads loads, long aheadBytes) {
        return switch (queue.kind()) {
            case ORDERED -> new NumberLoads(queue, loads, aheadBytes);
            case FAIR -> new TurnLoads(queue, loads, aheadBytes);
        };
    }

    /** Adds what a request or a task waits for, and what consumers will get next. The want names no ids. */
    void add(Backlog.Want want, Moment now);

    /** Adds an item that is in the missing chunk, to try that again. */
    void addMissing();
}
