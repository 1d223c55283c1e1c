package org.ftqueue.client;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The pushes that a framework's hooks make at the commit of a once. They are too late for its row, and a retry skips the hooks. So they
 * go with any end of their run, and it is an error if they cannot. Thread-safe.
 */
final class HookPushes {
    private static final ClientLog LOG = new ClientLog("org.ftqueue.client.Worker");

    private final WorkItem item;
    private final Set<Long> serials = ConcurrentHashMap.newKeySet();

    HookPushes(WorkItem item) {
        this.item = item;
    }

    /** Notes the serial of such a push, and returns it. */
    long add(long serial) {
        serials.add(serial);
        return serial;
    }

    /** Notes that these entries were stored after the handler's end. */
    void stored(List<PendingOutput.Entry> entries) {
        entries.forEach(entry -> serials.remove(entry.serial()));
    }

    /** Is called when a run without an acknowledgement has sent all that it can. */
    void reportUnsent() {
        if (!serials.isEmpty()) {
            serials.removeIf(item.run().steps().sentSerials()::contains);
        }
        if (!serials.isEmpty()) {
            reportLoss();
        }
    }

    void reportLoss() {
        LOG.log(
                System.Logger.Level.ERROR,
                "pushes of item " + item.id() + " may be lost: a commit hook of once has made them, and no retry does");
    }
}
