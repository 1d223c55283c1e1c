package org.ftqueue.it.check.work;

/** A time in which a tenant may have waited for a chunk that no node gave, while others passed it. In nanoseconds of the history. */
public record Stall(long from, long to) {

    /** Returns whether a request that was in flight between these times may have met it. */
    public boolean overlaps(long invoked, long returned) {
        return invoked <= to && returned >= from;
    }

    /** {@code stall 5..9}. */
    @Override
    public String toString() {
        return "stall " + from + ".." + to;
    }
}
