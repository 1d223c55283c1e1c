package org.ftqueue.observe;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.text.StackTraces;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the exceptions that a node survives. A repeated one is logged the 1st, 2nd, 4th, 8th … time. Thread-safe. */
public final class BugLog {
    private static final Logger LOG = LoggerFactory.getLogger("org.ftqueue.node");

    /** Has at most one key for each line of code. */
    private final Map<String, Long> timesByOrigin = new ConcurrentHashMap<>();

    /** Reports that this work, such as "a read", has thrown. */
    public void report(String work, RuntimeException bug) {
        long times = timesByOrigin.merge(work + StackTraces.origin(bug), 1L, Long::sum);
        if (Long.bitCount(times) == 1) {
            LOG.error(
                    "{} met a bug in FTQueue (occurrence {}); no data has changed, and the node continues. Report this stack trace:\n{}",
                    work,
                    times,
                    StackTraces.of(bug));
            LOG.debug("the same with its messages", bug);
        }
    }

    /** Returns the number of reports. */
    public long count() {
        return timesByOrigin.values().stream().mapToLong(Long::longValue).sum();
    }
}
