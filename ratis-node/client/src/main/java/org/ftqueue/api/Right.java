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
    /** One or more rights of a newer node that this version does not know. Only replies have it; a node refuses it in a command. */
    UNKNOWN(32 | 64 | 128);

    private final int code;

    Right(int code) {
        this.code = code;
    }

    /** One bit, so that several rights are a sum; for {@link #UNKNOWN}, all other bits of a byte. */
    public int code() {
        return code;
    }

    /** As users write it: {@code push}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Right> ofWord(String word) {
        return Arrays.stream(values())
                .filter(right -> right != UNKNOWN && right.word().equals(word))
                .findFirst();
    }
}
