package org.ftqueue.statemachine.queue.command;

import java.util.Collection;
import java.util.Optional;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Turns the fairness of a queue on and off, and changes the limits for all its groups. */
final class FairSettings {

    private static final Fairness WITHOUT_LIMITS = new Fairness(true, 0, Rate.NONE, 0);

    private FairSettings() {}

    /** Returns null if the queue may have these settings. */
    static @Nullable Result refusal(QueueView queue, Fairness wanted) {
        boolean turnsOn = wanted.fair() && !queue.settings().fairness().fair();
        if (!wanted.fair() && !wanted.equals(Fairness.NONE)) {
            return FairQueues.notFair(queue);
        } else if (turnsOn && queue.label().toString().endsWith(".fifo")) {
            return new Result.Rejected(
                    Reason.MALFORMED,
                    "queue '" + queue.label()
                            + "' is a FIFO queue of SQS, whose groups keep their order; use a label without .fifo for a fair queue");
        } else if (queue.follows(LevelRule.FAIR_AT_ANY_TIME)) {
            return wanted.fair() || !queue.settings().fairness().fair() || queue.itemCount() == 0
                    ? null
                    : new Result.Rejected(
                            Reason.QUEUE_NOT_EMPTY,
                            "queue '" + queue.label() + "' holds " + Capacity.items(queue.itemCount())
                                    + ", and fairness is turned off only while it is empty; drain it first");
        } else if (wanted.fair() != queue.settings().fairness().fair() && queue.itemCount() > 0) {
            return new Result.Rejected(
                    Reason.QUEUE_NOT_EMPTY,
                    "queue '" + queue.label() + "' holds " + Capacity.items(queue.itemCount())
                            + ", and fairness is turned on or off only while it is empty; drain it, or move its items to a new queue");
        }
        return null;
    }

    /** Makes a queue fair, without limits, unless it is fair already, has items or is a FIFO queue. */
    static void turnOnIfAllowed(Queue queue) {
        if (!queue.settings().fairness().fair() && queue.itemCount() == 0 && refusal(queue, WITHOUT_LIMITS) == null) {
            queue.setSettings(queue.settings().withFairness(WITHOUT_LIMITS));
            queue.resetTurns(new Turns(WITHOUT_LIMITS), Unconverted.NONE);
        }
    }

    /** Makes the items of a queue follow its settings, which were just changed without a {@link #refusal}. */
    static void follow(Queue queue, long stampNanos) {
        Fairness wanted = queue.settings().fairness();
        Turns turns = queue.turns();
        if (turns == null) {
            if (wanted.fair() && queue.itemCount() > 0) {
                FairSteps.beginConversion(queue);
            } else if (wanted.fair()) {
                queue.resetTurns(new Turns(wanted), Unconverted.NONE);
            }
        } else if (!wanted.fair()) {
            queue.resetTurns(null, Unconverted.NONE);
        } else if (queue.follows(LevelRule.FAIR_WORK_IN_SMALL_STEPS)) {
            queue.setTurns(turns.withLimitsInSteps(wanted, stampNanos).followingRate(FairSteps.MOST_STEPS, stampNanos));
        } else {
            queue.setTurns(turns.withLimits(wanted, stampNanos));
        }
    }

    /** Gives one lease to the group of each schedule that forbids overlapping runs, if the queue has just lost its strict order. */
    static void keepRunsApart(Queue queue, Collection<StoredSchedule> schedules, long stampNanos) {
        Turns turns = queue.turns();
        if (turns == null || !queue.follows(LevelRule.FAIR_QUEUE_KEEPS_RUNS_APART)) {
            return;
        }
        for (StoredSchedule stored : schedules) {
            ScheduleDefinition schedule = stored.definition();
            Label own = Label.of("schedule:" + schedule.name());
            if (schedule.queue().equals(queue.label())
                    && schedule.options().group().equals(Optional.of(own))) {
                turns = turns.withOverrides(own, GroupOverrides.NONE.withMaxLeased(1), stampNanos);
                queue.setTurns(turns);
            }
        }
    }
}
