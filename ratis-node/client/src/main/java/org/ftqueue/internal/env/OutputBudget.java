package org.ftqueue.internal.env;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of large answers that are on their way out of this process, so that no more of them are made than there is memory
 * for. Thread-safe.
 */
public final class OutputBudget {
    /** Shorter ones are not counted: even thousands of them take little. */
    public static final int LARGE_BYTES = 16 << 10;

    private static final int LONGEST_BYTES = 1 << 20;

    private static final OutputBudget PROCESS = new OutputBudget(BufferLimit.ANSWERS.bytes());

    private final long limitBytes;
    private final AtomicLong heldBytes = new AtomicLong();

    public OutputBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** That of this process, which all connections share. */
    public static OutputBudget ofProcess() {
        return PROCESS;
    }

    /** How many more bytes there is room for; negative when there are too many already. */
    public long room() {
        return limitBytes - heldBytes.get();
    }

    /** Whether there is room for the longest answer; if not, somebody may be waiting. */
    boolean hasRoom() {
        return room() >= LONGEST_BYTES;
    }

    /** So many bytes are on their way; to be given back with {@link #left}, unless they are too few to count. */
    public void holds(int bytes) {
        if (bytes >= LARGE_BYTES) {
            heldBytes.addAndGet(bytes);
        }
    }

    /** They have left the process, or are on their way in another form that is counted. */
    public void left(int bytes) {
        if (bytes >= LARGE_BYTES) {
            heldBytes.addAndGet(-bytes);
        }
    }
}
