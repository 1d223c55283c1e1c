package org.ftqueue.api;

import java.nio.charset.StandardCharsets;

/**
 * Rights of one client on queues.
 *
 * @param name    of the client, as in its certificate
 * @param pattern labels of the queues, as {@link QueueCommand.Query.ListQueues} has it; {@link #EVERY_QUEUE} for
 *                the rights {@link Rights#OF_CLUSTER}
 */
public record AccessGrant(String name, Rights rights, String pattern) {
    public static final String EVERY_QUEUE = "*";

    /** Longest pattern in bytes of UTF-8: room for the longest label. */
    public static final int MAX_PATTERN_BYTES = 255;

    public AccessGrant {
        requireName(name);
        requirePattern(pattern);
        if (rights.isEmpty()) {
            throw new IllegalArgumentException("no rights are given");
        }
        for (Right right : Rights.OF_CLUSTER.list()) {
            if (rights.has(right) && !pattern.equals(EVERY_QUEUE)) {
                throw new IllegalArgumentException(
                        right.word() + " is a right on the whole cluster, not on '" + pattern + "'");
            }
        }
    }

    static void requireName(String name) {
        if (!Identity.isName(name)) {
            throw new IllegalArgumentException("a client's name has 1 to " + Identity.MAX_NAME_BYTES
                    + " bytes of UTF-8 and no control characters");
        }
    }

    static void requirePattern(String pattern) {
        int bytes = pattern.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > MAX_PATTERN_BYTES) {
            throw new IllegalArgumentException(
                    "a pattern of queues has 1 to " + MAX_PATTERN_BYTES + " bytes of UTF-8, this one has " + bytes);
        }
    }
}
