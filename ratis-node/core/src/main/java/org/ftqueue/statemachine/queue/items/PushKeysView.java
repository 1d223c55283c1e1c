package org.ftqueue.statemachine.queue.items;

import java.io.DataOutputStream;
import java.io.IOException;
import org.ftqueue.api.Label;

/** Read-only access to the keys of earlier pushes to one queue. Times are replicated time. */
public interface PushKeysView {
    int size();

    /** Whether the key is here and has not expired. */
    boolean holds(Label key, long stampNanos);

    /** When the first key expires, or {@link Deadline#NEVER}. */
    long firstEndNanos();

    /** When the last key expires; 0 if there is none. */
    long lastEndNanos();

    void writeTo(DataOutputStream out) throws IOException;

    /** Returns the bytes of heap that they take. */
    long heldBytes();
}
