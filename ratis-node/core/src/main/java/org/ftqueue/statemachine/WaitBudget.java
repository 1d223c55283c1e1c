package org.ftqueue.statemachine;

import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;

/**
 * Limits the heap that all waits of this node take, for items and for ends. A wait counts until it is cancelled, since its listener keeps
 * it also after the wake-up. No part of the replicated state. Guarded by the lock of {@link Replica}.
 */
final class WaitBudget {
    /** The owner of the waits whose queue is unknown. */
    static final int NO_QUEUE = 0;

    /** One wait without its names: its entries in the replica, in its connection, and in the list of workers. */
    static final int WAIT_BYTES = 768;

    private static final int HEAP_SHARE = 8;

    /** The last such part of the limit is for queues that have few waits. */
    private static final int RESERVE_SHARE = 8;

    /** A queue has few waits while the free space is at least so many times their size. */
    private static final int FREE_FOR_FEW_WAITS = 4;

    private final Map<Integer, Long> bytesByQueue = new TreeMap<>();
    private long limitBytes = Runtime.getRuntime().maxMemory() / HEAP_SHARE;
    private long heldBytes;
    private int waits;

    /** The heap of one wait. */
    final class Charge {
        private final int queueId;
        private final long bytes;
        private boolean released;

        private Charge(int queueId, long bytes) {
            this.queueId = queueId;
            this.bytes = bytes;
        }

        /** Frees the bytes; a second call does nothing. */
        void release() {
            if (!released) {
                released = true;
                waits--;
                heldBytes -= bytes;
                bytesByQueue.computeIfPresent(queueId, (id, held) -> held == bytes ? null : held - bytes);
            }
        }
    }

    void limit(long bytes) {
        limitBytes = bytes;
    }

    /**
     * Counts a wait for this queue.
     *
     * @param furtherBytes the heap that it takes beyond {@link #WAIT_BYTES}
     * @throws RejectedException with {@link Reason#BUSY} if it does not fit
     */
    Charge charge(int queueId, int furtherBytes) {
        long bytes = (long) WAIT_BYTES + furtherBytes;
        long ofQueue = bytesByQueue.getOrDefault(queueId, 0L) + bytes;
        long free = limitBytes - heldBytes;
        if (free - bytes < limitBytes / RESERVE_SHARE && ofQueue * FREE_FOR_FEW_WAITS > free) {
            throw new RejectedException(
                    Reason.BUSY,
                    waits + " requests wait at this node, which is the limit for its heap; try again later");
        }
        waits++;
        heldBytes += bytes;
        bytesByQueue.put(queueId, ofQueue);
        return new Charge(queueId, bytes);
    }
}
