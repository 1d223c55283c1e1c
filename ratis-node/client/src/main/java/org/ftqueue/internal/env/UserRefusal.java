package org.ftqueue.internal.env;

import io.netty.util.AttributeKey;
import java.util.function.Consumer;

/** The verdict on a caller whose user of the operating system is not served without a certificate. Thread-safe. */
public final class UserRefusal {
    /** Set on an accepted channel before its first event. */
    public static final AttributeKey<UserRefusal> KEY = AttributeKey.valueOf("userRefusal");

    private final String why;
    private final Consumer<String> log;

    public UserRefusal(String why, Consumer<String> log) {
        this.why = why;
        this.log = log;
    }

    /** Logs the refusal, and returns the line for the caller. Call it only to refuse: a health check is served in spite of the verdict. */
    public String announce() {
        log.accept(why);
        return why;
    }
}
