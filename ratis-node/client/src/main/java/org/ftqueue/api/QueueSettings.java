package org.ftqueue.api;

/**
 * The settings of one queue that begin at level 3.
 *
 * @param paused      whether it delivers nothing
 * @param dropExpired whether items whose time to live ends are dropped, instead of becoming dead letters
 * @param maxItems    most items in it; 0 if only the cluster's limit applies. The lower of both counts
 * @param maxBytes    most bytes of bodies and attributes in it; likewise
 */
public record QueueSettings(boolean paused, boolean dropExpired, long maxItems, long maxBytes) {
    /** Of a new queue, and of every queue below level 3. */
    public static final QueueSettings DEFAULT = new QueueSettings(false, false, 0, 0);

    /** @throws IllegalArgumentException if a limit is negative */
    public QueueSettings {
        if (maxItems < 0 || maxBytes < 0) {
            throw new IllegalArgumentException("the limit of a queue is at least 1, or 0 for the cluster's limit");
        }
    }

    /** Returns these settings, paused or not. */
    public QueueSettings withPaused(boolean now) {
        return new QueueSettings(now, dropExpired, maxItems, maxBytes);
    }
}
