package org.ftqueue.client;

import java.util.concurrent.atomic.AtomicBoolean;

/** Warns of the first push of a client that the function of a once makes. Such a push can be intended. Thread-safe. */
final class PushesInsideOnce {
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Notes a push of this thread. */
    void check() {
        WorkItem item = HandlerCall.currentItem().orElse(null);
        if (item != null && item.run().hasEffectOnThisThread() && !warned.getAndSet(true)) {
            ClientLog.warn("a push through the client inside the once of item " + item.id()
                    + " is not part of its commit, so it stays after a rollback and a retry repeats it;"
                    + " call item.push. This is logged once");
        }
    }
}
