package org.ftqueue.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.api.SentReport;
import org.jspecify.annotations.Nullable;

/** What all workers of one client share for once. Thread-safe. */
final class ClientAttachments {
    /** The cluster's latest report. */
    record Seen(SentReport report, long atNanos) {}

    final Map<Class<?>, Object> byType = new ConcurrentHashMap<>();

    volatile @Nullable Seen seen;

    /** Forgets the report of a cluster that another has replaced. */
    void forget() {
        seen = null;
    }
}
