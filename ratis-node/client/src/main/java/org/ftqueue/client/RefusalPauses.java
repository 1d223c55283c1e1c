package org.ftqueue.client;

/** The pauses between the attempts at one refused acknowledgement or checkpoint. They double. Confined to the client's thread. */
final class RefusalPauses {
    private static final long FIRST_MILLIS = 100;
    private static final long LONGEST_MILLIS = 3_200;

    /** The listener hears of the refusal when the pause has grown to this: a queue that is full for a moment is no news. */
    private static final long TOLD_MILLIS = 1_600;

    private static final long SHORTEST_HANDLER_WAIT_MILLIS = 30_000;

    private long lastMillis;
    private long totalMillis;
    private long sinceStopMillis;

    /** Returns the next pause, in milliseconds. */
    long next(boolean workerStops) {
        lastMillis = Math.min(Math.max(2 * lastMillis, FIRST_MILLIS), LONGEST_MILLIS);
        totalMillis += lastMillis;
        sinceStopMillis += workerStops ? lastMillis : 0;
        return lastMillis;
    }

    long totalMillis() {
        return totalMillis;
    }

    /** Returns true during one of the pauses. */
    boolean isTimeToTell() {
        return lastMillis == TOLD_MILLIS;
    }

    /**
     * Returns whether a checkpoint has waited long enough. The jobs that would free the space may need its handler's thread.
     *
     * @param runMillis the work that is repeated if the job goes back
     */
    boolean endTheWaitOfAHandler(long runMillis) {
        return totalMillis >= Math.max(SHORTEST_HANDLER_WAIT_MILLIS, runMillis);
    }

    /** Returns whether a worker that stops has waited long enough. */
    boolean holdUpTheStop() {
        return sinceStopMillis >= WorkLoop.GRACE_MILLIS;
    }
}
