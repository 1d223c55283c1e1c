package org.ftqueue.api;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What somebody may be allowed to do, once access control is on. The code stands in logs and must never change. */
public enum Right {
    /** To see what a queue has. */
    READ(1),
    /** To add items. */
    PUSH(2),
    /** To remove items, or to work at them under a lease, and so to know how many there are. */
    TAKE(4),
    /** To create, configure, purge and destroy queues. */
    MANAGE(8),
    /** Everything, on every queue and in the cluster. */
    ADMIN(16),
    /** To create queues, schedules and batches, and to change settings that remove no job. {@link #MANAGE} includes it. From level 9. */
    DECLARE(32),
    /** To download a backup of the whole cluster. From level 9. */
    BACKUP(64),
    /** To read all metrics of the cluster. From level 9. */
    MONITOR(128);

    private final int code;

    Right(int code) {
        this.code = code;
    }

    /** One bit, so that several rights are a sum. */
    public int code() {
        return code;
    }

    /** As users write it: {@code push}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Right> ofWord(String word) {
        return Arrays.stream(values())
                .filter(right -> right.word().equals(word))
                .findFirst();
    }
}
