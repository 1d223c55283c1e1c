package org.ftqueue.env;

/** Lowers the bounds on waiting requests in a small heap. A request can wait in three places, which together would fill that heap. */
public final class SmallHeap {
    /** From this heap on, the bounds fit beside the state and the cached log. */
    private static final long ENOUGH_BYTES = 384L << 20;

    private static final int SHARES_OF_HEAP = 16;

    private SmallHeap() {}

    /** Returns the usual bound, or in a small heap at most a sixteenth of that heap. */
    public static long bound(long usualBytes) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return heapBytes >= ENOUGH_BYTES ? usualBytes : Math.min(usualBytes, heapBytes / SHARES_OF_HEAP);
    }
}
