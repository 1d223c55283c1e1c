package org.ftqueue.offline;

import java.lang.ref.Reference;
import org.ftqueue.statemachine.Replica;

/**
 * The heap of this process, while it holds the state before an entry at which a replay ran out of memory. Any entry can be the one
 * that no longer fits into a small heap. So the entry is blamed only if it had more free heap than the whole state takes.
 */
record HeapBeforeEntry(long usedBytes, long maxBytes) {
    /** Many times the size of the largest entry. */
    private static final long MIN_FREE_BYTES = 64L << 20;

    /** Runs a full garbage collection. */
    static HeapBeforeEntry holding(Replica state) {
        Runtime runtime = Runtime.getRuntime();
        try {
            runtime.gc();
            return new HeapBeforeEntry(runtime.totalMemory() - runtime.freeMemory(), runtime.maxMemory());
        } finally {
            Reference.reachabilityFence(state);
        }
    }

    /** Returns cause and remedy for a replay that runs out of memory through no entry's fault. */
    static String tooSmall() {
        return "the heap of this command (" + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB) is too small to replay the log; give it more, as in FTQ_CLI_OPTS=-Xmx"
                + (Runtime.getRuntime().maxMemory() >> 18) + "m";
    }

    /** Returns whether an entry that is not faulty would have fitted. */
    boolean isAmple() {
        return maxBytes - usedBytes >= Math.max(usedBytes, MIN_FREE_BYTES);
    }

    @Override
    public String toString() {
        return ((maxBytes - usedBytes) >> 20) + " of " + (maxBytes >> 20) + " MiB were free before it";
    }
}
