package org.ftqueue.ordering.leader.paging;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.PressureGauge;

/**
 * While this node leads, measures the {@link Pressure} and lets {@link Spiller}, {@link Loader}, {@link Tidier} and {@link Evictions} act
 * on it. This is policy: a command that comes late or twice does no harm, and a new leader begins with nothing. Thread-safe; never blocks.
 */
public final class Pager {
    /** {@link #tick} must be called about this often. */
    public static final long TICK_MILLIS = 100;

    private final Backlog backlog;
    private final PressureGauge gauge;
    private final BooleanSupplier leading;
    private final Runnable resumeParked;
    private final PagerThread thread;
    private final WorkingSet workingSet = new WorkingSet();
    private final Spiller spiller;
    private final Loader loader;
    private final Tidier tidier;
    private final Evictions evictions;
    private final AtomicBoolean lookPending = new AtomicBoolean();

    /**
     * Creates a pager.
     *
     * @param leading      whether this node orders requests, in a cluster at level 3 or above
     * @param resumeParked submits the requests again that wait for a load
     */
    public Pager(
            Backlog backlog, PressureGauge gauge, BooleanSupplier leading, Runnable resumeParked, PagerThread thread) {
        this.backlog = backlog;
        this.gauge = gauge;
        this.leading = leading;
        this.resumeParked = resumeParked;
        this.thread = thread;
        this.spiller = new Spiller(backlog, thread, workingSet, this::look);
        this.loader = new Loader(backlog, thread, workingSet, resumeParked, this::lookSoon);
        this.tidier = new Tidier(backlog, thread, workingSet, spiller, loader);
        this.evictions = new Evictions(backlog, thread);
    }

    /** Must be called after each entry that was applied and answered. */
    public void applied() {
        if (leading.getAsBoolean()) {
            Backlog.Memory memory = backlog.memory();
            if ((memory.anyWant() || spiller.isDue(memory)) && gauge.items().isUsed(memory)) {
                lookSoon();
            }
        }
    }

    /** The many loads of one entry share one look, since each look asks the file system for its free space. */
    private void lookSoon() {
        if (!lookPending.getAndSet(true)) {
            thread.run(this::look);
        }
    }

    /** Does the periodic work. Parked requests are submitted again, so that none depends on one notice. */
    public void tick() {
        thread.run(() -> {
            resumeParked.run();
            long nowNanos = thread.nowNanos();
            if (leading.getAsBoolean()) {
                Pressure pressure = gauge.measure();
                loader.keepDuringSlowReads(pressure, nowNanos);
                evictions.look(pressure, nowNanos);
            }
            look();
            workingSet.forgetIdle(nowNanos);
        });
    }

    /** Has the stalled queues read their chunks again without the usual pause. */
    public void retryStalled() {
        thread.run(() -> {
            tidier.hurry();
            look();
        });
    }

    /** Returns whether this node leads, and its last attempt to spill did not fail. */
    public boolean canSpill() {
        return !spiller.isExhausted() && leading.getAsBoolean();
    }

    private void look() {
        lookPending.set(false);
        List<Backlog.Want> wants = backlog.takeWants();
        if (!leading.getAsBoolean()) {
            loader.clear();
            tidier.clear();
            return;
        }
        Pressure pressure = gauge.measure();
        long nowNanos = thread.nowNanos();
        if (pressure.items().isUsed(pressure.usage().backlog())) {
            wants.forEach(want -> loader.note(want, nowNanos));
            spiller.look(pressure, nowNanos);
            loader.look(pressure, nowNanos);
        }
        tidier.look(pressure, nowNanos);
    }
}
