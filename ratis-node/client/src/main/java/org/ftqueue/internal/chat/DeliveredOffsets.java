package org.ftqueue.internal.chat;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Up to which message each account was shown its mail by this client, so that a later login is not shown it again. */
public final class DeliveredOffsets {
    private final Map<Long, Long> through = new ConcurrentHashMap<>();

    public void shown(long accountId, long messageId) {
        through.merge(accountId, messageId, Math::max);
    }

    /** 0 if it was shown none. */
    public long through(long accountId) {
        return through.getOrDefault(accountId, 0L);
    }
}
