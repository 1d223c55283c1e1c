package org.ftqueue.view;

import org.ftqueue.api.BatchInfo;

/** A batch in {@code ftq batch show} and {@code list}, and in the JSON API. */
public final class BatchView {
    private BatchView() {}

    /** Returns the fields of a batch. */
    public static View<BatchInfo> create() {
        return new View<BatchInfo>()
                .field("name", BatchInfo::name)
                .field("state", batch -> batch.state().word())
                .field("pending", BatchInfo::pending)
                .field("done", BatchInfo::done)
                .field("failed", BatchInfo::failed)
                .field("queue", BatchInfo::queue)
                .field("parent", BatchInfo::parent)
                .field("leftMillis", BatchInfo::leftMillis)
                .field("timedOut", BatchInfo::timedOut)
                .field("followUp", BatchInfo::followUp)
                .field("failure", batch -> View.unlessEmpty(batch.failure()))
                .field("always", BatchInfo::always);
    }
}
