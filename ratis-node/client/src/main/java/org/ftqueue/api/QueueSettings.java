package org.ftqueue.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The settings of one queue.
 *
 * @param paused      whether it delivers nothing
 * @param dropExpired whether items whose time to live ends are dropped, instead of becoming dead letters
 * @param maxItems    most items in it; 0 if only the cluster's limit applies. The lower of both counts
 * @param maxBytes    most bytes of bodies and attributes in it; likewise
 * @param rate        most deliveries in a period, by take and pop together
 * @param maxLeased   most items that are leased at once; 0 for no limit
 * @param keepDoneMillis how long acknowledged items are kept with their results; 0 for not at all
 * @param fairness    whether its groups take turns, and their limits
 * @param skipDead    whether an ordered group goes on when one of its items becomes a dead letter; otherwise the group waits
 */
public record QueueSettings(
        boolean paused,
        boolean dropExpired,
        long maxItems,
        long maxBytes,
        Rate rate,
        int maxLeased,
        long keepDoneMillis,
        Fairness fairness,
        boolean skipDead) {
    /** Of a new queue. */
    public static final QueueSettings DEFAULT = new QueueSettings(false, false, 0, 0, Rate.NONE, 0);

    /** @throws IllegalArgumentException if a limit is negative */
    public QueueSettings {
        if (maxItems < 0 || maxBytes < 0) {
            throw new IllegalArgumentException("the limit of a queue is at least 1, or 0 for the cluster's limit");
        }
        Fairness.requireMaxLeased(maxLeased);
        requireKeepDone(keepDoneMillis);
        Objects.requireNonNull(fairness, "fairness");
    }

    /** Settings that keep no acknowledged items. */
    public QueueSettings(boolean paused, boolean dropExpired, long maxItems, long maxBytes, Rate rate, int maxLeased) {
        this(paused, dropExpired, maxItems, maxBytes, rate, maxLeased, 0, Fairness.NONE, false);
    }

    static void requireKeepDone(long millis) {
        if (millis < 0 || millis > PushOptions.MAX_MILLIS) {
            throw new IllegalArgumentException("done items are kept for at most 366 days, or 0 for not at all");
        }
    }

    /** Returns how these settings remove jobs that the earlier ones keep; empty if they do not. Such a change needs the right manage. */
    public Optional<String> removalAfter(QueueSettings before) {
        if (dropExpired && !before.dropExpired) {
            return Optional.of("this change drops expired jobs");
        }
        return keepDoneMillis < before.keepDoneMillis
                ? Optional.of("this change removes done jobs sooner")
                : Optional.empty();
    }

    /** Returns these settings, paused or not. */
    public QueueSettings withPaused(boolean now) {
        return new QueueSettings(
                now, dropExpired, maxItems, maxBytes, rate, maxLeased, keepDoneMillis, fairness, skipDead);
    }

    /** Returns these settings with another time for which acknowledged items are kept. */
    public QueueSettings withKeepDone(long millis) {
        return new QueueSettings(paused, dropExpired, maxItems, maxBytes, rate, maxLeased, millis, fairness, skipDead);
    }

    /** Returns these settings with other settings for groups. */
    public QueueSettings withFairness(Fairness other) {
        return new QueueSettings(
                paused, dropExpired, maxItems, maxBytes, rate, maxLeased, keepDoneMillis, other, skipDead);
    }

    /** Returns these settings, with groups that go on after a dead letter or wait for it. */
    public QueueSettings withSkipDead(boolean skip) {
        return new QueueSettings(
                paused, dropExpired, maxItems, maxBytes, rate, maxLeased, keepDoneMillis, fairness, skip);
    }
}
