package org.ftqueue.statemachine.queue.state;

import java.util.Objects;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.store.Ties;

/**
 * Merges the counts of dead letters whose batches have ended, since they can change no batch. Otherwise each such batch would take heap
 * for as long as one of its dead letters exists. No method may be called in a transaction.
 */
public final class EndedBatches {
    private EndedBatches() {}

    /** Must be called when a batch, given as it was before, has ended or was removed. */
    public static void forget(QueueTable queues, Batch batch) {
        if (batch.ending() == null && batch.failed() > 0 && queues.follows(LevelRule.ENDED_BATCHES_LEAVE_LEDGER)) {
            long ties = Ties.toBatch(batch.id()) | Ties.DEAD_LETTER;
            for (QueueView queue : queues.moveTargets()) {
                if (queue.ledger().countOf(ties) > 0) {
                    ledgerOf(queues, queue).recount(ties);
                }
            }
        }
    }

    /** Must be called when the cluster has reached the level of this rule. */
    public static void forgetAll(QueueTable queues) {
        queues.moveTargets().forEach(queue -> ledgerOf(queues, queue).recountAll());
    }

    /** No item changes, so the bookkeeping need not hear of it. */
    private static Ledger ledgerOf(QueueTable queues, QueueView queue) {
        return Objects.requireNonNull(queues.writeAgain(queue.id())).ledger();
    }

    /** Returns the ties under which an item with these is counted. */
    static long countedTies(QueueContext context, long ties) {
        boolean merged = (ties & Ties.DEAD_LETTER) != 0
                && LevelRule.ENDED_BATCHES_LEAVE_LEDGER.appliesAt(context.level)
                && context.batches.running(Ties.batchOf(ties)) == null;
        return merged ? Ties.DEAD_LETTER : ties;
    }
}
