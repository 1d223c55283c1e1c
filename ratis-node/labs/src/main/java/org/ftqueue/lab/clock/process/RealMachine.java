package org.ftqueue.lab.clock.process;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.ClockMachine;
import org.ftqueue.lab.clock.Message;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.Step;
import org.ftqueue.lab.clock.TickSchedule;
import org.ftqueue.lab.clock.log.LogWriter;
import org.ftqueue.lab.clock.plan.RunPlan;

/**
 * A machine that ticks by the computer's clock. Messages wait in a queue that the network fills at its own speed.
 *
 * <p>A tick that comes late, because the computer was busy, is made as soon as it can be, and the ones after it at their
 * own times. Ticks that are late by a whole period are left out, as an oscillator that stood still leaves them out: whoever
 * compares ticks made with ticks planned sees that a run was starved.
 */
final class RealMachine {
    private final RunSettings settings;
    private final TickSchedule schedule;
    private final ClockMachine machine;
    private final LogWriter log;
    private final Consumer<Step.Send> network;
    private final Clock clock;
    private final Queue<Message> arrived;
    private final Thread ticker = Thread.currentThread();
    private volatile boolean stopped;
    private long flushedNanos;

    /**
     * @param network takes what is sent
     * @param arrived what the network brings
     * @param clock   whose time all machines of the run share
     */
    RealMachine(
            RunPlan plan, int self, LogWriter log, Consumer<Step.Send> network, Queue<Message> arrived, Clock clock) {
        this.settings = plan.settings();
        Randomness chance =
                TickSchedule.chances(plan.seed(), settings.machines()).get(self);
        this.schedule = TickSchedule.draw(settings.rates().get(self), chance);
        this.machine = new ClockMachine(self, settings.machines(), settings.die(), settings.choices(), chance);
        this.log = log;
        this.network = network;
        this.arrived = arrived;
        this.clock = clock;
    }

    /** Ends {@link #run} soon. Callable from any thread. */
    void stop() {
        stopped = true;
        LockSupport.unpark(ticker);
    }

    /**
     * Ticks until the run is over or stopped, on the thread that made this machine. Whoever receives a message finds its send
     * in the log, even if this process is killed.
     *
     * @param beginNanos when the run begins, by the clock
     * @param beginsAt   the same as a time of day
     */
    void run(long beginNanos, Instant beginsAt) throws IOException {
        long tick = 0;
        while (waitUntil(beginNanos + Math.min(schedule.nanosOf(tick), settings.durationNanos()))) {
            // Before the clock is read: what a tick can take was sent before the time that is logged for it.
            takeWhatArrived();
            long nowNanos = clock.monotonicNanos() - beginNanos;
            if (nowNanos >= settings.durationNanos()) {
                return;
            }
            tick(nowNanos, beginsAt);
            tick = schedule.latestAt(nowNanos) + 1;
        }
    }

    private void takeWhatArrived() {
        for (Message message = arrived.poll(); message != null; message = arrived.poll()) {
            machine.onMessage(message);
        }
    }

    private void tick(long nowNanos, Instant beginsAt) throws IOException {
        Step step = machine.onTick(nowNanos);
        log.write(step.event(), Optional.of(beginsAt));
        if (!step.sends().isEmpty() || nowNanos - flushedNanos >= RunSettings.SECOND) {
            log.flush();
            flushedNanos = nowNanos;
        }
        step.sends().forEach(network);
    }

    /** Returns false if it was stopped instead. */
    private boolean waitUntil(long nanos) {
        long leftNanos = nanos - clock.monotonicNanos();
        while (leftNanos > 0 && !stopped) {
            LockSupport.parkNanos(this, leftNanos);
            leftNanos = nanos - clock.monotonicNanos();
        }
        return !stopped;
    }
}
