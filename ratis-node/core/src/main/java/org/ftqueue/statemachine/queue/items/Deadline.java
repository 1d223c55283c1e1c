package org.ftqueue.statemachine.queue.items;

/** A deadline is a {@code long}: the nanoseconds at which something is due. */
public final class Deadline {
    /** The deadline if nothing is due; later than all others. */
    public static final long NEVER = Long.MAX_VALUE;

    private Deadline() {}
}
