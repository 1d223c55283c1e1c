package org.ftqueue.ordering.leader;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.schedule.Planner;
import org.ftqueue.schedule.Step;
import org.ftqueue.schedule.StoredSchedule;

/**
 * Orders the steps of schedules while this node leads. It writes nothing to the log between due times. A step that is lost or refused
 * is planned again, since the state has not changed.
 */
public final class ScheduleRunner implements AutoCloseable {
    /** The period of {@link #look}. */
    public static final long LOOK_MILLIS = 100;

    private final OrderingEngine engine;
    private final Supplier<Collection<StoredSchedule>> schedules;
    private final Clock clock;
    private final Consumer<String> warnings;
    private final Planner planner;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("schedules"));

    /** A token for each step that has no outcome yet. */
    private final Set<Object> unanswered = ConcurrentHashMap.newKeySet();

    /**
     * Creates a runner; {@link #start} starts it.
     *
     * @param schedules returns those of the applied state
     * @param warnings  gets lines for the operator, on any thread; must not block
     */
    public ScheduleRunner(
            OrderingEngine engine,
            Supplier<Collection<StoredSchedule>> schedules,
            Clock clock,
            Consumer<String> warnings) {
        this.engine = engine;
        this.schedules = schedules;
        this.clock = clock;
        this.warnings = warnings;
        this.planner = new Planner(warnings);
    }

    /** Starts its thread. A round that throws is tried again, so that an operator can remove the schedule. */
    public void start(BugGuard bugs) {
        Runnable look = () -> {
            try {
                look();
            } catch (RuntimeException e) {
                if (!thread.isShutdown()) {
                    bugs.caught("the planning of schedules", e);
                }
            }
        };
        var unused = thread.scheduleWithFixedDelay(look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Orders what is due, unless the previous round is unfinished. For one thread. */
    public void look() {
        if (engine.accepting() && unanswered.isEmpty()) {
            List<Step> steps = planner.steps(schedules.get(), clock.timeOfDayMillis());
            for (Step step : steps) {
                order(step);
            }
        }
    }

    private void order(Step step) {
        Object token = new Object();
        unanswered.add(token);
        try {
            engine.submit(Envelope.schedule(step.encode()), outcome -> {
                unanswered.remove(token);
                answered(step, outcome);
            });
        } catch (RuntimeException e) {
            unanswered.remove(token);
            throw e;
        }
    }

    private void answered(Step step, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            Reason.ofCode((int) QueueReplies.decodeNumber(applied.reply()))
                    .ifPresent(reason -> warnings.accept("schedule '" + step.name() + "' cannot push its item ("
                            + reason + "); 'ftq schedule list' says why"));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
