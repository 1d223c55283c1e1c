package org.ftqueue.statemachine.queue;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.NumberJump;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;

/** The queues of a state that was read from a backup, and that no log drives yet. Used by one thread. */
public final class RestoredQueues {
    private final QueueTable queues;
    private final long nowNanos;

    RestoredQueues(QueueTable queues, long nowNanos) {
        this.nowNanos = nowNanos;
        this.queues = queues;
    }

    /** Returns the cluster's time of day at the last entry; empty below level 3, whose entries have none. */
    public Optional<Instant> timeOfDay() {
        long millis = queues.timeOfDay().millis();
        return millis == TimeOfDay.UNKNOWN ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /** Returns the labels of the paused queues, in the order of their ids. */
    public List<Label> paused() {
        return queues.freeze().values().stream()
                .filter(queue -> queue.settings().paused())
                .map(QueueView::label)
                .toList();
    }

    /** Pauses every queue. Returns false, and changes nothing, if the state's level has no pause. */
    public boolean pauseAll() {
        if (!queues.follows(LevelRule.ITEM_RECORDS)) {
            return false;
        }
        for (int id : queues.ids().values()) {
            Queue queue = queues.write(id);
            queue.setSettings(queue.settings().withPaused(true));
        }
        return true;
    }

    /** Returns whether the new cluster's first entry lets the numbers jump; otherwise {@link #skipNumbers} must. */
    public boolean skipsNumbersItself() {
        return queues.follows(LevelRule.RESTORE_SKIPS_NUMBERS);
    }

    /** Lets queue ids and item numbers jump, by an amount that follows from these bits. The state keeps the format of its level. */
    public void skipNumbers(int random) {
        queues.skipNumbers(new NumberJump(random));
    }

    /** Returns the jobs that time ends also in a paused queue, the soonest first. Passes over all tracked items. */
    public List<EndingJobs> endingJobs() {
        return queues.freeze().values().stream()
                .flatMap(queue ->
                        EndingJobs.in(queue, nowNanos, queues.timeOfDay().nanos()))
                .sorted(Comparator.comparing(EndingJobs::firstAfter))
                .toList();
    }
}
