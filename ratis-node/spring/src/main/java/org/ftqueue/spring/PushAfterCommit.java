package org.ftqueue.spring;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;

/** A push that waits in memory for its transaction. */
final class PushAfterCommit {
    private static final Log LOG = LogFactory.getLog(FtqTemplate.class);

    private PushAfterCommit() {}

    static void register(Label queue, Runnable push) {
        AfterCommit.register("a job for queue '" + queue + "'", () -> {
            try {
                push.run();
            } catch (RuntimeException e) {
                LOG.error(
                        "a transaction has committed, but its job for queue '" + queue
                                + "' may be lost; the outbox prevents this",
                        e);
            }
        });
    }
}
