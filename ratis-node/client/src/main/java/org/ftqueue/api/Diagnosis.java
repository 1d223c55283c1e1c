package org.ftqueue.api;

/**
 * Why the jobs of a queue run or wait, as the answering node sees it. The manual lists the causes; later versions may add more.
 *
 * @param cause       one word for programs, such as {@code noWorker}
 * @param healthy     whether the queue finishes its work as fast as its settings allow, or has no work
 * @param stillMillis how long this cause has kept work from finishing; 0 for a healthy queue
 * @param finding     the cause in words; empty in a listing of queues
 * @param remedy      what to do; empty in a listing of queues, and if there is nothing to do
 */
public record Diagnosis(String cause, boolean healthy, long stillMillis, String finding, String remedy) {
    /** Work that has stood still for so many milliseconds is stuck. */
    public static final long STUCK_MILLIS = 60_000;

    /** Returns whether work has stood still for {@link #STUCK_MILLIS}. */
    public boolean isStuck() {
        return stillMillis >= STUCK_MILLIS;
    }

    /** Returns the finding and the remedy as one sentence. It can quote a worker's text, with any characters. */
    public String text() {
        return remedy.isEmpty() ? finding : finding + "; " + remedy;
    }
}
