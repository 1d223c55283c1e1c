package org.ftqueue.spring;

import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.outbox.OutboxRelay;

/** The outbox as the other beans see it. They must not name its implementation, which cannot be loaded without spring-jdbc. Thread-safe. */
interface JobOutbox {
    OutboxRelay relay();

    /** Adds a push to the transaction of this thread. Blocks. */
    void push(Label queue, byte[] body, PushOptions options);
}
