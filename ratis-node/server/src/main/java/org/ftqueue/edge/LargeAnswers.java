package org.ftqueue.edge;

import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.OutputBudget;

/** Applies the limit for unsent answers to reads that the leader's batcher does not see. */
public final class LargeAnswers {
    /** The outcome of a read whose answer would exceed the limit. */
    public static final Outcome NO_MEMORY =
            Outcome.rejected(Reason.BUSY, "concurrent reads exceed this node's memory limit; ask again");

    private LargeAnswers() {}

    /** Returns the outcome of a read, or {@link #NO_MEMORY} if it is large and this process has no memory to send it. */
    public static Outcome ifItFits(Outcome read) {
        int bytes = bytesOf(read);
        return bytes >= OutputBudget.LARGE_BYTES
                        && bytes > OutputBudget.ofProcess().room()
                ? NO_MEMORY
                : read;
    }

    /** Returns the length of an outcome's reply; 0 if it has none. */
    public static int bytesOf(Outcome outcome) {
        return outcome instanceof Outcome.Applied applied ? applied.reply().length : 0;
    }
}
