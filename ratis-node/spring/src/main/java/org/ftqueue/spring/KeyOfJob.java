package org.ftqueue.spring;

import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;

/** Keeps a job from pushing its own key until done, which the cluster would take for a duplicate and drop. Thread-safe. */
final class KeyOfJob {
    /** The cluster tells a worker no key, so the job carries it. Python's tasks have the same attribute. */
    private static final String ATTRIBUTE = "ftqueue.unique";

    private KeyOfJob() {}

    /** Returns the options with which a job knows a key that lasts until done. */
    static PushOptions marked(PushOptions options) {
        return options.untilDone()
                ? options.withAttribute(
                        ATTRIBUTE, options.unique().orElseThrow().toString())
                : options;
    }

    /** Throws {@link IllegalStateException} if the job of this thread holds the key. */
    static void requireOther(String queue, PushOptions options) {
        WorkItem job = options.untilDone()
                ? RunningJob.onThisThread().map(RunningJob::item).orElse(null)
                : null;
        if (job != null
                && job.queue().equals(QueueRef.of(Label.of(queue)))
                && options.unique()
                        .orElseThrow()
                        .toString()
                        .equals(job.attributes().get(ATTRIBUTE))) {
            throw new IllegalStateException(
                    "this job holds that unique key until it is done, so the push would store nothing; use pushResult");
        }
    }
}
