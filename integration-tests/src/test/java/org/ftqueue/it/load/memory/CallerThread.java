package org.ftqueue.it.load.memory;

import java.time.Duration;
import java.util.ArrayDeque;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;

/** An event thread without a thread: the outermost {@link #execute} runs all tasks. Timers follow a virtual clock. */
final class CallerThread implements EventThread {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final VirtualThread timers;
    private final Runnable whenIdle;
    private boolean running;

    /** @param whenIdle runs whenever no task is left, and may add more */
    CallerThread(VirtualClock clock, Runnable whenIdle) {
        this.timers = new VirtualThread(clock);
        this.whenIdle = whenIdle;
    }

    /** Moves the clock, and executes the timers that become due. */
    void pass(Duration time) {
        timers.pass(time);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (running) {
            return;
        }
        running = true;
        try {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
                if (tasks.isEmpty()) {
                    whenIdle.run();
                }
            }
        } finally {
            running = false;
        }
    }

    @Override
    public boolean isCurrent() {
        return running;
    }

    @Override
    public Timer schedule(long delayMillis, Runnable task) {
        return timers.schedule(delayMillis, () -> execute(task));
    }
}
