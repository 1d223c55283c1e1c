package org.ftqueue.internal.env;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Hangs up on a peer that takes nothing though something waits for it: what waits is memory. Where others wait for that memory, a few
 * such peers would hold up everybody, so their time is shorter. A peer on a slow link goes on taking. Confined to the connection's
 * thread.
 */
final class StalledOutput {
    /** Without a byte taken, and up to {@link #LOOK_MILLIS} more. */
    static final long MILLIS = 60_000;

    /** The same while there is no memory for the answers to others. */
    static final long LOOK_MILLIS = 5_000;

    private final EventThread thread;
    private final LongSupplier waitingBytes;
    private final OutputBudget budget;
    private final Runnable hangUp;

    private long sentBytes;
    private long takenBytes;
    private long stalledMillis;
    private Optional<EventThread.Timer> timer = Optional.empty();

    /** @param waitingBytes how many of those that were {@link #sent} the peer has not taken yet */
    StalledOutput(EventThread thread, LongSupplier waitingBytes, OutputBudget budget, Runnable hangUp) {
        this.thread = thread;
        this.waitingBytes = waitingBytes;
        this.budget = budget;
        this.hangUp = hangUp;
    }

    void sent(int bytes) {
        sentBytes += bytes;
    }

    /** So much waits that it matters. Looks until nothing does. */
    void watch() {
        if (timer.isEmpty()) {
            takenBytes = sentBytes - waitingBytes.getAsLong();
            stalledMillis = 0;
            lookAgain();
        }
    }

    private void look() {
        timer = Optional.empty();
        long waiting = waitingBytes.getAsLong();
        if (waiting > 0 && sentBytes - waiting > takenBytes) {
            watch();
        } else if (waiting > 0) {
            stalledMillis += LOOK_MILLIS;
            if (stalledMillis >= MILLIS || !budget.hasRoom()) {
                hangUp.run();
            } else {
                lookAgain();
            }
        }
    }

    private void lookAgain() {
        timer = Optional.of(thread.schedule(LOOK_MILLIS, this::look));
    }

    /** The connection is closed. */
    void end() {
        timer.ifPresent(EventThread.Timer::cancel);
        timer = Optional.empty();
    }
}
