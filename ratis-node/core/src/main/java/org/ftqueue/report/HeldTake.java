package org.ftqueue.report;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A take that a waiting client has left with this node. The waits for its queues share it, and it is submitted at most once. Thread-safe. */
public final class HeldTake {
    /** Of the request around its command, and of its callback. */
    private static final int OTHER_BYTES = 320;

    private final int bytes;
    private final AtomicReference<@Nullable Runnable> submission;

    /** Creates one with a command of this length. {@code submission} runs on any thread, and does not block. */
    public HeldTake(int commandBytes, Runnable submission) {
        this.bytes = commandBytes + OTHER_BYTES;
        this.submission = new AtomicReference<>(submission);
    }

    /** Returns the heap that it takes. */
    public int bytes() {
        return bytes;
    }

    /** Ends the hold, and returns what submits the take; null if the hold had ended already. */
    public @Nullable Runnable end() {
        return submission.getAndSet(null);
    }
}
