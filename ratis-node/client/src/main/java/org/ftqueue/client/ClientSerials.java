package org.ftqueue.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.api.SentReport;
import org.ftqueue.env.Randomness;
import org.jspecify.annotations.Nullable;

/** What all workers of one client share about owed pushes. Thread-safe. */
final class ClientSerials {
    /** The cluster's latest report. */
    record Seen(SentReport report, long atNanos) {}

    final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

    volatile @Nullable Seen seen;

    /** Consecutive serials take one range in the cluster. 0 until the first is needed. */
    private long lastSerial;

    /** Forgets the report of a cluster that another has replaced. */
    void forget() {
        seen = null;
    }

    synchronized long nextSerial() {
        lastSerial = lastSerial == 0 ? random() : lastSerial + 1;
        return lastSerial;
    }

    static long random() {
        return 1 + (Randomness.system().bits64() >>> 2);
    }
}
