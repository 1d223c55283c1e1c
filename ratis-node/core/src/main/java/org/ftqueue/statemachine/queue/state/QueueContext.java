package org.ftqueue.statemachine.queue.state;

import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.store.ItemStore;

/** The objects that all queues of one table share. Only the thread that applies entries may use them. */
public final class QueueContext {
    final ItemStore store;
    final JobEvents jobs;
    final Totals totals = new Totals();
    final TimeOfDay timeOfDay = new TimeOfDay();
    final IdEra idEra = new IdEra();
    final MoveTargets moveTargets = new MoveTargets();

    /** Keeps done items and the checkpoints of relays out of {@link #totals}. */
    final Totals unreadTotals = new Totals();

    ElapsedTime elapsed = ElapsedTime.REPLICATED;
    BatchTable batches = BatchTable.EMPTY;
    HoldingDeadLetters holding = HoldingDeadLetters.NONE;
    EndWatcher watcher = EndWatcher.NONE;

    /** Whether a queue has been fair since this process began. No part of the state. */
    boolean anyFair;

    /** Any thread may read it. */
    volatile Level level = Level.FIRST;

    QueueContext(ItemStore store) {
        this.store = store;
        this.jobs = new JobEvents(store);
    }
}
