package org.ftqueue.internal.connection;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.internal.queue.SentReport;
import org.jspecify.annotations.Nullable;

/** What all workers of one client share for once. Thread-safe. */
public final class ClientAttachments {
    /** The cluster's latest report. */
    public record Seen(SentReport report, long atNanos) {}

    public final Map<Class<?>, Object> byType = new ConcurrentHashMap<>();

    public volatile @Nullable Seen seen;

    /** Forgets the report of a cluster that another has replaced. */
    void forget() {
        seen = null;
    }
}
